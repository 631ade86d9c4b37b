package io.rulemaker.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class RepeatedStepsTest {
  private static YamlFile expand(String value) throws YamlException {
    return RepeatedSteps.expand(
        Path.of("s.yaml"),
        new YamlFile("s.yaml", "steps:\n- for-each: {node: [n1]}\n  title: " + value));
  }

  @ParameterizedTest
  @ValueSource(strings = {"$nod", "x-$resource", "[$node_a]", "{$Node: 1}", "${nod}"})
  void rejectsUnknownVariable(String value) {
    String message = assertThrows(YamlException.class, () -> expand(value)).getMessage();
    assertTrue(message.startsWith("s.yaml:3: unknown variable '$"), message);
  }

  @Test
  void keepsEscapedDollarAndCrmshKeywords() throws YamlException {
    assertEquals(
        "n1_a $n $role=Promoted",
        expand("${node}_a $$n $role=Promoted").bind(JsonNode.class).at("/steps/0/title").asText());
  }
}
