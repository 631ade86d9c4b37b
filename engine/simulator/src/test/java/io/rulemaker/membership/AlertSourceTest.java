package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.AlertEvent;
import io.rulemaker.controller.port.AlertEvent.Kind;
import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which alert events are raised and which nodes call the alert agents (L-36). */
class AlertSourceTest {

  private static List<String> alerts(Machine machine, Kind kind, String... variables) {
    return machine.alerts.stream()
        .filter(event -> event.kind() == kind)
        .map(
            event ->
                String.join(" ", List.of(variables).stream().map(event.variables()::get).toList()))
        .toList();
  }

  private static void clearAlerts(ScriptedCluster cluster) {
    cluster.machines.values().forEach(machine -> machine.alerts.clear());
  }

  @Test
  void raisesResourceAlertOnNodeThatRanOperation() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    String host = cluster.nodesOf("db").iterator().next();
    for (Machine machine : cluster.machines.values()) {
      List<String> operations =
          alerts(
              machine, Kind.RESOURCE, "rsc", "task", "interval", "rc", "target_rc", "desc", "node");
      assertEquals(
          machine.name.equals(host)
              ? List.of("db start 0 0 0 ok " + host, "db monitor 10000 0 0 ok " + host)
              : List.of(),
          operations,
          "probes that confirm a stopped resource raise no alert");
    }
  }

  @Test
  void raisesNodeLossAndFencingAlertsOnceOnEveryNode() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    clearAlerts(cluster);
    cluster.machine("c").powerOff();
    cluster.settle();
    for (String name : List.of("a", "b")) {
      Machine machine = cluster.machine(name);
      assertEquals(List.of("c lost"), alerts(machine, Kind.NODE, "node", "desc"));
      assertEquals(
          List.of("c st_notify_fence 0"), alerts(machine, Kind.FENCING, "node", "task", "rc"));
    }
    cluster.machine("c").start();
    cluster.settle();
    Machine back = cluster.machine("c");
    assertTrue(
        alerts(back, Kind.FENCING, "node").isEmpty(), "events from before the join raise no alert");
    assertEquals(
        List.of("c lost", "c member"), alerts(cluster.machine("a"), Kind.NODE, "node", "desc"));
  }

  @Test
  void raisesAlertForFailedFencing() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.fencingWorks(false);
    clearAlerts(cluster);
    cluster.machine("c").powerOff();
    cluster.run(5_000);
    AlertEvent first =
        cluster.machine("b").alerts.stream()
            .filter(event -> event.kind() == Kind.FENCING)
            .findFirst()
            .orElseThrow();
    assertEquals("1", first.variables().get("rc"));
    assertTrue(first.variables().get("desc").contains("FAILED"), first.toString());
  }

  @Test
  void doesNotRepeatAlertsAfterLeaderLoss() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.machine("a").answer(new Command.SubmitEvent(new Event.AttributeChanged("c", "k", "v")));
    cluster.machine("b").powerOff();
    cluster.settle();
    clearAlerts(cluster);
    cluster.machine("a").powerOff();
    cluster.run(20_000);
    Machine left = cluster.machine("c");
    assertTrue(alerts(left, Kind.FENCING, "node").stream().noneMatch("b"::equals));
    assertTrue(alerts(left, Kind.ATTRIBUTE, "attribute_name").stream().noneMatch("k"::equals));
  }

  @Test
  void raisesAlertOnEveryNodeWhenAttributeIsSetOrRemoved() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    clearAlerts(cluster);
    Machine a = cluster.machine("a");
    a.answer(new Command.SubmitEvent(new Event.AttributeChanged("b", "ping", "100")));
    cluster.settle();
    a.answer(new Command.SubmitEvent(new Event.AttributeChanged("b", "ping", null)));
    cluster.settle();
    for (Machine machine : cluster.machines.values()) {
      assertEquals(
          List.of("b ping 100", "b ping "),
          alerts(machine, Kind.ATTRIBUTE, "node", "attribute_name", "attribute_value"));
    }
  }

  @Test
  void raisesAlertsAboutExecutorsOnLeader() {
    ScriptedCluster cluster = ExecutorNodeTest.cluster(true);
    String host = cluster.nodesOf("db").iterator().next();
    String leader = cluster.machine("a").state().leader();
    for (Machine machine : cluster.machines.values()) {
      List<String> starts =
          alerts(machine, Kind.RESOURCE, "rsc", "task", "node").stream()
              .filter(("db start " + host)::equals)
              .toList();
      assertEquals(machine.name.equals(leader) ? 1 : 0, starts.size(), machine.name);
    }
    assertTrue(alerts(cluster.machine(leader), Kind.NODE, "node").contains(host));
  }
}
