package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a member that reboots before its leader notices. */
class MissedRestartTest {
  @Test
  void doesNotAdoptTheHistoryOfItsPreviousInstance() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(true, "c"), "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    cluster.fencingWorks(false);
    var stored = cluster.machine("a").disk();
    var resync = new MemberMessage.Resync(stored.promised());
    cluster.machine("a").step(new MemberInput.MessageReceived("c", resync));
    cluster.run(100);
    var delivery = cluster.virtual.network().delivery();
    var request =
        new MemberMessage.VoteRequest(stored.promised(), ConfigurationVersion.of(stored), null);
    var heartbeat = delivery.lastMessageOfType(MemberMessage.Heartbeat.class).orElseThrow();
    var status = cluster.statuses.get(cluster.statuses.size() - 1).getValue();
    cluster.machine("c").powerOff();
    cluster.machine("c").start();
    delivery.losesAll(MemberMessage.VoteResponse.class);
    cluster.run(100);

    // These are the messages of a leader that still lists the previous instance.
    for (var message : List.of(request, heartbeat, status)) {
      cluster.machine("c").step(new MemberInput.MessageReceived("a", message));
    }
    delivery.delivers(MemberMessage.VoteResponse.class);
    cluster.run(30_000);

    assertEquals(1, cluster.nodesOf("db").size());
  }
}
