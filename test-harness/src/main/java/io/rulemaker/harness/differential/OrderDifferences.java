package io.rulemaker.harness.differential;

import static io.rulemaker.harness.differential.ClusterShape.withoutInstance;
import static io.rulemaker.harness.differential.KnownDifference.causedBy;
import static io.rulemaker.harness.differential.KnownDifference.causedByColocation;
import static io.rulemaker.harness.differential.KnownDifference.inLines;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/** Known differences from {@code crm_simulate} in ordering, probes and fencing. */
final class OrderDifferences {
  static final List<KnownDifference> ALL =
      List.of(
          inLines(
              "group member active before its predecessor: no edge from its stop (corpus:"
                  + " group-fail)",
              "edge \\+ (?:rsc_op|pseudo_event):(.+)_(?:stop|monitor)_0(?:@\\S+)?"
                  + " -> (?:rsc_op|pseudo_event):(.+)_start_0@\\S+",
              (cluster, line, all) ->
                  cluster.precedes(withoutInstance(line.group(2)), withoutInstance(line.group(1)))),
          inLines(
              "ordered instances wait for the previous one only (corpus: clone-order-16instances,"
                  + " unfence-definition)",
              "edge \\+ \\w+:(.+)_(?:start|running|stop|stopped|monitor|promote|demote)_0(?:@\\S+)?"
                  + " -> \\w+:(.+)_(?:start|stop|promote|demote)_0(?:@\\S+)?",
              (cluster, line, all) ->
                  withoutInstance(line.group(1)).equals(withoutInstance(line.group(2)))
                      && cluster.isOrderedInstance(withoutInstance(line.group(1)))),
          inLines(
              "an interleaved instance waits for a container, not for the resource"
                  + " inside it (BR-18, OG-30)",
              "edge ([+-]) rsc_op:(\\S+)_start_0@\\S+ -> rsc_op:(\\S+)_start_0@\\S+",
              OrderDifferences::isOrderAfterContainer),
          inLines(
              "set with require-all=false waits for a collective's start (OG-25, no corpus case)",
              "edge [+-] pseudo_event:(.+)_(?:start|running|promote|promoted)_0"
                  + " -> pseudo_event:one-or-more:\\S+",
              (cluster, line, all) -> cluster.isCollective(line.group(1))),
          inLines(
              "serialized fencing actions are chained in a different order (corpus:"
                  + " concurrent-fencing)",
              "edge [+-] crm_event:stonith-\\S+ -> crm_event:stonith-\\S+",
              (cluster, line, all) -> cluster.hasProperty("concurrent-fencing", "false")),
          inLines(
              "a joining node is not unfenced (F-28, no corpus case)",
              "(?:action|edge) \\+ .*crm_event:stonith-(\\S+)-on@\\S+",
              (cluster, line, all) -> cluster.isJoining(line.group(1))),
          inLines(
              "opt-in cluster: devices unfence nodes that they may not run on (F-28)",
              "(?:action|edge) - .*crm_event:stonith-\\S+-on@\\S+.*",
              (cluster, line, all) -> cluster.hasProperty("symmetric-cluster", "false")),
          causedBy(
              "an unrunnable probe on a joining node does not block instances on other"
                  + " nodes (OG-20; corpus: leftover-pending-monitor)",
              "node_state",
              (cluster, state) -> cluster.isJoining(state.get("uname", "")) && cluster.hasClones()),
          causedBy(
              "an ordering is lost if it follows a Serialize ordering of the same"
                  + " resources (OG-3, OG-6, no corpus case)",
              "rsc_order",
              (cluster, order) ->
                  "Serialize".equals(order.get("kind")) && overlapsLaterOrder(order)),
          causedByColocation(
              "a resource colocated with a group starts although the group cannot"
                  + " (OG-19; corpus: primitive-with-unrunnable-group)",
              (cluster, colocation) ->
                  colocation.score() >= Score.INFINITY && colocation.anyPrimary(cluster::isGroup)));

  private OrderDifferences() {}

  /**
   * Returns whether a line orders a clone instance after a bundle. {@code crm_simulate} waits for
   * the container, whereas Rulemaker waits for the resource inside the container.
   */
  private static boolean isOrderAfterContainer(
      ClusterShape cluster, MatchResult line, List<String> all) {
    boolean ours = line.group(1).equals("+");
    String first = line.group(2);
    return cluster.isInClone(withoutInstance(line.group(3)))
        && (ours ? cluster.isInBundle(withoutInstance(first)) : cluster.isContainer(first));
  }

  /**
   * Returns whether an ordering constraint shares at least two resources with a later ordering
   * constraint.
   */
  private static boolean overlapsLaterOrder(Element order) {
    Set<String> own = resources(order);
    List<Element> orders = order.parent().children("rsc_order");
    return orders.subList(orders.indexOf(order) + 1, orders.size()).stream()
        .anyMatch(later -> resources(later).stream().filter(own::contains).count() > 1);
  }

  private static Set<String> resources(Element order) {
    Set<String> ids = new HashSet<>();
    order.descendants("resource_ref").forEach(reference -> ids.add(reference.id()));
    Stream.of("first", "then").filter(order::has).forEach(side -> ids.add(order.get(side)));
    return ids;
  }
}
