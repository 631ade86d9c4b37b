package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the JSON Schema of policy tests, which {@code VocabularyReferenceTest} generates. */
class PolicyTestSchemaTest {
  private static final Path FILE = Path.of("../../scenarios/policy-test.schema.json");
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void acceptsLibraryAndRejectsUnknownFields() throws IOException {

    Schema schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(JSON.readTree(FILE.toFile()));
    assertFalse(schema.validate("- given: [Running: {host: n1}]", InputFormat.YAML).isEmpty());
    for (Path file : ProjectFiles.in(Path.of("../../docs/library"))) {
      if (file.endsWith("tests.yaml")) {
        assertEquals(
            List.of(), schema.validate(Files.readString(file), InputFormat.YAML), file.toString());
      }
    }
  }
}
