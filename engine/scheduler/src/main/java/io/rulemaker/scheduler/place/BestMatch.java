package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.NodeAttributeResolver.NodeEquivalenceClasses;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Finds a resource's best score among the nodes that share an attribute value (PL-37). */
final class BestMatch {
  private BestMatch() {}

  /**
   * Returns a function that maps a node to the best score of {@code source} among the available
   * nodes with the same colocation attribute value, or to -INFINITY if there is no such node.
   *
   * @param target the resource that receives the scores; determines whether a guest node's own
   *     attributes or its host's are used
   */
  static ToIntFunction<Node> of(
      AssignmentRun run, Resource target, Resource source, Colocation by) {
    NodeTable table = tableOf(run, source, by);
    if (NodeAttributeResolver.usesHostAttributes(target)
        || NodeAttributeResolver.usesHostAttributes(source)) {
      return byValue(target, source, table, by.attribute());
    }
    NodeEquivalenceClasses classes = run.attributes.classes(by.attribute());
    return classes.distinct ? byNode(table) : byClass(table, classes);
  }

  /**
   * Returns the score table of {@code source}. If {@code source} is a group member other than the
   * first, and is the dependent of an explicit colocation, returns a copy with the group's location
   * scores added. This is needed because only the first member inherits those scores (PL-12).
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

  private static ToIntFunction<Node> byNode(NodeTable table) {
    return node -> node.available() ? table.scoreOrBanned(node) : -Score.INFINITY;
  }

  private static ToIntFunction<Node> byClass(NodeTable table, NodeEquivalenceClasses classes) {
    int[] best = new int[classes.count];
    Arrays.fill(best, -Score.INFINITY);
    for (Node node : table) {
      if (node.available()) {
        int at = classes.of(node);
        best[at] = Math.max(best[at], table.score(node));
      }
    }
    return node -> best[classes.of(node)];
  }

  private static ToIntFunction<Node> byValue(
      Resource target, Resource source, NodeTable table, String attribute) {
    Map<String, Integer> best = new HashMap<>();
    for (Node node : table) {
      if (node.available()) {
        best.merge(
            key(NodeAttributeResolver.of(source, node, attribute)), table.score(node), Math::max);
      }
    }
    return node ->
        best.getOrDefault(key(NodeAttributeResolver.of(target, node, attribute)), -Score.INFINITY);
  }

  /**
   * Returns the lookup key for an attribute value. Unset values match each other, but never match a
   * set value.
   */
  private static String key(String value) {
    return value == null ? "\0" : value.toLowerCase(Locale.ROOT);
  }
}
