package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.StableMergeSort;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Chooses which assigned instances of a promotable clone are promoted (CL-30 to CL-35). */
final class RoleSelection {
  private static final int MAX_PREFERENCE = 100 * Score.INFINITY;

  private final AssignmentRun run;
  private final Cluster cluster;
  private final Clone clone;
  private final PromotionScores promotion;
  private final Map<Resource, Integer> finalScores = new HashMap<>();
  private int promoted;

  RoleSelection(AssignmentRun run, Clone clone, PromotionScores promotion) {
    this.run = run;
    this.cluster = run.cluster;
    this.clone = clone;
    this.promotion = promotion;
  }

  void choose() {
    run.recorder.promotionBegins(clone);
    clone.instances.forEach(this::setPriority);
    addPriorities();
    mergeDependents();
    if (clone.placement.promotionVeto() != null) {
      NodeScores.ban(cluster, clone, null, clone.placement.promotionVeto());
    }
    for (Resource instance : clone.instances) {
      finalScores.put(instance, finalScore(instance));
    }
    addPreferences();
    InstanceOrder order = new InstanceOrder(run, clone);
    StableMergeSort.sort(clone.instances, (a, b) -> compare(a, b, order));
    clone.placement.allowed().resetCounts();
    clone.instances.forEach(this::chooseRole);
    run.recorder.promotionEnded(clone);
  }

  /** Computes the promotion priority from the score, locations and colocations (CL-30, CL-31). */
  private void setPriority(Resource instance) {
    if (Instances.currentRole(instance) == Role.STARTED) {
      instance.subtree().forEach(part -> part.placement.countAsUnpromoted());
    }
    Node node = Instances.onlyAssigned(instance);
    if (node == null) {
      return;
    }
    switch (Instances.nextRole(instance)) {
      case UNKNOWN, STARTED -> instance.placement.setPriority(agentScore(instance, node));
      case UNPROMOTED, STOPPED -> instance.placement.setPriority(-Score.INFINITY);
      default -> {
        // An unmanaged, promoted instance keeps its priority.
      }
    }
    addLocations(instance, instance, node);
    addLocations(instance, clone, node);
    applyColocations(instance);
    if (instance.placement.promotionVeto() != null) {
      instance.placement.setPriority(-Score.INFINITY);
      run.recorder.contributed(instance, node, -Score.INFINITY, instance.placement.promotionVeto());
    }
  }

  private int agentScore(Resource instance, Node node) {
    OptionalInt score = promotion.of(instance, node);
    if (score.isEmpty()) {
      String source =
          promotion.isSet(instance, node) ? "ignored promotion score" : "no promotion score";
      run.recorder.contributed(instance, node, -1, source);
    } else if (score.getAsInt() < 0) {
      run.recorder.contributed(instance, node, score.getAsInt(), "promotion score");
    }
    return score.orElse(-1);
  }

  private void addLocations(Resource instance, Resource owner, Node node) {
    for (LocationPreference location : owner.placement.locations) {
      Integer score = location.scores().get(node);
      if (score != null) {
        instance.placement.setPriority(Score.add(instance.placement.priority(), score));
        run.recorder.contributed(instance, node, score, location.id());
      }
    }
  }

  private void applyColocations(Resource instance) {
    Primitive representative =
        instance instanceof Group group ? group.members.get(0) : (Primitive) instance;
    for (Colocation by : ColocationLists.dependentColocations(representative)) {
      run.effects.apply(representative, by.primary(), by);
    }
  }

  /**
   * Adds each instance's priority, unless negative, to the clone's score on that instance's node
   * (CL-33 step 1).
   */
  private void addPriorities() {
    NodeTable table = clone.placement.allowed();
    for (Resource instance : clone.instances) {
      Node node = Instances.onlyAssigned(instance);
      int priority = priority(instance);
      if (priority >= 0 && node != null && table.contains(node)) {
        table.add(node, priority);
      }
    }
  }

  private static int priority(Resource instance) {
    return Instances.nextRole(instance) == Role.PROMOTED
        ? Score.INFINITY
        : instance.placement.priority();
  }

  /** Merges the preferences of the resources colocated with the promoted role (CL-33 step 2). */
  private void mergeDependents() {
    for (Colocation by : ColocationLists.primaryColocations(clone)) {
      if (by.primaryRole() == Role.PROMOTED) {
        PreferenceMerge.addDependent(run, clone, by, true);
      }
    }
  }

  /** Returns the instance's final promotion score (CL-33 step 4). */
  private int finalScore(Resource instance) {
    if (!instance.isManaged() && Instances.nextRole(instance) == Role.PROMOTED) {
      return Score.INFINITY;
    }
    Node node = Instances.onlyAssigned(instance);
    if (node == null) {
      return -Score.INFINITY;
    }
    int priority = priority(instance);
    return priority < 0 ? priority : clone.placement.allowed().scoreOrBanned(node);
  }

  /**
   * Adds the promotion preferences to the scores of the eligible instances, with a common offset
   * that keeps them eligible. A sum may exceed INFINITY, so that it does not hide the agent's
   * ranking. A mandatory score stays above all sums.
   */
  private void addPreferences() {
    Map<Resource, Integer> preferences = new LinkedHashMap<>();
    for (Resource instance : clone.instances) {
      int score = finalScores.get(instance);
      if (score >= Score.INFINITY) {
        finalScores.put(instance, Integer.MAX_VALUE);
      } else if (score >= 0) {
        preferences.put(instance, preference(instance, Instances.onlyAssigned(instance)));
      }
    }
    int offset = -Math.min(0, preferences.values().stream().min(Integer::compare).orElse(0));
    preferences.forEach(
        (instance, preference) -> {
          finalScores.merge(instance, preference + offset, Integer::sum);
          if (offset > 0) {
            run.recorder.contributed(
                instance, Instances.onlyAssigned(instance), offset, NegativePreferences.SOURCE);
          }
        });
  }

  /** An instance of a bundle is also matched by the host of its container. */
  private int preference(Resource instance, Node node) {
    Node host = node.isBundleNode() ? node.connection().launcher().placement.assigned() : node;
    long sum = 0;
    for (Resource owner : List.of(clone, instance)) {
      for (LocationPreference each : owner.placement.promotionPreferences) {
        for (Map.Entry<Node, Integer> score : each.scores().entrySet()) {
          if (score.getKey() == node || score.getKey() == host) {
            sum += score.getValue();
            run.recorder.contributed(instance, node, score.getValue(), each.id());
          }
        }
      }
    }
    return (int) Math.max(-MAX_PREFERENCE, Math.min(MAX_PREFERENCE, sum));
  }

  private int compare(Resource a, Resource b, InstanceOrder order) {
    int byScore = Integer.compare(finalScores.get(b), finalScores.get(a));
    if (byScore != 0) {
      return byScore;
    }
    int byRole = Instances.currentRole(b).compareTo(Instances.currentRole(a));
    return byRole != 0 ? byRole : order.compare(a, b);
  }

  /** Promotes the instance if it is eligible, and otherwise leaves it unpromoted (CL-35). */
  private void chooseRole(Resource instance) {
    int score = Math.min(finalScores.get(instance), Score.INFINITY);
    Node node = Instances.onlyAssigned(instance);
    run.scores.promotion(instance, node, score);
    String veto = findVeto(instance, node, score);
    run.recorder.promotion(instance, veto == null, score, veto);
    if (veto == null) {
      clone.placement.allowed().addCount(node, 1);
      promoted++;
      promote(instance);
    } else {
      leaveUnpromoted(instance);
    }
  }

  /** Returns the reason why an instance cannot be promoted, or null if it can. */
  private String findVeto(Resource instance, Node node, int score) {
    if (score < 0) {
      return "score below 0";
    }
    if (promoted >= clone.settings.promotedMax() && clone.isManaged()) {
      return "promoted-max reached";
    }
    if (instance instanceof Group group) {
      for (Primitive member : group.members) {
        String veto = findPromotionBlocker(member, Instances.onlyAssigned(member));
        if (veto != null) {
          return veto;
        }
      }
    }
    String veto = findPromotionBlocker(instance, node);
    if (veto != null) {
      return veto;
    }
    boolean frozen =
        !cluster.quorate
            && cluster.noQuorumPolicy() == Options.QuorumPolicy.FREEZE
            && Instances.currentRole(instance).below(Role.PROMOTED);
    return frozen ? "quorum freeze" : null;
  }

  private String findPromotionBlocker(Resource part, Node node) {
    if (node == null) {
      return "not on one node";
    }
    if (!part.isManaged()) {
      if (Instances.currentRole(part) != Role.PROMOTED) {
        return "unmanaged";
      }
    } else if (part.placement.priority() < 0) {
      return "priority below 0";
    } else if (!isAvailable(node)) {
      return "node not available";
    } else if (clone.placement.allowed().count(node) >= clone.settings.promotedNodeMax()) {
      return "promoted-node-max reached";
    }
    return clone.placement.allowed().contains(node) ? null : "node not allowed";
  }

  /**
   * Returns whether a node is available. A guest node also requires its container to be assigned.
   */
  private static boolean isAvailable(Node node) {
    return node.available()
        && (!node.isGuest() || node.connection().launcher().placement.assigned() != null);
  }

  private static void promote(Resource resource) {
    if (resource.placement.nextRole() == Role.UNKNOWN) {
      resource.placement.setNextRole(Role.PROMOTED);
    }
    resource.children().forEach(RoleSelection::promote);
  }

  private static void leaveUnpromoted(Resource resource) {
    resource.children().forEach(RoleSelection::leaveUnpromoted);
    resource.placement.setNextRole(
        Instances.firstAssigned(resource).placement.assigned() == null
            ? Role.STOPPED
            : Role.UNPROMOTED);
  }
}
