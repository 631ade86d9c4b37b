package io.rulemaker.scenarios.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which failures a search treats as duplicates. */
class CauseTest {
  private static Cause cause(String steps) throws YamlException {
    List<ObjectNode> parsed = new ArrayList<>();
    for (String step : steps.split("; ")) {
      parsed.add((ObjectNode) new YamlFile("step", step).tree());
    }
    return Cause.of("no split brain", parsed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node-lost: a                      | standby: a; node-lost: [b, c]                | true
          standby: a; node-lost: [b, c]     | cut: [a, b]                                  | true
          service-fails: db                 | service-fails: {resource: db, rc: 1}         | true
          attribute: {name: lag}            | node-lost: a; node-attribute: {name: lag}    | true
          node-lost: [a, b]                 | node-lost: a                                 | false
          node-lost: a                      | cut: a                                       | false
          service-fails: db                 | service-fails: web                           | false
          attribute: {name: lag}            | attribute: {name: rack}                      | false
          attribute: {name: rack}           | attribute: {name: rack}; node-lost: [a, b]   | false
          attribute: {name: rack}; cut: a   | cut: a                                       | false
          """)
  void recognizesDuplicates(String reported, String other, boolean duplicate) throws YamlException {
    assertEquals(duplicate, cause(reported).explains(cause(other)));
  }
}
