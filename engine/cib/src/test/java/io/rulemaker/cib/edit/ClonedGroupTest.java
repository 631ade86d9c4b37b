package io.rulemaker.cib.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a clone keeps exactly one child when members leave the group in it. */
class ClonedGroupTest {
  private final ConfigurationEdit edit = new ConfigurationEdit(new Element("cib"));

  @BeforeEach
  void cloneGroup() throws EditException {
    load("primitive a Dummy\nprimitive b Dummy\ngroup g a b\nclone c g");
  }

  private void load(String text) throws EditException {
    new CrmshLoader(edit.result(), true).load(text);
  }

  private static List<String> members(Element parent) {
    return ConfigurationTree.members(parent).stream().map(Element::id).toList();
  }

  private void assertOnlyMemberAIsCloned() throws EditException {
    assertEquals(List.of("c", "b"), members(edit.result().child("resources")));
    assertEquals(List.of("g"), members(edit.tree().resource("c")));
    assertEquals(List.of("a"), members(edit.tree().resource("g")));
  }

  @Test
  void rejectsDeletingGroupWithSeveralMembers() throws EditException {
    String message = assertThrows(EditException.class, () -> edit.delete("g")).getMessage();
    assertTrue(message.contains("configure delete c"), message);
    assertEquals(List.of("g"), members(edit.tree().resource("c")));
  }

  @Test
  void ungroupedMemberLeavesClone() throws EditException {
    ConfigurationTree.makeStandalone(edit.tree().resource("b"));
    assertOnlyMemberAIsCloned();
    edit.delete("g");
    assertEquals(List.of("a"), members(edit.tree().resource("c")));
  }

  @Test
  void memberOmittedFromNewDefinitionLeavesClone() throws EditException {
    load("group g a");
    assertOnlyMemberAIsCloned();
  }
}
