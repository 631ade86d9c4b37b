package io.rulemaker.analysis.explain;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Justification;
import io.rulemaker.rules.place.HealthScore;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.PromotionVeto;
import io.rulemaker.rules.place.ShutdownLock;
import io.rulemaker.rules.place.Stickiness;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the built-in or custom rules that produced scores, bans and vetoes. */
record FiredRules(Cluster cluster) {

  /**
   * Returns the rule that gave a resource a score on a node.
   *
   * @param source the origin of the score, as recorded during placement
   * @return the rule; empty if the placement algorithm itself produced the score
   */
  Optional<Justification> findScoreRule(Resource resource, Node node, String source) {
    return find(
        conclusion ->
            conclusion instanceof Stickiness stickiness
                    && concerns(stickiness.resource(), resource)
                    && stickiness.node().equals(node.name)
                    && matchesSource(source, stickiness.source())
                || conclusion instanceof NodeBan ban
                    && concerns(ban.resource(), resource)
                    && (ban.node().isEmpty() || ban.node().equals(node.name))
                    && matchesSource(source, ban.source())
                || conclusion instanceof LocationScore location
                    && concerns(location.resource(), resource)
                    && location.scores().containsKey(node.name)
                    && matchesSource(source, location.source())
                || conclusion instanceof HealthScore health
                    && health.node().equals(node.name)
                    && matchesSource(source, health.source())
                || conclusion instanceof ShutdownLock lock
                    && concerns(lock.resource(), resource)
                    && source.equals(ShutdownLock.SOURCE));
  }

  /** Returns the rule that forbids promoting a clone's instances. */
  Optional<Justification> findVetoRule(Resource clone) {
    return find(
        conclusion -> conclusion instanceof PromotionVeto veto && veto.resource().equals(clone.id));
  }

  /** Returns whether a source is the id of a constraint. */
  boolean isConstraint(String source) {
    Element constraints = cluster.document.configuration("constraints");
    return constraints != null
        && constraints.children().stream().anyMatch(constraint -> source.equals(constraint.id()));
  }

  private Optional<Justification> find(Predicate<Object> wanted) {
    return Stream.of(cluster.placeConclusions, cluster.userConclusions)
        .flatMap(conclusions -> find(conclusions, wanted).stream())
        .findFirst();
  }

  private Optional<Justification> find(Conclusions conclusions, Predicate<Object> wanted) {
    return Stream.of(
            Stickiness.class,
            NodeBan.class,
            LocationScore.class,
            HealthScore.class,
            ShutdownLock.class,
            PromotionVeto.class)
        .flatMap(type -> conclusions.of(type).stream())
        .filter(wanted)
        .findFirst()
        .flatMap(conclusion -> cluster.policies.justify(conclusions, conclusion));
  }

  /**
   * Returns whether two names denote the same score source. {@code source} was recorded during
   * placement, and {@code given} comes from a conclusion. For a custom rule, {@code source} also
   * has the rule name as a prefix.
   */
  private static boolean matchesSource(String source, String given) {
    return source.equals(given) || ScoreSources.isRule(source) && source.endsWith(given);
  }

  /** Returns whether an id names the resource or one of its ancestors. */
  static boolean concerns(String id, Resource resource) {
    return resource.id.equals(id) || ResourceNames.enclosing(resource).contains(id);
  }
}
