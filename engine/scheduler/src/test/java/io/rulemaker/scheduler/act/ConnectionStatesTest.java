package io.rulemaker.scheduler.act;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.TestModels;
import io.rulemaker.scheduler.order.Decided;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests connection states and the ordering of actions relative to connections (BR-38 to BR-41,
 * F-31).
 */
class ConnectionStatesTest {
  private final Cluster cluster = Decided.of("", "").decision().cluster();
  private final Node host = cluster.nodes.named("node1");
  private final Node node = cluster.nodes.create("far", "far", true);
  private Primitive connection = TestModels.primitive("far", TestModels.CONNECTION, 0);

  /**
   * Sets up a running connection, then modifies its state according to the space-separated
   * keywords.
   */
  private void given(String words) {
    List<String> given = List.of(words.split(" "));
    connection =
        TestModels.primitive("far", TestModels.CONNECTION, given.contains("reconnects") ? 1 : 0);
    connection.connectTo(node);
    connection.placement.setNextRole(given.contains("stops") ? Role.STOPPED : Role.STARTED);
    connection.placement.assign(given.contains("unassigned") ? null : host, 0);
    if (given.contains("failed")) {
      connection.seen.fail(false);
    }
    node.wasFenced(given.contains("fenced"));
    node.attributes.put("shutdown", given.contains("leaves") ? "1" : "0");
    if (!given.contains("inactive")) {
      connection.seen.addActive(host);
    }
    host.unclean(given.contains("unclean"));
    host.online(!given.contains("offline"));
    if (given.contains("migrates")) {
      connection.seen.addActive(cluster.nodes.named("node2"));
      connection.seen.migrate(host, cluster.nodes.named("node2"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "runs, ALIVE",
    "failed, ALIVE",
    "inactive, UNKNOWN",
    "unclean, MOVING",
    "offline, MOVING",
    "migrates, MOVING",
    "stops, STOPPED",
    "unassigned, STOPPED",
    "stops inactive, STOPPED",
    "stops unclean, FAILED",
    "stops failed, FAILED",
    "unassigned failed, FAILED",
    "stops failed reconnects fenced, UNKNOWN",
    "stops failed reconnects, FAILED",
    "stops failed fenced, FAILED",
    "stops failed reconnects fenced leaves, FAILED",
    "unassigned failed reconnects fenced, FAILED"
  })
  void derivesConnectionStateFromAssignmentAndHost(String words, ConnectionStates.State expected) {
    given(words);
    assertEquals(expected, ConnectionStates.state(node));
  }

  @ParameterizedTest
  @CsvSource({
    "start, runs, far_start_0 BLOCK",
    "promote, runs, far_start_0 BLOCK",
    "start, stops failed, far_start_0 FORCE BLOCK",
    "stop, runs, NEED far_stop_0",
    "migrate_to, runs, NEED far_stop_0",
    "stop, stops, NEED far_stop_0",
    "stop, unclean, far_start_0 BLOCK",
    "stop, stops failed, fenced",
    "demote, runs, ''",
    "demote, stops, ''",
    "demote, unclean, far_start_0 BLOCK",
    "demote, inactive, far_start_0 BLOCK",
    "monitor_10, runs, far_start_0 FORCE BLOCK",
    "cancel_10, stops, far_start_0 FORCE BLOCK",
    "monitor, runs, far_start_0 BLOCK",
    "monitor, stops failed, far_start_0 BLOCK fenced",
    "notify, stops failed, far_start_0 BLOCK",
    "notify, stops, BLOCK far_stop_0",
    "notify, stops inactive, far_start_0 BLOCK"
  })
  void ordersActionOnRemoteNodeByConnectionState(String task, String words, String expected) {
    given(words);
    assertEquals(expected, (relations(task) + (node.resetNeeded() ? " fenced" : "")).strip());
  }

  @ParameterizedTest
  @CsvSource({
    "start, runs, guest_start_0 FORCE BLOCK far_start_0 BLOCK",
    "stop, runs, ORDER far_stop_0",
    "demote, runs, ORDER far_stop_0",
    "stop, broken, ''",
    "monitor_10, runs, far_start_0 FORCE BLOCK",
    "cancel_10, runs, ''",
    "monitor, broken, far_start_0 BLOCK"
  })
  void ordersActionOnGuestRelativeToLauncherAndConnection(
      String task, String words, String expected) {
    given(words);
    TestModels.primitive("guest", TestModels.DUMMY, 0).launch(connection);
    if (words.equals("broken")) {
      connection.launcher().seen.fail(false);
    }
    assertEquals(expected, relations(task));
  }

  /**
   * Describes the orderings created for an action. Each is shown as "PREDECESSOR KINDS" or "KINDS
   * SUCCESSOR".
   */
  private String relations(String task) {
    String[] parts = task.split("_(?=\\d)");
    Primitive web = TestModels.primitive("web", TestModels.DUMMY, 0);
    Action action = TestModels.action(cluster, "web_" + task, web, parts[0], node);
    int before = cluster.orderings.size();
    new ConnectionOrderings(cluster).add(action);
    StringBuilder text = new StringBuilder();
    for (Ordering ordering : cluster.orderings.subList(before, cluster.orderings.size())) {
      String kinds = kinds(ordering.kinds());
      text.append(
          ordering.then() == action
              ? ordering.firstResource() + "_" + ordering.firstTask() + "_0" + kinds
              : kinds + " " + ordering.thenResource() + "_" + ordering.thenTask() + "_0");
      text.append(' ');
    }
    return text.toString().strip();
  }

  private static String kinds(int bits) {
    return ((bits & Kind.ORDER) != 0 ? " ORDER" : "")
        + ((bits & Kind.FORCE) != 0 ? " FORCE" : "")
        + ((bits & Kind.NEED) != 0 ? " NEED" : "")
        + ((bits & Kind.BLOCK) != 0 ? " BLOCK" : "");
  }
}
