package io.rulemaker.rules;

import static io.rulemaker.rules.FactBuilder.fact;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.ResourceKind;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.Stickiness;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that a conclusion's justification names the rule, its file, and the matched facts. */
class JustificationTest {
  private static final List<Object> WEB =
      List.of(
          new ConfiguredResource("web", ResourceKind.PRIMITIVE, "", "", 0, true, 7, 3, ""),
          fact(Running.class, "web", "n1", ResourceRole.STARTED, List.of()).build());

  @Test
  void explainsBuiltInRuleWithMatchedFacts() {
    Conclusions conclusions = PolicySet.builtIn().derive(Phase.PLACE, WEB, true);
    assertEquals(
        Optional.of(
            new Justification(
                "a resource active in one place prefers to stay there",
                "place/stickiness.drl",
                List.of("resource web is managed and has stickiness 7", "web runs on n1"),
                List.of("web runs on n1"))),
        PolicySet.builtIn()
            .justify(
                conclusions,
                conclusions.of(Stickiness.class).get(0),
                conclusions.derivationOf(conclusions.of(Stickiness.class).get(0)),
                null));
  }

  @Test
  void explainsCustomRuleWithMatchedFacts() throws PolicyException {
    String text =
        """
        package site;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.place.*;
        rule "other" when Quorum( quorate ) then insertLogical( new NodeBan( "a", "b", "c" ) ); end
        rule "follows" when Running( resource == "web", $node : node )
        then insertLogical( new LocationScore( "db", $node, 5, "web" ) ); end
        """;
    PolicySet policies =
        PolicySet.builtIn().with(UserPolicies.compile(List.of(new PolicySource("mine.drl", text))));
    Conclusions conclusions = policies.deriveUser(WEB);
    assertEquals(
        Optional.of(
            new Justification(
                "follows", "mine.drl", List.of("web runs on n1"), List.of("web runs on n1"))),
        policies.justify(
            conclusions,
            conclusions.of(LocationScore.class).get(0),
            conclusions.derivationOf(conclusions.of(LocationScore.class).get(0)),
            null));
  }
}
