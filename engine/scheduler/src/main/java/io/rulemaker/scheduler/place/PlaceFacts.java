package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.place.LocationConstraint;
import io.rulemaker.rules.place.NodeShutsDown;
import io.rulemaker.rules.place.RecordedLock;
import io.rulemaker.rules.place.SingleService;
import io.rulemaker.rules.place.StopBlocked;
import io.rulemaker.rules.place.TicketConstraint;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Lock;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.status.FencingLimit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Builds the facts for the placement rules from the configuration and status. */
final class PlaceFacts {
  private final Cluster cluster;
  private final List<Object> facts = new ArrayList<>();
  private int positions;

  PlaceFacts(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the facts that only placement uses: constraints, node health and shutdown locks. */
  static List<Object> constraints(Cluster cluster) {
    PlaceFacts facts = new PlaceFacts(cluster);
    facts.addConstraints();
    Health.addFacts(cluster, facts);
    FencingLimit.of(cluster).withheld().forEach(facts::addBlockedStops);
    if (cluster.options().shutdownLock) {
      facts.addShutdownLocks();
    }
    return facts.facts;
  }

  /**
   * Returns the facts for the placement rules. Unless the operator has changed those rules, omits
   * the facts that the built-in rules do not use.
   */
  static List<Object> all(Cluster cluster) {
    List<Object> facts = constraints(cluster);
    if (cluster.policies.changes(Phase.PLACE)) {
      facts.addAll(UserFacts.withoutConstraints(cluster));
      return facts;
    }
    Set<String> withTicket = new HashSet<>();
    Set<String> lockable = new HashSet<>();
    for (Object fact : facts) {
      if (fact instanceof TicketConstraint constraint) {
        withTicket.add(constraint.resource());
      } else if (fact instanceof SingleService single) {
        lockable.add(single.resource());
      }
    }
    if (!withTicket.isEmpty()) {
      facts.addAll(UserFacts.tickets(cluster));
    }
    if (!lockable.isEmpty()) {
      cluster.nodes.forEach(node -> facts.add(UserFacts.node(node)));
    }
    ResourceFacts known = new ResourceFacts(cluster);
    for (Primitive primitive : cluster.primitives()) {
      List<FailCount> failures = known.failures(primitive);
      boolean sticky = primitive.config.stickiness() > 0 && primitive.seen.active();
      if (sticky || !failures.isEmpty()) {
        facts.add(ResourceFacts.configured(cluster, primitive));
        facts.addAll(failures);
      }
      if (sticky || withTicket.contains(primitive.id) || lockable.contains(primitive.id)) {
        facts.addAll(ResourceFacts.running(primitive));
      }
    }
    return facts;
  }

  /** Returns the selected location constraints, one per referenced resource. */
  static List<LocationConstraint> locations(Cluster cluster, Predicate<Element> selected) {
    PlaceFacts facts = new PlaceFacts(cluster);
    LocationConstraints reader =
        new LocationConstraints(cluster, new ConstraintIdResolver(cluster), facts);
    for (Element element : Constraints.elements(cluster)) {
      if (element.is("rsc_location") && selected.test(element)) {
        reader.read(element);
      }
    }
    return facts.facts.stream().map(LocationConstraint.class::cast).toList();
  }

  /**
   * Returns the next sequence number, which keeps the facts derived from constraints in CIB order.
   */
  int nextPosition() {
    return positions++;
  }

  void add(Object fact) {
    facts.add(fact);
  }

  private void addConstraints() {
    ConstraintIdResolver names = new ConstraintIdResolver(cluster);
    LocationConstraints locations = new LocationConstraints(cluster, names, this);
    ColocationConstraints colocations = new ColocationConstraints(cluster, names, this);
    TicketConstraints tickets = new TicketConstraints(cluster, names, this);
    for (Element element : Constraints.elements(cluster)) {
      switch (element.name()) {
        case "rsc_location" -> locations.read(element);
        case "rsc_colocation" -> colocations.read(element);
        case "rsc_ticket" -> tickets.read(element);
        default -> {} // Ordering constraints do not affect placement.
      }
    }
  }

  /**
   * Adds the facts for shutdown locks: the nodes that are shutting down, the resources active on
   * those nodes, and the locks that are already recorded.
   */
  private void addShutdownLocks() {
    for (Primitive primitive : cluster.primitives()) {
      Lock recorded = primitive.seen.lock();
      if (!isSingleService(primitive)
          || recorded == null && primitive.seen.activeOn.stream().noneMatch(Node::shuttingDown)) {
        continue;
      }
      facts.add(new SingleService(primitive.id));
      if (recorded != null) {
        facts.add(new RecordedLock(primitive.id, recorded.node().name, recorded.since()));
      }
    }
    for (Node node : cluster.nodes) {
      if (node.shuttingDown()) {
        facts.add(new NodeShutsDown(node.name, shutdownRequestTime(node)));
      }
    }
  }

  /** Orderings are not known yet, so any of them may make another stop wait for the failed one. */
  private void addBlockedStops(FencingLimit.Withheld failure) {
    boolean ordered = Constraints.elements(cluster).stream().anyMatch(each -> each.is("rsc_order"));
    Resource top = failure.resource().rootIncludingBundle();
    failure.node().active.stream()
        .filter(each -> ordered || each.rootIncludingBundle() == top)
        .forEach(each -> facts.add(new StopBlocked(each.id, failure.node().name)));
  }

  private static boolean isSingleService(Primitive primitive) {
    return primitive.enclosingClone() == null
        && primitive.enclosingBundle() == null
        && !primitive.config.fenceDevice()
        && !primitive.config.remoteConnection();
  }

  /** Returns the time in the {@code shutdown} attribute, or the current time if invalid (K-3). */
  private long shutdownRequestTime(Node node) {
    long since = Integers.parse(node.attribute("shutdown")).orElse(0);
    return since > 0 ? since : cluster.now;
  }
}
