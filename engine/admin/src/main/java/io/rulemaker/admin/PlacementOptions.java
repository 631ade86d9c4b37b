package io.rulemaker.admin;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.List;

/**
 * The changes to the placement of a resource that would have an effect.
 *
 * @param moveTargets the other nodes on which the resource would run after a move
 * @param clearable whether a move or a ban has left a constraint
 * @param demoted whether {@code target-role} prevents its promotion
 */
public record PlacementOptions(List<String> moveTargets, boolean clearable, boolean demoted) {
  /**
   * Limits the trial decisions, each of which costs the number of nodes times that of resources.
   */
  private static final int TRIAL_BUDGET = 200_000;

  static PlacementOptions of(Element cib, Explainer explainer, Resource resource) {
    Cluster cluster = explainer.decision().cluster();
    List<Node> nodes =
        cluster.nodes.stream().filter(node -> node.online() && !node.standby()).toList();
    List<String> targets =
        nodes.stream()
            .filter(node -> !explainer.on(resource, node).runs())
            .limit(1 + TRIAL_BUDGET / Math.max(1, nodes.size() * cluster.primitives().size()))
            .map(node -> node.name)
            .filter(node -> runsAfterMove(cib, cluster, resource.id, node))
            .toList();
    return new PlacementOptions(
        targets,
        isClearable(cib, resource.id),
        resource.top().config.requestedRole() == Role.UNPROMOTED);
  }

  /** Scores cannot answer this: a move lifts some bans, and takes colocated resources along. */
  private static boolean runsAfterMove(Element cib, Cluster cluster, String id, String node) {
    Element moved = cib.copy();
    moved.removeChildren(section -> section.is("configuration"));
    try {
      moved.insert(0, new ConfigurationEdit(cib).move(id, node).result());
    } catch (EditException e) {
      return false;
    }
    Explainer after = Explainer.of(moved, cluster.policies, cluster.now);
    return after.on(after.find(id), after.decision().cluster().nodes.named(node)).runs();
  }

  private static boolean isClearable(Element cib, String id) {
    try {
      return !new ConfigurationEdit(cib).clear(id, null, null).isEmpty();
    } catch (EditException e) {
      return false; // The resource exists only in the status.
    }
  }
}
