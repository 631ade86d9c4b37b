package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.simulator.Watcher;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a blackout that begins after a vote was counted, but before the first heartbeat. */
class DisturbedVoterTest implements Watcher {
  private final ScriptedCluster cluster = WatchdogClusters.three("c", "loss-detection=7s");
  private boolean disturbed;

  @Override
  public void stepped(String node, MemberInput input) {
    if (!disturbed
        && input instanceof MemberInput.MessageReceived received
        && received.sender().equals("c")
        && received.message() instanceof FetchResponse) {
      disturbed = true;
      cluster.partition(List.of("c"), List.of("a", "b"));
      cluster.after(3_500, cluster::heal);
    }
  }

  @Test
  void voterThatHasBegunItsOwnElectionKeepsItsResources() {
    cluster.startAll();
    cluster.settle();
    cluster.virtual.watch(this);
    cluster.performed.clear();

    cluster.machine("a").step(new MemberInput.Outranked("the test needs an election"));
    cluster.run(60_000);

    assertTrue(disturbed);
    assertEquals(List.of(), cluster.performed.stream().map(it -> it.request().key()).toList());
    assertEquals(List.of(), cluster.fenced);
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }
}
