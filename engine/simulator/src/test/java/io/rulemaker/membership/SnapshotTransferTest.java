package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberMessage.FetchRequest;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.FullStatus;
import io.rulemaker.membership.MemberMessage.Hello;
import io.rulemaker.membership.MemberMessage.Replicate;
import io.rulemaker.membership.MemberMessage.Resync;
import io.rulemaker.membership.MemberMessage.StatusScope;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how often the configuration and the status are transferred, also over a slow bus. */
class SnapshotTransferTest implements Watcher {
  private final ScriptedCluster cluster =
      new ScriptedCluster(ScriptedCluster.cib(true), "a", "b", "c", "d", "e");
  private final List<MemberOutput.Send> sent = new ArrayList<>();
  private final List<Message> broadcasts = new ArrayList<>();

  @BeforeEach
  void start() {
    cluster.startAll();
    cluster.settle();
    cluster.virtual.watch(this);
  }

  @Override
  public void wanted(String node, MemberOutput output) {
    if (output instanceof MemberOutput.Send send) {
      sent.add(send);
    } else if (output instanceof MemberOutput.Broadcast broadcast) {
      broadcasts.add(broadcast.message());
    }
  }

  @Test
  void upToDateCandidateFetchesNoDocument() {
    cluster.machine("a").powerOff();
    cluster.settle();

    assertEquals(3, sent(FetchResponse.class).count());
    assertTrue(sent(FetchResponse.class).allMatch(it -> it.cib() == null && it.status() == null));
  }

  @Test
  void outdatedCandidateFetchesEachDocumentOnce() {
    loseLeaderAfterChangeThatCandidateMissed();
    cluster.settle();

    assertCandidateLeadsWithChange();
    assertEquals(1, sent(FetchResponse.class).filter(it -> it.cib() != null).count());
    assertEquals(1, sent(FetchResponse.class).filter(it -> it.status() != null).count());
  }

  @Test
  void fetchesFromAnotherVoterIfFirstOneHangs() {
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void wanted(String node, MemberOutput output) {
            if (output instanceof MemberOutput.Send send
                && send.to().equals("c")
                && send.message() instanceof FetchRequest) {
              cluster.machine("c").stall(true);
            }
          }
        });
    loseLeaderAfterChangeThatCandidateMissed();
    cluster.run(3 * ScriptedCluster.LEASE_MS);

    assertEquals(2, sent(FetchRequest.class).filter(FetchRequest::configuration).count());
    assertCandidateLeadsWithChange();
  }

  @Test
  void admitsVoterWhoseStatusArrivesAfterElection() {
    cluster.detectionMs = ScriptedCluster.LEASE_MS / 2;
    List.of("b", "c", "d").forEach(node -> cluster.cut("a", node));
    cluster
        .machine("a")
        .step(new MemberInput.LocalEvent(new Event.AttributeChanged("a", "rack", "5")));
    cluster.run(5);
    cluster.decodingMs = 5 * ScriptedCluster.LEASE_MS / 2;
    cluster.machine("a").powerOff();
    cluster.run(60_000);

    assertEquals(1, sent(FetchRequest.class).filter(it -> it.status() == StatusScope.ALL).count());
    assertEquals(List.of("a"), cluster.fenced.stream().map(it -> it.request().target()).toList());
  }

  @Test
  void sendsSlowStatusOnceAndKeepsFollower() {
    long term = cluster.machine("a").state().term();
    cluster.decodingMs = 10 * ScriptedCluster.LEASE_MS;
    cluster.machine("a").step(new MemberInput.MessageReceived("c", new Resync(term)));
    cluster
        .machine("a")
        .step(new MemberInput.LocalEvent(new Event.AttributeChanged("a", "rack", "5")));
    cluster.run(2 * cluster.decodingMs);

    assertTrue(sent(Resync.class).count() > 1, "the follower has noticed that it lags");
    assertEquals(1, sent(FullStatus.class).count());
    assertTrue(ScriptedCluster.text(cluster.machine("c").state().cib()).contains("rack"));
    assertEquals(term, cluster.machine("c").state().term());
    assertEquals(List.of(), cluster.fenced);
  }

  @Test
  void sendsSlowConfigurationOncePerFollower() {
    cluster.decodingMs = 10 * ScriptedCluster.LEASE_MS;
    cluster.setProperty("batch-limit", "7");
    cluster.run(2 * cluster.decodingMs);

    assertEquals(4, sent(Replicate.class).count());
    assertTrue(ScriptedCluster.text(cluster.machine("e").disk().cib()).contains("batch-limit"));
    assertEquals(List.of(), cluster.fenced);
  }

  @Test
  void coalescesBroadcastsOfViewChanges() {
    ClusterView view = new ClusterView(99, List.copyOf(cluster.machines.keySet()));
    for (int i = 0; i < 20; i++) {
      cluster.machine("a").step(new MemberInput.ViewChanged(view));
    }
    assertEquals(2, broadcasts.size(), "one Hello and one heartbeat");
    cluster.run(ScriptedCluster.LEASE_MS);

    assertEquals(2, broadcasts.stream().filter(Hello.class::isInstance).count());
  }

  private void loseLeaderAfterChangeThatCandidateMissed() {
    cluster.detectionMs = ScriptedCluster.LEASE_MS / 2;
    cluster.machine("b").freezeView(true);
    cluster.cut("a", "b");
    cluster.setProperty("batch-limit", "7");
    cluster.run(50);
    cluster.machine("a").powerOff();
    cluster.machine("b").freezeView(false);
  }

  private void assertCandidateLeadsWithChange() {
    Reply.State state = cluster.machine("b").state();
    assertEquals("b", state.leader());
    assertTrue(state.quorate());
    assertTrue(ScriptedCluster.text(state.cib()).contains("batch-limit"));
  }

  private <T> Stream<T> sent(Class<T> type) {
    return sent.stream().map(MemberOutput.Send::message).filter(type::isInstance).map(type::cast);
  }
}
