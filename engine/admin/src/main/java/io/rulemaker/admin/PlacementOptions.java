package io.rulemaker.admin;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.explain.ResourceExplanation;
import io.rulemaker.analysis.explain.ResourceExplanation.NodeExplanation;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.MoveTarget;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The changes to the placement of a resource that would have an effect.
 *
 * @param moveTargets the other nodes on which the resource would run after a move
 * @param switchoverTargets the other nodes to which a move would take its promoted role
 * @param clearable whether a move or a ban has left a constraint
 * @param demoted whether {@code target-role} prevents its promotion
 */
public record PlacementOptions(
    List<String> moveTargets, List<String> switchoverTargets, boolean clearable, boolean demoted) {
  /**
   * Limits the trial decisions, each of which costs the number of nodes times that of resources.
   */
  private static final int TRIAL_BUDGET = 200_000;

  static PlacementOptions of(
      Element cib,
      Explainer explainer,
      Resource resource,
      ResourceExplanation placement,
      boolean withoutTrials) {
    Cluster cluster = explainer.decision().cluster();
    List<Node> nodes =
        cluster.nodes.stream().filter(node -> node.online() && !node.standby()).toList();
    int cost = Math.max(1, nodes.size() * cluster.primitives().size());
    int trials = withoutTrials ? 0 : 1 + TRIAL_BUDGET / cost;
    List<String> targets =
        nodes.stream()
            .filter(node -> !explainer.on(resource, node).runs())
            .limit(trials)
            .map(node -> node.name)
            .filter(node -> runsAfterMove(cib, cluster, resource.id, node))
            .toList();
    List<String> switchovers =
        promotionScores(placement)
            .filter(node -> !node.chosen())
            .limit(trials)
            .map(NodeExplanation::node)
            .filter(node -> isPromotedAfterMove(cib, cluster, resource.id, node))
            .toList();
    return new PlacementOptions(
        targets,
        switchovers,
        isClearable(cib, resource.id),
        resource.top().config.requestedRole() == Role.UNPROMOTED);
  }

  private static Stream<NodeExplanation> promotionScores(ResourceExplanation placement) {
    return Stream.ofNullable(placement.promoted()).flatMap(role -> role.nodes().stream());
  }

  private static boolean runsAfterMove(Element cib, Cluster cluster, String id, String node) {
    return afterMove(cib, cluster, id, MoveTarget.on(node))
        .filter(it -> it.on(it.find(id), it.decision().cluster().nodes.named(node)).runs())
        .isPresent();
  }

  private static boolean isPromotedAfterMove(Element cib, Cluster cluster, String id, String node) {
    return afterMove(cib, cluster, id, new MoveTarget(node, "Promoted", null)).stream()
        .flatMap(after -> promotionScores(after.resource(after.find(id))))
        .anyMatch(each -> each.chosen() && each.node().equals(node));
  }

  /** Scores cannot predict this: a move lifts some bans, and takes colocated resources along. */
  private static Optional<Explainer> afterMove(
      Element cib, Cluster cluster, String id, MoveTarget target) {
    Element moved = cib.copy();
    moved.removeChildren(section -> section.is("configuration"));
    try {
      moved.insert(0, new ConfigurationEdit(cib).move(id, target).result());
    } catch (EditException e) {
      return Optional.empty();
    }
    return Optional.of(Explainer.of(moved, cluster.policies, cluster.now));
  }

  private static boolean isClearable(Element cib, String id) {
    try {
      return !new ConfigurationEdit(cib).clear(id, null, null).isEmpty();
    } catch (EditException e) {
      return false; // The resource exists only in the status.
    }
  }
}
