package io.rulemaker.controller.status;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import org.junit.jupiter.api.Test;

/** Tests that a status document finds the live migrations that an earlier leader recorded. */
class RecordedMigrationsTest {
  private static Element stateWithMigration(String resource) {
    Element state = new Element("node_state");
    state
        .getOrCreateChild("lrm")
        .getOrCreateChild("lrm_resources")
        .add("lrm_resource", resource)
        .add("lrm_rsc_op", resource + "_migrate_to_0")
        .set("migrate_target", "n3");
    return state;
  }

  @Test
  void findsMigrationsInInitialAndRestoredHistories() {
    Element cib = new Element("cib");
    cib.getOrCreateChild("status").add(stateWithMigration("vm1"));
    StatusDocument status = new StatusDocument(cib);
    assertTrue(status.mayHaveMigrated("vm1"));
    assertFalse(status.mayHaveMigrated("vm2"));

    status.restoreHistory(status.nodeState("n2"), new NodeState(stateWithMigration("vm2")));

    assertTrue(status.mayHaveMigrated("vm2"));
  }

  @Test
  void forgetsMigrationWithoutHistoryAtNextConfigurationChange() {
    Element cib = new Element("cib");
    Element state = cib.getOrCreateChild("status").add(stateWithMigration("vm1"));
    StatusDocument status = new StatusDocument(cib);
    assertTrue(status.mayHaveMigrated("vm1"));

    status.removeResourceHistory(new NodeState(state), "vm1");
    status.configurationReplaced();

    assertFalse(status.mayHaveMigrated("vm1"));
  }
}
