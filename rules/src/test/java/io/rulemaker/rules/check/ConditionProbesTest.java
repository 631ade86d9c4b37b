package io.rulemaker.rules.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.rules.check.ConditionProbes.Probe;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConditionProbesTest {
  private static final String POLICY =
      """
      declare window Recent NodeLost() over window:time( 2m ) end
      rule "r" when ClusterNode( $a : name ) %1$s Quorum() %1$s
      then insertLogical( new FencingHold( $a ) ); end
      rule "next" when Running( $n : node ) then insertLogical( new FencingHold( $n ) ); end
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "NodeLost( node == $a ) from window Recent",
        "Integer() from Integer.MAX_VALUE",
        "String() from List.of( $a ).subList( 0, 1 )",
        "String() from $a.split( \",\" )[ 0 ]",
        "String() from $a",
        "List() from collect( Running() )",
      })
  void includesWholeFromClauseInCondition(String condition) {
    String policy = Policies.HEAD + POLICY.formatted(condition);
    assertEquals(List.of(), Policies.check(policy).problems());
    assertEquals(
        List.of(
            "ClusterNode( $a : name )", condition, "Quorum()", condition, "Running( $n : node )"),
        new ConditionProbes(policy).probes().stream().map(Probe::condition).toList());
  }
}
