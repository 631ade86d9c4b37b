package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.Heartbeat;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that a delayed vote does not grant a lease, because its sender may since have voted for
 * another leader. Found by the formal model, check {@code no-grant-age}.
 */
class LateGrantTest implements Watcher {
  private final ScriptedCluster cluster = ScriptedCluster.three(false);
  private final List<Heartbeat> quorateHeartbeats = new ArrayList<>();
  private FetchResponse delayed;

  @Override
  public void wanted(String node, MemberOutput output) {
    if (output instanceof MemberOutput.Send send && send.message() instanceof FetchResponse grant) {
      delayed = grant;
      cluster.machine("a").freezeView(true);
      cluster.cut("b", "a");
    } else if (output instanceof MemberOutput.Broadcast broadcast
        && broadcast.message() instanceof Heartbeat heartbeat
        && heartbeat.quorate()) {
      quorateHeartbeats.add(heartbeat);
    }
  }

  @Test
  void minorityLeaderGainsNoLeaseFromDelayedVote() {
    ScriptedCluster.Machine leader = cluster.machine("a");
    cluster.machine("c").powerOff();
    cluster.machine("b").powerOff();
    cluster.settle();
    cluster.virtual.watch(this);
    cluster.machine("b").start();
    cluster.until(() -> delayed != null);
    cluster.machine("b").powerOff();
    cluster.run(5 * ScriptedCluster.LEASE_MS);
    assertEquals(leader.state().term(), delayed.vote().term());

    leader.step(new MemberInput.MessageReceived("b", delayed));
    cluster.run(ScriptedCluster.LEASE_MS / 4);

    assertEquals(List.of(), quorateHeartbeats);
    assertEquals(Set.of(), leader.running());
  }
}
