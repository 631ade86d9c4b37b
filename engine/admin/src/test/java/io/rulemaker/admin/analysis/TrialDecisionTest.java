package io.rulemaker.admin.analysis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests which changes may skip the trial. */
class TrialDecisionTest {
  @Test
  void skipsTrialDecisionOnlyIfChangeIsLimitedToPolicyFiles() {
    Element cib = new Element("cib");
    Element changed = cib.getOrCreateChild("configuration").copy();
    Element policy = changed.getOrCreateChild("policies").add("policy", "site.drl");
    assertFalse(new TrialDecision(cib, changed, null, null).isNeeded());

    policy.add("tags", "hidden");
    assertTrue(new TrialDecision(cib, changed, null, null).isNeeded());
  }

  @Test
  void skipsTrialForSmallChangeToParametersOrNodeAttributes() {
    assertFalse(isNeeded("primitive", "instance_attributes", set -> set.addPair("p", "ip", "1")));
    assertFalse(isNeeded("node", "instance_attributes", set -> set.addPair("p", "standby", "on")));
  }

  @Test
  void requiresTrialForChangesThatCanMakeSchedulingExpensive() {
    String large = "x".repeat(5_000);
    assertTrue(isNeeded("primitive", "instance_attributes", set -> set.addPair("p", "ip", large)));
    assertTrue(isNeeded("primitive", "instance_attributes", set -> set.add("rule", "r")));
    assertTrue(isNeeded("primitive", "instance_attributes", set -> set.set("id-ref", "other")));
    assertTrue(isNeeded("primitive", "meta_attributes", set -> set.addPair("p", "priority", "1")));
    // The instance attributes of a clone can set clone-max.
    assertTrue(isNeeded("clone", "instance_attributes", set -> set.addPair("p", "clone-max", "9")));
  }

  @Test
  void requiresTrialForParametersOfClonedPrimitive() {
    Element cib = new Element("cib");
    Element resources = cib.getOrCreateChild("configuration").getOrCreateChild("resources");
    resources.add("clone", "c").add("group", "g").add("primitive", "a");
    assertTrue(
        isNeeded(cib, "primitive", "instance_attributes", set -> set.addPair("p", "x", "1")));
  }

  @Test
  void requiresTrialIfAnotherElementCanReferToTheParameter() {
    Element cib = cibWith("primitive");
    Element options =
        cib.descendants("resources").get(0).add("clone", "c").add("meta_attributes", "m");
    options.getOrCreateChild("nvpair").set("id-ref", "p");
    assertTrue(
        isNeeded(
            cib, "primitive", "instance_attributes", set -> set.addPair("p", "clone-max", "9")));
  }

  private static Element cibWith(String owner) {
    Element cib = new Element("cib");
    cib.getOrCreateChild("configuration")
        .getOrCreateChild(owner.equals("node") ? "nodes" : "resources")
        .add(owner, "a");
    return cib;
  }

  private static boolean isNeeded(String owner, String tag, Consumer<Element> fill) {
    return isNeeded(cibWith(owner), owner, tag, fill);
  }

  private static boolean isNeeded(Element cib, String owner, String tag, Consumer<Element> fill) {
    Element changed = cib.child("configuration").copy();
    fill.accept(changed.descendants(owner).get(0).add(tag, "a-set"));
    return new TrialDecision(cib, changed, null, null).isNeeded();
  }
}
