package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verifies that the JSON Schema of scenarios agrees with the scenario reader. */
class ScenarioSchemaTest {
  private static final Path SCENARIOS = Path.of("../../scenarios");

  private final JsonNode json;
  private final Schema schema;

  ScenarioSchemaTest() throws IOException {
    json = new ObjectMapper().readTree(SCENARIOS.resolve("scenario.schema.json").toFile());
    schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(json);
  }

  @Test
  void allBundledScenariosConformToSchema() throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(SCENARIOS)) {
      files = all.filter(file -> file.toString().matches("(?!.*/target/).*\\.yaml")).toList();
    }
    assertTrue(files.size() > 20, files.toString());
    for (Path file : files) {
      assertEquals(
          List.of(), schema.validate(Files.readString(file), InputFormat.YAML), file.toString());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          slow: {node: a}                                           | 'by' is required
          parameters: {resource: a}                                 | 'set' is required
          parameters: {resource: a, set: {}}                        | 'set' is required
          node-attribute: {name: a, value: b}                       | 'node' is required
          stop: []                                                  | 'resource' is required
          grant: []                                                 | 'ticket' is required
          standby: []                                               | 'node' is required
          property: {}                                              | specify a property
          service-fails: {resource: a, rc: 0}                       | 'rc' must not be 0
          operation-fails: {resource: a, operation: stop, times: 0} | 'times' must be at least 1
          expect: {quorum: true, running: {}}                       | 'running' is empty
          expect: {quorum: true, fail-count: {a: {}}}               | 'a' is empty
          """)
  void schemaAndReaderRejectStepWithoutEffect(String step, String problem, @TempDir Path directory)
      throws IOException {
    String text = "cluster: <cib/>\nsteps: [{" + step + "}]";
    Path file = Files.writeString(directory.resolve("s.yaml"), text);
    String error =
        assertThrows(ScenarioException.class, () -> ScenarioReader.read(file)).getMessage();
    assertTrue(error.startsWith(file + ":2: ") && error.contains(problem), error);
    assertFalse(schema.validate(text, InputFormat.YAML).isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          typo: 1                      | /properties
          steps: [{typo: 1}]           | /$defs/step/properties /$defs/events/properties
          steps: [{expect: {typo: 1}}] | /$defs/expect/properties
          invariants: {typo: 1}        | /$defs/invariants/properties
          """)
  void schemaKeysMatchScenarioReaderKeys(String invalid, String pointers, @TempDir Path directory)
      throws IOException {
    String text = "cluster: <cib/>\n" + invalid;
    assertFalse(schema.validate(text, InputFormat.YAML).isEmpty());

    Path file = Files.writeString(directory.resolve("s.yaml"), text);
    String error =
        assertThrows(ScenarioException.class, () -> ScenarioReader.read(file)).getMessage();
    Set<String> keys = new TreeSet<>();
    for (String pointer : pointers.split(" ")) {
      json.at(pointer).fieldNames().forEachRemaining(keys::add);
    }
    assertEquals(String.join(", ", keys), error.replaceFirst(".*expected one of: ", ""));
  }
}
