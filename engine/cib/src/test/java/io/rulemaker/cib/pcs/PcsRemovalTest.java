package io.rulemaker.cib.pcs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.crmsh.CrmshPrinter;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that pcs commands remove only the named objects, and nothing if they are invalid. */
class PcsRemovalTest {
  private static ConfigurationEdit cluster() throws CibException {
    String text =
        """
        primitive a Dummy op monitor interval=10s
        primitive b Dummy
        primitive c Dummy
        primitive pdu stonith:fence_dummy
        group g a b
        fencing_topology n1: pdu
        node db
        node db-2
        location location-c-db-2-50 c 50: db-2
        role ops read status
        """;
    return new ConfigurationEdit(ClusterReader.parse(text, "test", Status.NODES_UP));
  }

  private static ConfigurationEdit apply(String... commands) throws CibException, EditException {
    ConfigurationEdit edit = cluster();
    for (String command : commands) {
      PcsChange.apply(edit, List.of(command.split(" ")));
    }
    return edit;
  }

  private static String after(String command) throws CibException, EditException {
    return new CrmshPrinter(apply(command).result()).all();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "stonith level ad 1 n1 pdu, unknown subcommand 'ad'",
        "resource op ad a monitor, unknown subcommand 'ad'",
        "resource group remove g a c, 'c' is not in group 'g'",
        "acl permission ad ops-0, unknown subcommand 'ad'",
        "resource ungroup c, not a group",
        "constraint remove c, constraint 'c' not found",
        "constraint location remove g, constraint 'g' not found",
        "constraint delete db, constraint 'db' not found",
        "constraint remove, is missing",
        "resource ungroup g a c, 'c' is not in group 'g'"
      })
  void rejectsInvalidRemovalCommand(String command, String expected) {
    String message = assertThrows(EditException.class, () -> after(command)).getMessage();
    assertTrue(message.contains(expected), message);
  }

  @ParameterizedTest
  @CsvSource({
    "stonith level delete 1, n1",
    "stonith level remove 1 n1, n1",
    "resource op delete a monitor, monitor",
    "resource op remove a monitor, monitor",
    "resource ungroup g b a, group"
  })
  void removesNamedObject(String command, String removed) throws CibException, EditException {
    assertTrue(new CrmshPrinter(cluster().result()).all().contains(removed));
    assertFalse(after(command).contains(removed));
  }

  @Test
  void preferringNodeKeepsPreferenceForSimilarlyNamedNode() throws CibException, EditException {
    String configuration = after("constraint location c prefers db=10");
    assertTrue(configuration.contains("c 10: db\n"), configuration);
    assertTrue(configuration.contains("c 50: db-2\n"), configuration);
  }

  @Test
  void locationPreferenceReplacesEarlierOneForSameNode() throws CibException, EditException {
    String configuration = after("constraint location c prefers db-2=10");
    assertTrue(configuration.contains("c 10: db-2\n"), configuration);
    assertFalse(configuration.contains("c 50: db-2\n"), configuration);
  }

  @Test
  void ungroupingSameMemberTwiceKeepsOtherMembers() throws CibException, EditException {
    assertTrue(after("resource ungroup g a a").contains("group g b"));
  }

  @Test
  void groupDeleteRemovesOnlyNamedMemberAndKeepsResources() throws CibException, EditException {
    String configuration = after("resource group delete g a");
    assertTrue(configuration.contains("group g b\n"), configuration);
    assertTrue(configuration.contains("primitive a "), configuration);
    configuration = after("resource group delete g");
    assertFalse(configuration.contains("group g"), configuration);
    assertTrue(configuration.contains("primitive b "), configuration);
  }

  @ParameterizedTest
  @CsvSource({
    "resource create d Dummy --disabeld, --disabeld",
    "resource create d Dummy --before a, --before",
    "resource update c x=1 --disabled, --disabled",
    "resource group add h c --after a, not in group",
    "constraint order a then b then c, then",
    "constraint order a then c Optional, Optional",
    "constraint location c rule scroe=-INFINITY defined x, scroe",
    "resource op delete a-monitor-10s surplus, surplus",
    "acl role delete ops surplus, surplus"
  })
  void rejectsArgumentThatWouldBeIgnored(String command, String expected) {
    String message = assertThrows(EditException.class, () -> after(command)).getMessage();
    assertTrue(message.contains(expected), message);
  }

  @Test
  void colocationKeepsAllOptions() throws CibException, EditException {
    String configuration = after("constraint colocation add c with g node-attribute=rack");
    assertTrue(configuration.contains("node-attribute=rack"), configuration);
  }

  @ParameterizedTest
  @CsvSource({
    "rsc_order, order start g then c, order stop g then c",
    "rsc_colocation, colocation add c with g, colocation add c with Promoted g",
    "rsc_ticket, ticket add T c, ticket add T Promoted c"
  })
  void generatedIdNeitherReplacesNorDuplicatesConstraint(String tag, String first, String second)
      throws CibException, EditException {
    String one = "constraint " + first;
    String other = "constraint " + second;
    assertEquals(2, apply(one, other, one, other).result().descendants(tag).size());
  }

  @Test
  void updatesOnlyOperationOfGivenRole() throws CibException, EditException {
    ConfigurationEdit edit =
        apply(
            "resource op add c monitor interval=10s role=Promoted",
            "resource op add c monitor interval=11s role=Slave",
            "resource update c op monitor interval=20s role=Unpromoted");
    assertEquals(
        List.of("Promoted 10s", "Unpromoted 20s"),
        edit.tree().resource("c").descendants("op").stream()
            .map(op -> op.get("role") + " " + op.get("interval"))
            .toList());
  }
}
