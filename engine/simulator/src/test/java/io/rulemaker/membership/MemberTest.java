package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that members elect a leader and start the configured resources. */
class MemberTest {
  @Test
  void startsResourcesUnderOneLeaderInThreeMemberCluster() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    for (String name : cluster.machines.keySet()) {
      Reply.State state = cluster.machine(name).state();
      assertEquals("a", state.leader(), cluster.describe());
      assertTrue(state.quorate());
      for (String part : List.of("configuration", "status")) {
        assertEquals(
            ScriptedCluster.text(cluster.machine("a").state().cib().child(part)),
            ScriptedCluster.text(state.cib().child(part)));
      }
    }
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  @Test
  void startsResourcesInSingleMemberCluster() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false), "a");
    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of("a"), cluster.nodesOf("db"));
  }
}
