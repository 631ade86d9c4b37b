package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.simulator.SimulatedPolicies.DecisionOutcome;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what the leader returns to a client that follows its recording. */
class RecordingRequestTest {
  private final ScriptedCluster cluster =
      new ScriptedCluster(ScriptedCluster.cib(true, "c"), "a", "b", "c");
  private String client = "a";

  @Test
  void reducesGraphsToFencingActionsOnRequest() {
    cluster.startAll();
    cluster.settle();
    page(0, 0, false);
    cluster.run(100);
    Reply.Recorded start = page(0, 0, false);

    cluster.cutOff(true, "c");
    cluster.until(() -> !cluster.fenced.isEmpty());

    assertTrue(operations(page(start.term(), start.last(), false)).contains("start"));
    assertEquals(List.of("stonith"), operations(page(start.term(), start.last(), true)));
  }

  @Test
  void recordsHoldersInCheckpointsAndMembershipChanges() {
    cluster.startAll();
    cluster.settle();
    cluster.run(20_000); // The first segment expires.
    Reply.Recorded start = page(0, 0, true);
    List<Holder> holders = ((Recording.SegmentBegun) start.lines().get(0)).holders();
    assertEquals(List.of(Holder.connected("c", "db")), holders);

    cluster.cutOff(true, "c");
    cluster.until(() -> !cluster.fenced.isEmpty());

    assertEquals(
        List.of(new Holder("c", Holder.Contact.LOST, "db", false)),
        membershipChanges(page(start.term(), start.last(), true))
            .flatMap(change -> change.holders().stream())
            .toList());
  }

  @Test
  void keepsLossOfLeaderWhenExecutorInterruptsFirstDecision() {
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
    String leader = cluster.machine("a").state().leader();
    cluster.virtual.setDecisionDuration(1_500);

    cluster.cutOff(true, leader);
    cluster.until(() -> !cluster.fenced.isEmpty());

    client = leader.equals("b") ? "c" : "b";
    Reply.Recorded start = page(0, 0, true);
    assertEquals(List.of(leader), lostNodes(page(start.term(), start.last(), true)));
  }

  @Test
  void keepsEventsOfStepWhoseDecisionFails() {
    cluster.startAll();
    cluster.settle();
    Reply.Recorded start = page(0, 0, true);
    cluster.virtual.simulatedPolicies().builtIn(DecisionOutcome.FAILS);

    cluster.cutOff(true, "c");
    cluster.run(5_000);

    assertEquals(List.of("c"), lostNodes(page(start.term(), start.last(), true)));
  }

  @Test
  void keepsEventsOfStepThatBeginsSegmentForAnotherClient() {
    cluster.startAll();
    cluster.settle();
    Reply.Recorded start = page(0, 0, true);
    for (int i = 0; i < 4; i++) {
      cluster.run(5_000); // The first segment expires while this client keeps recording.
      start = page(start.term(), start.last(), true);
    }
    cluster
        .machine("a")
        .answer(new Command.SubmitEvent(new Event.AttributeChanged("c", "standby", "on")));
    assertEquals(0, page(0, 0, true).term(), "the other client must wait for a decision");
    cluster.settle();

    cluster.cutOff(true, "c");
    cluster.until(() -> !cluster.fenced.isEmpty());

    assertEquals(List.of("c"), lostNodes(page(start.term(), start.last(), true)));
  }

  @Test
  void isIncompleteWhileAFollowerIsSilent() {
    cluster.startAll();
    cluster.settle();
    Reply.Recorded start = page(0, 0, true);
    start = page(start.term(), start.last(), true);
    assertTrue(start.completeMs() > 0);

    cluster.machine("c").stall(true);
    cluster.run(ScriptedCluster.LEASE_MS + 100);

    assertEquals(0, page(start.term(), start.last(), true).completeMs());
  }

  private static List<String> lostNodes(Reply.Recorded page) {
    return membershipChanges(page).flatMap(change -> change.lost().stream()).toList();
  }

  private static Stream<Event.MembershipChanged> membershipChanges(Reply.Recorded page) {
    return page.lines().stream()
        .filter(Recording.StepTaken.class::isInstance)
        .flatMap(step -> ((Recording.StepTaken) step).events().stream())
        .filter(Event.MembershipChanged.class::isInstance)
        .map(Event.MembershipChanged.class::cast);
  }

  private Reply.Recorded page(long term, long after, boolean fencingOnly) {
    return (Reply.Recorded)
        cluster.machine(client).answer(new Command.GetRecording(term, after, fencingOnly));
  }

  private static List<String> operations(Reply.Recorded page) {
    return page.lines().stream()
        .filter(Recording.StepTaken.class::isInstance)
        .flatMap(step -> ((Recording.StepTaken) step).decisions().stream())
        .flatMap(decision -> decision.graph().descendants("action_set").stream())
        .map(actions -> actions.children().get(0).get("operation"))
        .distinct()
        .toList();
  }
}
