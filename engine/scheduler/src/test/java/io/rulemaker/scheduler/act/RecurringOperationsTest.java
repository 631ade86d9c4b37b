package io.rulemaker.scheduler.act;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.TestModels;
import io.rulemaker.scheduler.order.Decided;
import io.rulemaker.scheduler.request.ActionFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a monitor is handled when the role of its resource changes (AC-31, AC-32). */
class RecurringOperationsTest {
  private static final String KEY = "A_monitor_10";

  private final Cluster cluster = Decided.of(Decided.primitive("A"), "").decision().cluster();
  private final Primitive a = new Primitive("A", null, cluster.resource("A").config);
  private final Node node = cluster.nodes.named("node1");

  /**
   * Schedules the recurring operations and describes the outcome for the monitor on node1.
   *
   * @param role the role of the monitor
   * @param running whether the monitor is already running there
   */
  private String monitor(String role, Role now, Role next, boolean running) {
    a.operations.add(new OperationDefinition(new Element("op"), "monitor", 10, true, role));
    a.seen.setRole(now);
    a.placement.setNextRole(next);
    if (running) {
      TestModels.action(cluster, KEY, a, "monitor", node);
    }
    int before = cluster.orderings.size();
    RecurringOperations.create(cluster, a);
    Action action = a.plan.keyed(KEY) == null ? null : a.plan.keyed(KEY).oldestExactlyOn(node);
    if (action == null) {
      return "nothing";
    } else if (!action.is(Task.CANCEL)) {
      return !action.required() ? "goes on" : "issued";
    }
    for (Ordering ordering : cluster.orderings.subList(before, cluster.orderings.size())) {
      if (ordering.first() == action) {
        return "cancelled before " + ordering.thenResource() + "_" + ordering.thenTask() + "_0";
      }
    }
    return "cancelled";
  }

  @ParameterizedTest
  @CsvSource({
    ", STARTED, STARTED, stays, running, goes on",
    "Promoted, PROMOTED, PROMOTED, stays, running, goes on",
    ", STARTED, STARTED, stays, new, issued",
    ", STARTED, STARTED, restarts, running, issued",
    ", STOPPED, UNPROMOTED, restarts, new, issued",
    ", STOPPED, PROMOTED, restarts, new, nothing",
    "Unpromoted, STOPPED, STARTED, restarts, new, nothing",
    "Promoted, UNPROMOTED, UNPROMOTED, stays, new, nothing",
    ", UNPROMOTED, PROMOTED, stays, running, cancelled before A_promote_0",
    "Unpromoted, STARTED, PROMOTED, stays, running, cancelled before A_promote_0",
    "Promoted, PROMOTED, UNPROMOTED, stays, running, cancelled before A_demote_0",
    ", PROMOTED, PROMOTED, stays, running, cancelled before A_demote_0",
    "Promoted, UNPROMOTED, UNPROMOTED, stays, running, cancelled",
    "Promoted, STOPPED, STARTED, stays, running, cancelled"
  })
  void runsMonitorOnlyIfItMatchesNextRole(
      String role, Role now, Role next, String start, String monitor, String expected) {
    a.placement.assign(node, 0);
    ActionFactory.request(cluster, a, Task.START, node, start.equals("stays"));
    assertEquals(expected, monitor(role, now, next, monitor.equals("running")));
  }

  @ParameterizedTest
  @CsvSource({
    "node1, STARTED, running, cancelled before A_start_0",
    "node1, UNPROMOTED, running, cancelled before A_start_0",
    "node1, PROMOTED, running, cancelled",
    "node1, STARTED, new, nothing",
    "node2, STARTED, running, goes on",
    "node2, STARTED, new, issued"
  })
  void runsStoppedRoleMonitorOnlyOnUnassignedNodes(
      String assigned, Role next, String monitor, String expected) {
    a.placement.assign(cluster.nodes.named(assigned), 0);
    assertEquals(expected, monitor("Stopped", Role.STOPPED, next, monitor.equals("running")));
  }
}
