package io.rulemaker.analysis.survive;

import com.google.common.graph.Traverser;
import io.rulemaker.analysis.verify.Relation;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.AgentEntries;
import io.rulemaker.cib.edit.MoveTarget;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.controller.Event;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.status.FailCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the commands that might let a resource run. None of them changes fencing, quorum, tickets,
 * the number of instances, or an attribute that an agent maintains.
 */
final class CandidateSteps {
  private final Cluster cluster;
  private final List<Node> nodes;

  /**
   * The top-level resources on which the target resource may depend, starting with its own
   * top-level resource.
   */
  private final Set<Resource> related = new LinkedHashSet<>();

  /**
   * Creates the candidates for a resource.
   *
   * @param nodes the nodes on which the resource may run
   */
  CandidateSteps(Cluster cluster, Resource resource, List<Node> nodes) {
    this.cluster = cluster;
    this.nodes = nodes;
    List<Resource> tops =
        Stream.concat(
                Stream.of(resource), nodes.stream().map(Node::connection).filter(Objects::nonNull))
            .map(Resource::rootIncludingBundle)
            .toList();
    Traverser.forGraph(this::prerequisites).breadthFirst(tops).forEach(related::add);
  }

  private List<Resource> prerequisites(Resource top) {
    return top.subtree().stream()
        .flatMap(part -> Relation.of(cluster, part).stream())
        .filter(relation -> relation.kind() != Relation.Kind.BEFORE)
        .map(relation -> cluster.resource(relation.resource()).rootIncludingBundle())
        .toList();
  }

  /** Returns the steps that remove location constraints, the most intrusive first. */
  List<Step> constraintSteps() {
    List<Step> deletions = new ArrayList<>();
    Map<String, Step> others = new LinkedHashMap<>();
    Element configuration = cluster.cib.getOrCreateChild("configuration");
    for (Element location : configuration.childrenOf("constraints", "rsc_location")) {
      String id = location.get("id", "");
      Resource resource = cluster.resource(location.get("rsc", ""));
      if (resource == null
          || !related.contains(resource.rootIncludingBundle())
          || id.startsWith(AgentEntries.DRBD_FENCE_PREFIX)) {
        continue;
      }
      List<Step> steps = new ArrayList<>();
      if (id.startsWith("cli-ban-") || id.startsWith("cli-prefer-")) {
        steps.add(Step.clear(resource.id));
      } else if (isStaticBan(location)) {
        deletions.add(new Step("configure delete " + id, edit -> edit.delete(id)));
      } else if (nodes.size() == 1) {
        location.descendants("expression").forEach(each -> addAttributeStep(each, steps));
      }
      steps.forEach(step -> others.putIfAbsent(step.command(), step));
    }
    deletions.addAll(others.values());
    return deletions;
  }

  /**
   * A rule based on an attribute or on the time is a deliberate safeguard, so never suggest
   * deleting it.
   */
  private boolean isStaticBan(Element location) {
    return location.get("score", "").startsWith("-")
        && nodes.stream().anyMatch(node -> node.name.equals(location.get("node")));
  }

  /** Adds a step that copies the value of a permanent attribute from another node to this node. */
  private void addAttributeStep(Element expression, List<Step> steps) {
    String name = expression.get("attribute", "");
    Node node = nodes.get(0);
    boolean isTransient =
        cluster.cib.getOrCreateChild("status").descendants("nvpair").stream()
            .anyMatch(pair -> name.equals(pair.get("name")));
    Element section = cluster.cib.getOrCreateChild("configuration").getOrCreateChild("nodes");
    section.descendants("nvpair").stream()
        .filter(pair -> !isTransient && name.equals(pair.get("name")) && isLabel(name))
        .map(pair -> pair.get("value", ""))
        .filter(value -> value.matches("[\\w.:-]+") && !value.equals(node.attribute(name)))
        .min(Comparator.comparing(value -> !value.equals(expression.get("value"))))
        .map(
            value ->
                new Step(
                    "node attribute %s %s=%s".formatted(node.name, name, value),
                    edit -> edit.nodeAttribute(node.name, name, value)))
        .ifPresent(steps::add);
  }

  /** Agents that keep their state in permanent attributes name them after a resource or role. */
  private boolean isLabel(String attribute) {
    return attribute.matches("[A-Za-z][\\w.-]*")
        && !attribute.matches("(?i)(master-|hana_|lpa_).*|.*(status|state)")
        && cluster.primitives().stream()
            .noneMatch(each -> attribute.startsWith(each.config.definition().id() + "-"));
  }

  /** Returns the steps that move the resource, or a resource that it depends on, to the node. */
  List<Step> moves() {
    List<Step> steps = new ArrayList<>();
    for (Resource top : nodes.size() == 1 ? related : Set.<Resource>of()) {
      Node node = nodes.get(0);
      boolean promoted = top.config.promotable();
      MoveTarget target = new MoveTarget(node.name, promoted ? "Promoted" : "Started", null);
      if (!isOn(top, node.name)) {
        steps.add(
            new Step(
                "resource move " + top.id + " " + node.name + (promoted ? " --promoted" : ""),
                edit -> edit.move(top.id, target),
                null,
                state -> isOn(state.resource(top.id), node.name)));
      }
    }
    return steps;
  }

  /** Returns whether a resource, or its promoted role if it has one, is active on a node. */
  private static boolean isOn(Resource top, String node) {
    return top.primitives().stream()
        .filter(part -> !top.config.promotable() || part.role() == Role.PROMOTED)
        .flatMap(part -> part.seen.activeOn.stream())
        .anyMatch(active -> active.name.equals(node));
  }

  /** Returns the steps that clear failures, and that undo an operator's standby or stop. */
  List<Step> stateSteps() {
    List<Step> steps = new ArrayList<>();
    nodes.forEach(node -> addNodeSteps(node, steps));
    related.forEach(top -> addResourceSteps(top, steps));
    for (String property : List.of("maintenance-mode", "stop-all-resources")) {
      if (Booleans.isTrue(cluster.options().texts.get(property))) {
        steps.add(Step.property(property, "false"));
      }
    }
    return steps;
  }

  private void addNodeSteps(Node node, List<Step> steps) {
    String name = node.name;
    if (node.standbyOnFail()) {
      steps.add(
          new Step(
              "resource cleanup --node " + name, null, new Event.HistoryCleared(null, name, true)));
    }
    steps.addAll(Step.returnToService(node));
  }

  private void addResourceSteps(Resource top, List<Step> steps) {
    String id = top.id;
    addCleanupSteps(top, steps);
    if (top.subtree().stream().anyMatch(CandidateSteps::isHeldBack)) {
      steps.add(
          new Step("resource start " + id, edit -> edit.request(id, "target-role", "Started")));
    }
    if (top.subtree().stream().anyMatch(part -> Booleans.isFalse(part.config.meta("is-managed")))) {
      steps.add(new Step("resource manage " + id, edit -> edit.request(id, "is-managed", "true")));
    }
    if (Booleans.isTrue(top.config.meta("maintenance"))) {
      steps.add(Step.meta(id, "maintenance", "false"));
    }
  }

  private static boolean isHeldBack(Resource resource) {
    Role requested = resource.config.requestedRole();
    return requested == Role.STOPPED || requested == Role.UNPROMOTED;
  }

  /**
   * A simulated probe never finds a resource running, so a cleanup can be tested only on the nodes
   * where the resource has not recovered.
   */
  private void addCleanupSteps(Resource top, List<Step> steps) {
    List<Node> failed =
        cluster.nodes.stream().filter(node -> anyFailed(top, node, part -> true)).toList();
    List<Node> unrecovered =
        failed.stream()
            .filter(
                node ->
                    !anyFailed(
                        top, node, part -> !part.hasFailed() && part.seen.activeOn.contains(node)))
            .toList();
    if (unrecovered.size() < failed.size()) {
      unrecovered.stream()
          .filter(nodes::contains)
          .forEach(node -> steps.add(cleanup(top, node.name)));
    } else if (!failed.isEmpty()) {
      steps.add(cleanup(top, null));
    }
  }

  private static boolean anyFailed(Resource top, Node node, Predicate<Primitive> condition) {
    return top.primitives().stream()
        .filter(
            part ->
                FailCounts.recorded(part, node).count() > 0
                    || (part.hasFailed() && part.seen.activeOn.contains(node)))
        .anyMatch(condition);
  }

  private static Step cleanup(Resource top, String node) {
    String command = "resource cleanup " + top.id + (node == null ? "" : " " + node);
    return new Step(command, null, new Event.HistoryCleared(top.id, node, true));
  }
}
