package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.LastPromotion;
import io.rulemaker.rules.fact.LastStart;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Aggregates the facts about primitives into facts about their groups, clones and bundles, and
 * about cloned resources such as {@code db} for {@code db:0}. The results are marked {@code
 * implied}.
 */
public final class CollectiveFacts {
  private record Place(String resource, String node) {}

  private final Function<String, List<String>> enclosing;
  private final UnaryOperator<String> host;
  private final Map<Place, Running> running = new LinkedHashMap<>();
  private final Map<Place, FailCount> failures = new LinkedHashMap<>();
  private final Map<String, LastStart> starts = new LinkedHashMap<>();
  private final Map<String, LastPromotion> promotions = new LinkedHashMap<>();

  private CollectiveFacts(Function<String, List<String>> enclosing, UnaryOperator<String> host) {
    this.enclosing = enclosing;
    this.host = host;
  }

  /** Returns the aggregated facts of a top-level resource, given the facts about its primitives. */
  static List<Object> of(Cluster cluster, Resource top, List<?> ofPrimitives) {
    return of(name -> enclosing(cluster, name), node -> host(cluster, top, node), ofPrimitives);
  }

  /**
   * Returns the aggregated facts, given facts about primitives. Of several {@link LastPromotion}
   * facts, the last one in the list counts.
   *
   * @param enclosing returns the names that include a primitive, innermost first
   * @param host maps the node of a primitive to the node of the resources that include it
   */
  public static List<Object> of(
      Function<String, List<String>> enclosing, UnaryOperator<String> host, List<?> ofPrimitives) {
    CollectiveFacts summary = new CollectiveFacts(enclosing, host);
    for (Object fact : ofPrimitives) {
      if (fact instanceof Running part) {
        summary.add(part);
      } else if (fact instanceof FailCount part && !part.implied()) {
        summary.add(part);
      } else if (fact instanceof LastStart part) {
        summary.add(part);
      } else if (fact instanceof LastPromotion part) {
        summary.add(part);
      }
    }
    List<Object> facts = new ArrayList<>(summary.running.values());
    facts.addAll(summary.failures.values());
    facts.addAll(summary.starts.values());
    facts.addAll(summary.promotions.values());
    return facts;
  }

  private void add(Running part) {
    String node = host.apply(part.node());
    for (String name : part.partOf()) {
      running.merge(
          new Place(name, node),
          new Running(
              name,
              node,
              part.role(),
              part.failed(),
              part.lost(),
              part.planned(),
              outer(part, name),
              true),
          (a, b) ->
              new Running(
                  name,
                  node,
                  Collections.max(List.of(a.role(), b.role())),
                  a.failed() || b.failed(),
                  a.lost() && b.lost(),
                  a.planned() || b.planned(),
                  a.partOf(),
                  true));
    }
  }

  private static List<String> outer(Running part, String name) {
    return part.partOf().subList(part.partOf().indexOf(name) + 1, part.partOf().size());
  }

  private void add(FailCount part) {
    String node = host.apply(part.node());
    for (String name : enclosing.apply(part.resource())) {
      failures.merge(
          new Place(name, node),
          new FailCount(name, node, part.count(), part.ignored(), true),
          (a, b) ->
              new FailCount(
                  name, node, Score.add(a.count(), b.count()), a.ignored() && b.ignored(), true));
    }
  }

  private void add(LastStart part) {
    for (String name : enclosing.apply(part.resource())) {
      starts.merge(
          name,
          new LastStart(name, host.apply(part.node()), part.seconds(), true),
          BinaryOperator.minBy(
              Comparator.comparingLong(LastStart::seconds).thenComparing(LastStart::node)));
    }
  }

  private void add(LastPromotion part) {
    for (String name : enclosing.apply(part.resource())) {
      promotions.put(name, new LastPromotion(name, host.apply(part.node()), true));
    }
  }

  /** Returns the names that include a primitive, or the instances of a cloned primitive. */
  private static List<String> enclosing(Cluster cluster, String primitive) {
    List<String> names = ResourceNames.enclosing(ResourceNames.resolve(cluster, primitive).get(0));
    return names.subList(names.indexOf(primitive) + 1, names.size());
  }

  /** Returns the host of a bundle node's container. Any other node is returned unchanged. */
  private static String host(Cluster cluster, Resource top, String node) {
    Bundle.Replica replica =
        top instanceof Bundle bundle ? bundle.replicaOn(cluster.nodes.named(node)) : null;
    if (replica == null) {
      return node;
    }
    Resource container = replica.container();
    Node host =
        container.placement.decided() ? container.placement.assigned() : container.currentNode();
    return host == null ? node : host.name;
  }
}
