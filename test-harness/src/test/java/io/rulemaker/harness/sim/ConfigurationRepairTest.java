package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.text.ClusterReader;
import org.junit.jupiter.api.Test;

/** Tests that the simulated operator undoes only the changes that the leader lets it undo. */
class ConfigurationRepairTest {
  @Test
  void restoresRemovedWitness() throws CibException, EditException {
    assertTrue(restoresWitness("stop"));
  }

  @Test
  void addsNoWitnessToClusterThatIgnoresQuorum() throws CibException, EditException {
    assertFalse(restoresWitness("ignore"));
  }

  private static boolean restoresWitness(String policy) throws CibException, EditException {
    String withoutWitness = "node 1: n1\nnode 2: n2\nproperty no-quorum-policy=" + policy;
    ConfigurationEdit edit = new ConfigurationEdit(parse(withoutWitness));
    new ConfigurationRepair(null, parse(withoutWitness + " witness=w")).apply(edit);
    return edit.result().child("crm_config").pair("cluster_property_set", "witness") != null;
  }

  private static Element parse(String text) throws CibException {
    return ClusterReader.parse(text, "the test", ClusterReader.Status.NONE);
  }
}
