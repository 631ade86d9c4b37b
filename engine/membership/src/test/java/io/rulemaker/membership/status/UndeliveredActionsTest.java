package io.rulemaker.membership.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class UndeliveredActionsTest {
  private static final String DONE = "0";
  private static final String PENDING = "-1";

  private final Element history = new Element("lrm_resource").set("id", "db");

  @Test
  void keepsActionThatReachedItsNode() {
    add("monitor", 10_000, DONE);
    add("stop", 0, PENDING);

    assertEquals(List.of("monitor", "stop"), operationsAfterTakeover("stop"));
  }

  @Test
  void dropsWholeHistoryAfterUndeliveredStop() {
    add("monitor", 10_000, DONE);
    add("stop", 0, PENDING);

    assertEquals(List.of(), operationsAfterTakeover());
  }

  @Test
  void dropsWholeHistoryAfterUndeliveredProbe() {
    add("start", 0, DONE);
    add("monitor", 0, PENDING);

    assertEquals(List.of(), operationsAfterTakeover());
  }

  @Test
  void keepsStartAfterUndeliveredRecurringMonitor() {
    add("start", 0, DONE);
    add("monitor", 10_000, PENDING);

    assertEquals(List.of("start"), operationsAfterTakeover());
  }

  /** Adds a history entry whose transition key is the name of its task. */
  private void add(String task, long intervalMs, String status) {
    history
        .add(new Element("lrm_rsc_op"))
        .set("operation", task)
        .set("interval", String.valueOf(intervalMs))
        .set("op-status", status)
        .set("transition-key", task);
  }

  private List<String> operationsAfterTakeover(String... deliveredKeys) {
    Element head = new Element("node_state").set("id", "1").set("uname", "n1");
    NodeSnapshot node = new NodeSnapshot(head, null, List.of(history), 1, 1);
    Element state = UndeliveredActions.without(node, List.of(deliveredKeys), List.of());
    return state.descendants("lrm_rsc_op").stream().map(entry -> entry.get("operation")).toList();
  }
}
