package io.rulemaker.membership;

import static io.rulemaker.membership.CrmshClusters.changes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a resource that is restricted to an executor runs nowhere else. */
class ExclusiveExecutorTest {
  private static final String EDGE =
      "primitive power stonith:fence_test\nprimitive edge ocf:heartbeat:Dummy\n";
  private static final String ONLY = "location only edge resource-discovery=exclusive 100: x\n";

  private static ScriptedCluster startMembers(String configuration) throws CibException {
    ScriptedCluster cluster = CrmshClusters.of(configuration);
    List.of("a", "b", "c").forEach(name -> cluster.machine(name).start());
    cluster.settle();
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ONLY,
        "group all edge\n" + ONLY,
        "group all edge\nlocation only all resource-discovery=exclusive inf: x\n",
        "clone all edge\nlocation only /^all$/ resource-discovery=exclusive 0: x\n",
        "location only edge rule -inf: #uname ne x\n"
      })
  void waitsForTheFirstJoin(String constraint) throws CibException {
    ScriptedCluster cluster = startMembers(EDGE + constraint);
    assertEquals(List.of(), changes(cluster));

    cluster.machine("x").start();
    cluster.settle();

    assertEquals(List.of("start edge x"), changes(cluster));
  }

  @Test
  void staysStoppedWhenTheExecutorIsDeleted() throws CibException, EditException {
    ScriptedCluster cluster = startMembers(EDGE + "node x:remote\n" + ONLY);
    Element without =
        new ConfigurationEdit(cluster.machine("a").state().cib()).deleteNode("x").result();

    Reply reply =
        cluster
            .machine("a")
            .answer(new Command.ChangeConfiguration(null, without, "delete", "test"));
    cluster.settle();

    assertEquals(
        null,
        cluster
            .machine("a")
            .state()
            .cib()
            .child("configuration")
            .child("nodes")
            .child("node", "uname", "x"),
        reply::toString);
    assertEquals(List.of(), changes(cluster));
  }
}
