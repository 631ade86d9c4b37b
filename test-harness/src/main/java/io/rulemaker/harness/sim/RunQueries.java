package io.rulemaker.harness.sim;

import static io.rulemaker.simulator.CibQueries.isFenceDevice;
import static io.rulemaker.simulator.CibQueries.section;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** CIB queries for the operators and checkers of simulation runs. */
public final class RunQueries {
  /** The prefix of the dummy cluster option that identifies each simulated change. */
  public static final String MARKER_PREFIX = "change-";

  private RunQueries() {}

  /** Returns the names of the dummy options that identify the simulated changes in a CIB. */
  public static Set<String> markers(Element cib) {
    Element options = section(cib, "crm_config");
    Set<String> markers =
        new TreeSet<>(NameValueBlocks.all(options, "cluster_property_set").keySet());
    markers.removeIf(name -> !name.startsWith(MARKER_PREFIX));
    return markers;
  }

  /** Returns whether a node is in the configuration. Executors are added when they first join. */
  public static boolean hasNode(Element cib, String name) {
    return section(cib, "nodes").children("node").stream()
        .anyMatch(node -> name.equals(node.get("uname")));
  }

  /** Returns the top-level primitives and groups, excluding fence devices. */
  public static List<String> movableResources(Element cib) {
    return section(cib, "resources").children().stream()
        .filter(top -> (top.is("primitive") || top.is("group")) && !isFenceDevice(top))
        .map(Element::id)
        .toList();
  }

  /** Returns the node states in a canonical text form. */
  public static String status(Element cib) {
    Element status = cib.child("status");
    List<String> lines = new ArrayList<>();
    if (status != null) {
      for (Element state : status.children("node_state")) {
        state.walk(
            element -> {
              if (!element.is("lrm") && !element.is("lrm_resources")) {
                lines.add(path(element) + CibWriter.write(element.copyWithoutChildren()));
              }
            });
      }
    }
    lines.sort(null);
    return String.join("", lines);
  }

  private static String path(Element element) {
    StringBuilder path = new StringBuilder();
    for (Element e = element.parent(); e != null && !e.is("status"); e = e.parent()) {
      path.insert(0, e.id() + "/");
    }
    return path.toString();
  }

  public static String text(Element cib) {
    Element configuration = cib.child("configuration");
    return configuration == null ? "" : CibWriter.write(configuration);
  }

  /** Returns whether a service acts as a leader with quorum. */
  static boolean claimsQuorum(SimulatedService service) {
    return service.workingCib().map(cib -> Booleans.isTrue(cib.get("have-quorum"))).orElse(false);
  }

  /**
   * Returns the command that an input carries, from a client or another node; null if it has none.
   */
  static Command commandIn(MemberInput input) {
    if (input instanceof MemberInput.MessageReceived received
        && received.message() instanceof MemberMessage.ForwardRequest forwarded) {
      return forwarded.command();
    }
    return input instanceof MemberInput.ClientRequest request ? request.command() : null;
  }

  /** Returns the instances on a node that can write to the storage. A fence device cannot. */
  static Set<String> servicesOn(ActualState actual, String node) {
    Set<String> running = actual.servicesOn(node);
    running.removeIf(name -> name.equals("fencing") || !actual.canWrite(node));
    return running;
  }

  /** Returns whether each member has one vote, so that the quorum depends on no single one. */
  static boolean hasEqualVotes(VirtualCluster cluster) {
    return cluster.quorum().votes().values().stream().allMatch(votes -> votes == 1);
  }

  /** Returns whether a leader's last decision saw one of the given values of {@code requires}. */
  static boolean requires(SimulatedService leader, OperationRequest request, String... values) {
    String id = InstanceIds.stripInstanceNumber(request.resource());
    return leader.lastInput() != null
        && leader.lastInput().cib().child("configuration").descendants("primitive").stream()
            .filter(each -> id.equals(each.id()))
            .map(each -> NameValueBlocks.get(each, "meta_attributes", "requires"))
            .anyMatch(Arrays.asList(values)::contains);
  }
}
