package io.rulemaker.scenarios.policy;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.rules.PolicySet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyTestFileTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gvien: []                          | unknown key 'gvien' (did you mean 'given'?)
          never: []                          | duplicate key 'never'
          given: [Sunshine: {}]              | unknown record 'Sunshine'
          given: [ClusterNode]               | expected one 'Record: {component: value}'
          given: [ClusterNode: {onlin: yes}] | unknown component 'onlin' (did you mean 'online'?)
          given: [ClusterNode: {online: x}]  | invalid value 'x' for 'online' of ClusterNode
          time: noon                         | invalid time 'noon'
          given: [NodeLost: {ago: soon}]     | invalid value 'soon' for 'ago'
          given: [NodeLost: {ago: 200h}]     | invalid value '200h' for 'ago'
          """)
  void reportsInvalidCaseWithItsLine(String line, String expected) throws IOException {
    Path file = directory.resolve("tests.yaml");
    Files.writeString(file, "- never: [FencingHold]\n  " + line + "\n");
    String message =
        assertThrows(YamlException.class, () -> PolicyTestFile.read(file).run(PolicySet.builtIn()))
            .getMessage();
    assertTrue(message.startsWith(file + ":2: " + expected), message);
  }
}
