package io.rulemaker.scheduler.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.TestModels;
import io.rulemaker.scheduler.order.Decided;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the transition summary labels for resource changes (both tables of SO-24). */
class SummaryRowsTest {
  private final Cluster cluster = Decided.of(Decided.primitive("A"), "").decision().cluster();
  private final Primitive a = new Primitive("A", null, cluster.resource("A").config);
  private final Node n1 = cluster.nodes.named("node1");
  private final Node n2 = cluster.nodes.named("node2");

  /**
   * Returns the summary rows for a resource on node1.
   *
   * @param words the space-separated flags ({@code moves}, {@code failed}, {@code reloads}) and
   *     tasks of the required actions. A trailing exclamation mark makes an action unrunnable. The
   *     reason of each action is its task name.
   */
  private String shown(Role now, Role next, String words) {
    List<String> given = List.of(words.split(" "));
    a.seen.setRole(now);
    if (now != Role.STOPPED) {
      a.seen.addActive(n1);
    }
    a.placement.setNextRole(next);
    a.placement.assign(next == Role.STOPPED ? null : given.contains("moves") ? n2 : n1, 0);
    if (given.contains("failed")) {
      a.seen.fail(true);
    }
    if (given.contains("reloads")) {
      TestModels.action(cluster, "A_reload-agent_0", a, "reload-agent", null).require();
    }
    for (String task : List.of("start", "stop", "promote", "demote", "migrate_from")) {
      if (given.contains(task) || given.contains(task + "!")) {
        Action action = TestModels.action(cluster, "A_" + task + "_0", a, task, null);
        action.require();
        if (!given.contains(task)) {
          action.forbid();
        }
        action.explain(task);
      }
    }
    List<String> rows = new ArrayList<>();
    SummaryRows.collect(a, row -> rows.add(row.kind() + " " + row.details() + " " + row.why()));
    return String.join("; ", rows);
  }

  @ParameterizedTest
  @CsvSource({
    "moves failed start stop migrate_from, Migrate node1 -> node2 due to start",
    "moves start stop migrate_from!, Move node1 -> node2 due to stop",
    "reloads start stop, Reload node1 due to start",
    "promote demote, Re-promote node1 due to demote",
    "promote demote start stop, Restart node1 due to start",
    "promote, ''",
    "moves failed, ''",
    "moves start! stop, Stop node1 due to stop",
    "start!, Stop node1 due to start",
    "moves start stop, Move node1 -> node2 due to stop",
    "moves failed start stop, Recover node1 -> node2 due to stop",
    "failed start stop, Recover node1 due to stop",
    "start stop, Restart node1 due to start"
  })
  void describesActionWhenRoleIsUnchanged(String words, String expected) {
    assertEquals(expected, shown(Role.STARTED, Role.STARTED, words));
  }

  @ParameterizedTest
  @CsvSource({
    "STARTED, STOPPED, stop, Stop node1 due to stop",
    "UNPROMOTED, PROMOTED, moves stop start!, Stop Unpromoted node1 due to stop",
    "UNPROMOTED, PROMOTED, failed moves stop start,"
        + " Recover Unpromoted node1 -> Promoted node2 due to start",
    "UNPROMOTED, PROMOTED, failed moves, Move Unpromoted node1 -> Promoted node2",
    "UNPROMOTED, PROMOTED, reloads stop start, Reload Unpromoted -> Promoted node1 due to start",
    "UNPROMOTED, PROMOTED, stop start, Restart Unpromoted -> Promoted node1 due to start",
    "PROMOTED, UNPROMOTED, demote, Demote Promoted -> Unpromoted node1 due to demote",
    "UNPROMOTED, PROMOTED, promote!,"
        + " Promote Unpromoted -> Promoted node1 due to promote (blocked)",
    "STOPPED, PROMOTED, start promote, Promote Stopped -> Promoted node1 due to promote",
    "STOPPED, STARTED, start, Start node1 due to start",
    "UNPROMOTED, STARTED, start, ''"
  })
  void describesActionWhenRoleChanges(Role now, Role next, String words, String expected) {
    assertEquals(expected, shown(now, next, words).strip());
  }
}
