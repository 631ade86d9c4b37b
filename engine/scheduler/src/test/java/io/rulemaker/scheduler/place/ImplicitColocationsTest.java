package io.rulemaker.scheduler.place;

import static io.rulemaker.scheduler.place.PlacementRun.meta;
import static io.rulemaker.scheduler.place.PlacementRun.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests implicit colocations and bans (PL-17, PL-26, BR-28, BR-29). */
class ImplicitColocationsTest {
  private static final String REMOTE =
      "<primitive id='far' class='ocf' provider='pacemaker' type='remote'/>";

  private static String implied(PlacementRun run) {
    return run.cluster.colocations.stream()
        .filter(colocation -> !colocation.explicit())
        .map(colocation -> colocation.dependent().id + colocation.primary().id)
        .collect(Collectors.joining(" "));
  }

  /** Returns the names of the nodes on which a resource is allowed to run. */
  private static String allowed(PlacementRun run, String resource) {
    return run.cluster.nodes.stream()
        .filter(node -> run.cluster.resource(resource).placement.allowed().scoreOrBanned(node) >= 0)
        .map(node -> node.name)
        .collect(Collectors.joining(" "));
  }

  @Test
  void colocatesGroupMemberWithItsPredecessor() {
    String members = primitive("A") + primitive("B") + primitive("C");
    PlacementRun run = new PlacementRun(1).resources("<group id='g'>" + members + "</group>").run();
    assertEquals("BA CB", implied(run));
    PlacementRun apart =
        new PlacementRun(1)
            .resources("<group id='g'>" + meta("g", "collocated", "false") + members + "</group>")
            .run();
    assertEquals("", implied(apart));
  }

  @Test
  void fenceDevicesAndConnectionsRunOnClusterNodesOnly() {
    PlacementRun run =
        new PlacementRun(2)
            .resources(REMOTE, primitive("A"), "<primitive id='f' class='stonith' type='x'/>")
            .run();
    assertEquals("far node1 node2", allowed(run, "A"));
    assertEquals("node1 node2", allowed(run, "f"));
    assertEquals("node1 node2", allowed(run, "far"));
  }

  @Test
  void keepsVmOnClusterNodesWhileItsResourcesRunOnGuestNode() {
    PlacementRun run =
        new PlacementRun(2)
            .resources(
                REMOTE,
                primitive("vm", "remote-node", "guest"),
                primitive("inside", "container", "vm"))
            .run();
    assertEquals("node1 node2", allowed(run, "vm"));
    assertEquals("guest", allowed(run, "inside"));
    assertEquals("guestvm", implied(run));
  }

  @Test
  void colocatesLaunchedResourceWithLauncher() {
    PlacementRun run =
        new PlacementRun(2).resources(primitive("A"), primitive("B", "container", "A")).run();
    assertEquals("BA", implied(run));
  }
}
