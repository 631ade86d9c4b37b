package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.place.LocationScore;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the JSON Schema of policy tests. {@code -Drulemaker.docs.rewrite=true} regenerates it. */
class PolicyTestSchemaTest {
  private static final Path FILE = Path.of("../../scenarios/policy-test.schema.json");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String FRAME =
      """
      {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": "Rulemaker policy tests",
        "type": "array",
        "items": {
          "type": "object",
          "additionalProperties": false,
          "properties": {
            "name": {"type": "string"},
            "time": {"description": "The time of the decision, with its offset.", "type": "string"},
            "given": {"description": "The facts.", "items": {"$ref": "#/$defs/record"}},
            "expect": {"description": "Required conclusions.", "items": {"$ref": "#/$defs/record"}},
            "never": {"description": "Forbidden conclusions.", "items": {"$ref": "#/$defs/record"}}
          }
        },
        "$defs": {
          "record": {
            "type": ["object", "string"],
            "maxProperties": 1,
            "additionalProperties": false,
            "properties": {
      %s
            }
          }
        }
      }
      """;

  private static String definition(Class<?> type) {
    ObjectNode schema = JSON.createObjectNode().put("additionalProperties", false);
    ObjectNode fields = schema.putObject("properties");
    for (RecordComponent component : type.getRecordComponents()) {
      ObjectNode field = fields.putObject(component.getName());
      if (component.getType().isEnum()) {
        field.set("enum", JSON.valueToTree(component.getType().getEnumConstants()));
      } else if (component.getType().isPrimitive()) {
        field.put("type", component.getType() == boolean.class ? "boolean" : "integer");
      }
    }
    if (ClusterEvent.class.isAssignableFrom(type)) {
      fields.putObject("ago");
    } else if (type == LocationScore.class) {
      List.of("node", "score").forEach(fields::putObject);
    }
    return "        \"" + type.getSimpleName() + "\": " + schema;
  }

  @Test
  void schemaMatchesVocabularyAndAcceptsLibrary() throws IOException {
    String text =
        FRAME.formatted(
            Files.readAllLines(Path.of("../../docs/reference/vocabulary.md")).stream()
                .filter(line -> line.startsWith("### "))
                .map(line -> definition(Vocabulary.ofBuiltInRules(line.substring(4)).orElseThrow()))
                .collect(Collectors.joining(",\n")));
    if (Boolean.getBoolean("rulemaker.docs.rewrite")) {
      Files.writeString(FILE, text);
    }
    assertEquals(text, Files.readString(FILE));

    Schema schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(JSON.readTree(text));
    assertFalse(schema.validate("- given: [Running: {host: n1}]", InputFormat.YAML).isEmpty());
    for (Path file : ProjectFiles.in(Path.of("../../docs/library"))) {
      if (file.endsWith("tests.yaml")) {
        assertEquals(
            List.of(), schema.validate(Files.readString(file), InputFormat.YAML), file.toString());
      }
    }
  }
}
