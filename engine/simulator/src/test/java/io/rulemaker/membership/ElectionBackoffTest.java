package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.simulator.Watcher;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ElectionBackoffTest {
  private final ScriptedCluster cluster =
      new ScriptedCluster(ScriptedCluster.cib(false), "a", "b", "c", "d", "e");
  private final Set<Long> terms = new HashSet<>();

  /** Without heartbeats, every election fails, as if its winner were too busy to send any. */
  @Test
  void electionsBecomeRareWhileTheyKeepFailing() {
    cluster.startAll();
    cluster.settle();
    cluster.virtual.network().delivery().losesAll(MemberMessage.Heartbeat.class);
    cluster.run(20_000);
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void wanted(String node, MemberOutput output) {
            if (output instanceof MemberOutput.Store store) {
              terms.add(store.document().promised());
            }
          }
        });

    cluster.run(60_000);

    // Without a backoff, four members campaign every two seconds.
    assertTrue(terms.size() >= 5 && terms.size() <= 12, terms.size() + " elections in 60 s");
  }

  @Test
  void failoverIsNotDelayedByEarlierSuccessfulElections() {
    cluster.startAll();
    cluster.settle();
    for (int i = 0; i < 5; i++) {
      cluster.run(4 * ScriptedCluster.LEASE_MS);
      String leader = cluster.machine("a").state().leader();
      cluster.machine(leader).kill();

      cluster.run(ScriptedCluster.LEASE_MS / 2);

      assertTrue(cluster.virtual.leader() != null, cluster::describe);
      cluster.machine(leader).start();
      cluster.settle();
    }
  }

  @Test
  void fastRollingRestartDoesNotDelayElections() {
    cluster.startAll();
    cluster.settle();
    for (int i = 0; i < 5; i++) {
      String leader = cluster.machine("a").state().leader();
      cluster.machine(leader).answer(new Command.Leave(leader));
      for (int ms = 0; ms < 10_000 && cluster.machine(leader).left == null; ms += 10) {
        cluster.run(10);
      }
      cluster.run(ScriptedCluster.LEASE_MS / 2);

      assertNotNull(cluster.machine(leader).left);
      assertTrue(cluster.virtual.leader() != null, cluster::describe);
      cluster.machine(leader).start();
      cluster.run(ScriptedCluster.LEASE_MS / 2);
    }
  }
}
