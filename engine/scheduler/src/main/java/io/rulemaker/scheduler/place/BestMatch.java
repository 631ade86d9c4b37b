package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The best score of a resource among the available nodes that share a node attribute value (PL-37).
 */
abstract class BestMatch {
  /** Returns the best score for the node, or -INFINITY if no node matches. */
  abstract int at(Node node);

  /**
   * Computes the best scores of the source resource.
   *
   * @param target the resource whose table receives the scores; node attribute values are resolved
   *     from its point of view
   */
  static BestMatch of(AssignmentRun run, Resource target, Resource source, Colocation by) {
    NodeTable table = tableOf(run, source, by);
    if (NodeAttributeResolver.usesHostAttributes(target)
        || NodeAttributeResolver.usesHostAttributes(source)) {
      return byValue(target, source, table, by.attribute());
    }
    NodeAttributeResolver.NodeEquivalenceClasses classes = run.values.classes(by.attribute());
    return classes.distinct ? byNode(table) : byClass(table, classes);
  }

  /**
   * Returns the score table to use. Group members after the first do not inherit the group's
   * location scores (PL-12), so these are added here if the member is itself the dependent of an
   * explicit colocation.
   */
  private static NodeTable tableOf(AssignmentRun run, Resource source, Colocation by) {
    NodeTable table = source.placement.allowed();
    if (by.explicit()
        && by.dependent() == source
        && source.parent instanceof Group group
        && group.members.get(0) != source) {
      NodeTable scratch = table.copy();
      for (LocationPreference location : run.locationsOf(group)) {
        LocationEffects.applyToTable(group.placement.nextRole(), scratch, location);
      }
      return scratch;
    }
    return table;
  }

  private static BestMatch byNode(NodeTable table) {
    return new BestMatch() {
      @Override
      int at(Node node) {
        return table.contains(node) && node.available() ? table.score(node) : -Score.INFINITY;
      }
    };
  }

  private static BestMatch byClass(
      NodeTable table, NodeAttributeResolver.NodeEquivalenceClasses classes) {
    int[] best = new int[classes.count];
    Arrays.fill(best, -Score.INFINITY);
    for (Node node : table.nodes()) {
      if (table.contains(node) && node.available()) {
        int at = classes.of(node);
        best[at] = Math.max(best[at], table.score(node));
      }
    }
    return new BestMatch() {
      @Override
      int at(Node node) {
        return best[classes.of(node)];
      }
    };
  }

  private static BestMatch byValue(
      Resource target, Resource source, NodeTable table, String attribute) {
    Map<String, Integer> best = new HashMap<>();
    for (Node node : table.nodes()) {
      if (table.contains(node) && node.available()) {
        best.merge(
            key(NodeAttributeResolver.of(source, node, attribute)), table.score(node), Math::max);
      }
    }
    return new BestMatch() {
      @Override
      int at(Node node) {
        return best.getOrDefault(
            key(NodeAttributeResolver.of(target, node, attribute)), -Score.INFINITY);
      }
    };
  }

  /** Returns the lookup key for a value. Missing values match each other but no actual string. */
  private static String key(String value) {
    return value == null ? "\0" : value.toLowerCase(Locale.ROOT);
  }
}
