package io.rulemaker.scheduler.act;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Discovery;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.TestModels;
import io.rulemaker.scheduler.order.Decided;
import io.rulemaker.scheduler.request.Actions;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests where a resource is probed and which result is expected (AC-36, AC-38, BR-37). */
class PrimitiveProbesTest {
  private final Cluster cluster = Decided.of(Decided.primitive("A"), "").decision().cluster();
  private final Primitive a = new Primitive("A", null, cluster.resource("A").config);
  private final Node host = cluster.nodes.named("node1");

  private static Primitive connection(Primitive launcher) {
    Primitive connection = TestModels.primitive("far", TestModels.CONNECTION, 0);
    if (launcher != null) {
      launcher.launch(connection);
    }
    return connection;
  }

  @ParameterizedTest
  @CsvSource({
    "member, probed",
    "remote, probed",
    "guest, probed",
    "member device, probed",
    "remote device, ''",
    "guest device, ''",
    "member connection, probed",
    "remote connection, ''",
    "guest connection, ''",
    "remote launches, probed",
    "guest launches, ''",
    "member launched, ''",
    "member launched connection, probed",
    "member removed, ''",
    "member known, ''",
    "member never, ''",
    "member exclusive, ''",
    "member exclusive here, probed",
    "guest stopped, guest_monitor_0",
    "guest stopped going, guest_monitor_0",
    "guest stopped seen, ''",
    "remote stopped, probed",
    "guest going, guest_stop_0",
    "guest moving, guest_stop_0",
    "guest stopped removed, ''"
  })
  void probesResourceOnlyWhereNeededAndAllowed(String words, String expected) {
    List<String> given = List.of(words.split(" "));
    AgentName agent =
        given.contains("device")
            ? TestModels.FENCE_DEVICE
            : given.contains("connection") ? TestModels.CONNECTION : TestModels.DUMMY;
    Primitive a = TestModels.primitive("A", agent, 0);
    Primitive launcher = TestModels.primitive("guest", TestModels.DUMMY, 0);
    Node node = given.contains("member") ? host : cluster.nodes.create("far", "far", true);
    if (node.remote) {
      node.online(true);
      connection(given.contains("guest") ? launcher : null).connectTo(node);
    }
    launcher.seen.setRole(given.contains("stopped") ? Role.STOPPED : Role.STARTED);
    launcher.placement.setNextRole(given.contains("going") ? Role.STOPPED : Role.STARTED);
    launcher.placement.assign(host, 0);
    if (given.contains("seen")) {
      launcher.seen.addKnown(host);
    }
    if (given.contains("moving")) {
      launcher.seen.addActive(cluster.nodes.named("node2"));
    }
    if (given.contains("launches")) {
      connection(a);
    }
    if (given.contains("launched")) {
      launcher.launch(a);
    }
    if (given.contains("removed")) {
      a.seen.remove();
    }
    if (given.contains("known")) {
      a.seen.addKnown(node);
    }
    a.placement.allow(cluster.resource("A").placement.allowed().copy());
    a.placement.allowed().put(node, 0);
    if (given.contains("exclusive")) {
      a.placement.enableExclusiveDiscovery();
    }
    if (given.contains("never") || given.contains("here")) {
      a.placement
          .allowed()
          .setDiscovery(node, given.contains("never") ? Discovery.NEVER : Discovery.EXCLUSIVE);
    }
    int before = cluster.orderings.size();
    boolean probed = new PrimitiveProbes(cluster).probe(a, node);
    String waits = "";
    for (Ordering ordering : cluster.orderings.subList(before, cluster.orderings.size())) {
      waits += ordering.firstResource() + "_" + ordering.firstTask() + "_0";
    }
    assertEquals(expected, probed ? "probed" : waits);
  }

  @ParameterizedTest
  @CsvSource({"STOPPED, false, 7", "PROMOTED, false, 7", "PROMOTED, true, 8", "STARTED, true,"})
  void expectsProbeResultThatMatchesKnownState(Role role, boolean here, String expected) {
    a.placement.allow(cluster.resource("A").placement.allowed());
    a.seen.setRole(role);
    a.seen.addActive(here ? host : cluster.nodes.named("node2"));
    new PrimitiveProbes(cluster).probe(a, host);
    assertEquals(expected, Actions.newest(a, Task.MONITOR, host).meta.get("op_target_rc"));
  }
}
