package io.rulemaker.cib.pcs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshPrinter;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests defaults and constraints that have rules. The expected results are modeled on what pcs
 * 0.11.5 stores.
 */
class PcsRulesTest {
  private static final String DEFAULTS =
      """
      primitive db Dummy
      rsc_defaults S: 5: rule resource ocf::Dummy priority=1 resource-stickiness=7
      """;

  private static Element cib(String text) throws CibException {
    return ClusterReader.parse(text, "test", Status.NODES_UP);
  }

  private static String after(String... commands) throws CibException, EditException {
    ConfigurationEdit edit = new ConfigurationEdit(cib(DEFAULTS));
    for (String command : commands) {
      PcsChange.apply(edit, List.of(command.split(" (?![^(]*\\))")));
    }
    return new CrmshPrinter(edit.result()).all();
  }

  @Test
  void updatesOnlyNamedAttributesOfDefaultsSet() throws CibException, EditException {
    String two = after("resource defaults set update S meta priority=2");
    assertTrue(two.contains("<rsc_expression class=\"ocf\" type=\"Dummy\""), two);
    assertTrue(two.contains("name=\"priority\" value=\"2\""), two);
    assertTrue(two.contains("name=\"resource-stickiness\" value=\"7\""), two);
    String none = after("resource defaults set update S meta priority=");
    assertFalse(none.contains("priority"), none);
    assertTrue(none.contains("<rsc_expression"), none);
  }

  @Test
  void rejectsUnknownOrDuplicateDefaultsSetId() {
    for (String command :
        List.of(
            "resource op defaults set update S meta timeout=2s",
            "resource defaults set update T meta priority=2",
            "resource defaults set delete db")) {
      String output = assertThrows(EditException.class, () -> after(command)).getMessage();
      assertTrue(output.matches("(operation|resource) defaults set '\\w+' not found; .*"), output);
    }
    assertThrows(EditException.class, () -> after("resource defaults set create id=S meta a=1"));
  }

  @Test
  void acceptsParenthesesWithoutSurroundingSpaces() throws CibException, EditException {
    String rule = "rule inf: #uname eq n1 or #uname eq n2";
    for (String typed :
        List.of("(#uname eq n1 or #uname eq n2)", "( #uname eq n1 or (#uname eq n2) )")) {
      String all = after("constraint location db rule " + typed);
      assertTrue(all.contains(rule), all);
    }
  }

  @Test
  void preservesRuleWhenParsingPrintedDefaults() throws CibException {
    String printed =
        """
        Resources Defaults:
          Meta Attrs: S score=5
            priority=1
            Rule: boolean-op=and score=INFINITY (id:S-rule)
              Rule: boolean-op=or score=0 (id:S-rule-rule)
                Expression: resource ocf:heartbeat:IPaddr2 (id:S-1)
                Expression: resource ::Dummy (id:S-2)
              Expression: (id:S-rule-expr)
                Date Spec: hours=9-16 weekdays=1-5 (id:S-rule-expr-datespec)
        """;
    String all = new CrmshPrinter(cib("Resources:\n" + printed).child("configuration")).all();
    for (String part :
        List.of(
            "<meta_attributes id=\"S\" score=\"5\">",
            "score=\"0\" boolean-op=\"or\"",
            "<rsc_expression type=\"Dummy\"",
            "hours=\"9-16\" weekdays=\"1-5\"",
            "name=\"priority\" value=\"1\"")) {
      assertTrue(all.contains(part), all);
    }
  }
}
