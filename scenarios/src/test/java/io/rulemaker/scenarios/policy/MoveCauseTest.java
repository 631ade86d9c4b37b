package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.APP;
import static io.rulemaker.scenarios.policy.PolicyReplay.GROUP;
import static io.rulemaker.scenarios.policy.PolicyReplay.passes;
import static io.rulemaker.scenarios.policy.PolicyReplay.rule;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoveCauseTest {
  private static final String CLUSTER =
      GROUP
          + APP
          + """
          location home shop 10: n3
          location better shop rule 1000: defined better
          rsc_defaults migration-threshold=1
          """;

  /** The value of the attribute {@code expected} selects the cause that stops {@code app}. */
  private static final String POLICY =
      rule(
          "NodeAttribute( name == \"expected\", $cause : value )"
              + " ResourceMoved( resource == \"shop\", from == \"n3\", cause.toString() == $cause )",
          "NodeBan( \"app\", \"\", \"moved\" )");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          STANDBY   | standby: n3
          STANDBY   | attribute: {node: n3, name: standby, value: "on"}
          SHUTDOWN  | node-leaves: n3
          NODE_LOST | node-lost: n3
          FAILURE   | service-fails: web
          OPERATOR  | move: {resource: shop, to: n2}
          OPERATOR  | ban: {resource: shop, node: n3}
          PLACEMENT | attribute: {node: n2, name: better, value: 1}
          """)
  void moveCarriesItsCause(String cause, String event) throws Exception {
    passes(
        directory,
        CLUSTER,
        POLICY,
        "attribute: {node: n1, name: expected, value: %s}, expect: {nothing-moved: true}"
            .formatted(cause),
        event + ", expect: {stopped: app}");
  }
}
