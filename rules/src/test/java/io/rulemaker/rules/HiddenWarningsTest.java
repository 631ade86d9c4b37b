package io.rulemaker.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class HiddenWarningsTest {
  private static final String RULES =
      """
    rule a when ConditionAge( name == "%s", $n : subject ) then insertLogical( new FencingHold( %s ) ); end
    rule b when ClusterNode( $n : name%s ) then insertLogical( new TimedCondition( "busy", $n ) ); end
    rule c when Quorum( quorat ) then end
    """;

  @ParameterizedTest
  @CsvSource({
    "bussy, $n, '', true",
    "bussy, $x, '', true",
    "bussy, $n, ' = 1', true",
    "busy, $n, ' = 1', false"
  })
  void reportsUnknownConditionBesideErrors(
      String name, String node, String mistake, boolean warns) {
    List<PolicySource> sources =
        List.of(new PolicySource("a.drl", RULES.formatted(name, node, mistake)));
    String report =
        assertThrows(PolicyException.class, () -> UserPolicies.compile(sources)).report();
    assertEquals(warns, report.contains("no rule concludes the TimedCondition"), report);
  }
}
