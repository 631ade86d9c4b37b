package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.place.ColocationPreference;
import io.rulemaker.rules.place.LeaveAlone;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.ProbeMode;
import io.rulemaker.rules.place.PromotionVeto;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Discovery;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.FenceRequests;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Applies rule conclusions to the working set. Conclusions refer to resources and nodes by name; an
 * unknown name is reported as an error.
 */
final class ConclusionApplier {
  private final Cluster cluster;

  ConclusionApplier(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns the resource that a conclusion refers to. Records an error and returns null if it does
   * not exist.
   */
  Resource resource(String source, String id) {
    Resource resource = cluster.resource(id);
    if (resource == null) {
      reportUnknown(source, "resource", id);
    }
    return resource;
  }

  /**
   * Returns the node that a conclusion refers to. Records an error and returns null if it does not
   * exist.
   */
  Node node(String source, String name) {
    Node node = cluster.nodes.named(name);
    if (node == null) {
      reportUnknown(source, "node", name);
    }
    return node;
  }

  private void reportUnknown(String source, String what, String name) {
    cluster.error(
        null,
        // Omit the rule's reason from the source.
        (source.startsWith("rule \"")
                ? source.replaceFirst("(?<=\\)): .*", "")
                : "policy [" + source + "]")
            + " refers to "
            + what
            + " ["
            + name
            + "], which does not exist; the conclusion is ignored",
        "correct the policy so that it refers to an existing " + what);
  }

  /**
   * Returns the source of a conclusion. For a user-defined rule, this is the rule name and file
   * followed by the given text.
   */
  String source(Object conclusion, String given) {
    Derivation derivation = cluster.userConclusions.derivationOf(conclusion);
    if (derivation == null) {
      derivation = cluster.changedRules.get(conclusion);
    }
    return derivation == null ? given : derivation + (given.isBlank() ? "" : ": " + given);
  }

  /** Adds a location preference (PL-7, PL-8). */
  void addLocation(LocationScore location) {
    String source = source(location, location.source());
    Resource resource = resource(source, location.resource());
    if (resource == null) {
      return;
    }
    Map<Node, Integer> scores = scores(source, location);
    if (cluster.userConclusions.derivationOf(location) != null
        && location.role() != RoleFilter.PROMOTED) {
      scores = withoutBundleNodes(scores);
    }
    if (!scores.isEmpty() || location.probes() == ProbeMode.EXCLUSIVE) {
      add(
          new LocationPreference(
              source,
              resource,
              scores,
              toRole(location.role()),
              Discovery.valueOf(location.probes().name())));
    }
  }

  /**
   * Removes bundle nodes from the scores. Rules often score all nodes, but only a bundle's own
   * resources may run on its nodes.
   */
  private static Map<Node, Integer> withoutBundleNodes(Map<Node, Integer> scores) {
    Map<Node, Integer> outside = new LinkedHashMap<>(scores);
    outside.keySet().removeIf(Node::isBundleNode);
    return outside;
  }

  private Map<Node, Integer> scores(String source, LocationScore location) {
    if (location.scores().size() == 1) {
      Map.Entry<String, Integer> only = location.scores().entrySet().iterator().next();
      Node node = node(source, only.getKey());
      return node == null ? Map.of() : Collections.singletonMap(node, Score.clamp(only.getValue()));
    }
    Map<Node, Integer> scores = new LinkedHashMap<>();
    location
        .scores()
        .forEach(
            (name, score) -> {
              Node node = node(source, name);
              if (node != null) {
                scores.put(node, Score.clamp(score));
              }
            });
    return scores;
  }

  void add(LocationPreference location) {
    cluster.prefer(location);
    Resource resource = location.resource();
    if (location.discovery() == Discovery.EXCLUSIVE) {
      resource.placement.enableExclusiveDiscovery();
    }
    if (location.role() == Role.PROMOTED) {
      // Matched against the nodes of promotable instances, which for a bundle belong to its inner
      // clone (BR-14).
      boolean inside = resource instanceof Bundle bundle && bundle.inner() != null;
      (inside ? ((Bundle) resource).inner() : resource).placement.locations.add(location);
    }
  }

  /** Adds a colocation (PL §5). */
  void addColocation(ColocationPreference preference) {
    String source = source(preference, preference.source());
    Resource dependent = resource(source, preference.dependent());
    Resource primary = resource(source, preference.primary());
    if (dependent == null || primary == null || preference.score() == 0) {
      return;
    }
    if (dependent == primary) {
      cluster.error(
          null,
          "["
              + source
              + "] colocates ["
              + dependent.id
              + "] with itself; the colocation is ignored",
          "specify two different resources");
      return;
    }
    ColocationLists.store(
        cluster,
        new Colocation(
            source,
            dependent,
            primary,
            Score.clamp(preference.score()),
            preference.attribute(),
            toRole(preference.dependentRole()),
            toRole(preference.primaryRole()),
            preference.influence(),
            true,
            cluster.colocations.size()));
  }

  /** Requests the fencing required by the loss of a ticket (T-4). */
  void fence(FencingDemand demand) {
    Node node = node(demand.reason(), demand.node());
    if (node != null) {
      FenceRequests.request(cluster, node, demand.reason(), false);
    }
  }

  /** Makes a resource unmanaged and blocked (T-4). */
  void leaveAlone(LeaveAlone demand) {
    Resource resource = resource(source(demand, demand.source()), demand.resource());
    if (resource != null) {
      for (Primitive primitive : resource.primitives()) {
        primitive.placement.leaveAlone();
        primitive.placement.block();
      }
    }
  }

  /** Records a promotion veto, which takes effect during role selection (T-6). */
  void vetoPromotion(PromotionVeto veto) {
    String source = source(veto, veto.source());
    Resource resource = resource(source, veto.resource());
    if (resource != null) {
      resource.placement.vetoPromotion(source);
    }
  }

  private static Role toRole(RoleFilter filter) {
    return switch (filter) {
      case STOPPED -> Role.STOPPED;
      case STARTED -> Role.STARTED;
      case UNPROMOTED -> Role.UNPROMOTED;
      case PROMOTED -> Role.PROMOTED;
      default -> Role.UNKNOWN;
    };
  }
}
