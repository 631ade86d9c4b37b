package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Holder;
import io.rulemaker.controller.Recording;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what the leader returns to a client that follows its recording. */
class RecordingRequestTest {
  private final ScriptedCluster cluster =
      new ScriptedCluster(false, false, ScriptedCluster.cib(true, "c"), "a", "b", "c");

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
        page(start.term(), start.last(), true).lines().stream()
            .flatMap(step -> ((Recording.StepTaken) step).events().stream())
            .filter(Event.MembershipChanged.class::isInstance)
            .flatMap(change -> ((Event.MembershipChanged) change).holders().stream())
            .toList());
  }

  private Reply.Recorded page(long term, long after, boolean fencingOnly) {
    return (Reply.Recorded)
        cluster.machine("a").answer(new Command.GetRecording(term, after, fencingOnly));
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
