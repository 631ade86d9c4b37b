package io.rulemaker.admin.analysis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import org.junit.jupiter.api.Test;

/** Tests which changes may skip the trial. */
class TrialDecisionTest {
  @Test
  void skipsTrialDecisionOnlyIfChangeIsLimitedToPolicyFiles() {
    Element cib = new Element("cib");
    Element changed = cib.getOrCreateChild("configuration").copy();
    Element policy = changed.getOrCreateChild("policies").add("policy", "site.drl");
    assertFalse(new TrialDecision(cib, changed, null).isNeeded());

    policy.add("tags", "hidden");
    assertTrue(new TrialDecision(cib, changed, null).isNeeded());
  }
}
