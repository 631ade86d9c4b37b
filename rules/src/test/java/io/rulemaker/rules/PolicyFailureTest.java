package io.rulemaker.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.rules.fact.NodeAttribute;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyFailureTest {
  @Test
  void reportsFileAndRuleWhenValueCannotBeParsed() throws PolicyException {
    String drl =
        "package site;\n"
            + "import io.rulemaker.rules.fact.*;\n"
            + "import io.rulemaker.rules.place.*;\n"
            + "rule \"memory\" when NodeAttribute( $n : node, $mb : value ) then\n"
            + "insertLogical( new LocationScore( \"a\", $n, Integer.parseInt( $mb ), \"x\" ) );\n"
            + "end";
    UserPolicies user = UserPolicies.compile(List.of(new PolicySource("site.drl", drl)));
    PolicyFailure failure =
        assertThrows(
            PolicyFailure.class,
            () ->
                PolicySet.builtIn()
                    .with(user)
                    .deriveUser(List.of(new NodeAttribute("n1", "free-memory", "7.5G"))));
    assertEquals("site.drl", failure.file());
    assertEquals("memory", failure.rule());
  }
}
