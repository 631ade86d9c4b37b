package io.rulemaker.harness.policy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.place.LocationScore;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Collectors;

/** Generates the JSON Schema of policy tests. */
final class PolicyTestSchema {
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

  private PolicyTestSchema() {}

  /** Returns the schema for the records in the vocabulary reference. */
  static String of(String reference) {
    return FRAME.formatted(
        reference
            .lines()
            .filter(line -> line.startsWith("### "))
            .map(line -> definition(Vocabulary.ofBuiltInRules(line.substring(4)).orElseThrow()))
            .collect(Collectors.joining(",\n")));
  }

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
}
