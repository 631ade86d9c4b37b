package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.place.PromotionScoreCounts;
import io.rulemaker.rules.place.PromotionShape;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Subjects;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** The promotion scores of the instances of one promotable clone (CL-28, CL-29). */
final class PromotionScores {
  private static final String ATTRIBUTE = "master-";

  private final AssignmentRun run;
  private final Cluster cluster;
  private final Clone clone;
  private final Set<Node> activeOn = new HashSet<>();
  private final Map<String, Set<Node>> knownByPart = new HashMap<>();

  PromotionScores(AssignmentRun run, Clone clone) {
    this.run = run;
    this.cluster = run.cluster;
    this.clone = clone;
    for (Primitive primitive : clone.primitives()) {
      activeOn.addAll(primitive.seen.activeOn);
      knownByPart
          .computeIfAbsent(part(primitive), key -> new HashSet<>())
          .addAll(primitive.seen.knownOn);
    }
  }

  private static String part(Primitive primitive) {
    return InstanceIds.stripInstanceNumber(primitive.id);
  }

  /**
   * Adds each instance's promotion scores to its node scores and raises its priority, so that the
   * best promotion candidates are assigned first (CL-29). For a cloned group, the members' scores
   * are not changed.
   */
  void addToInstances() {
    for (Resource instance : clone.instances) {
      NodeTable table = instance.placement.allowed();
      for (Node node : table) {
        if (node.available()) {
          int score = of(instance, node).orElse(0);
          if (score > 0) {
            table.add(node, score);
            run.recorder.contributed(instance, node, score, "promotion score");
          }
          instance.placement.setPriority(Math.max(instance.placement.priority(), score));
        }
      }
    }
  }

  /**
   * Returns the promotion score of an instance on a node. For a group instance, this is the sum
   * over its members.
   *
   * @return empty if no score is set or the score does not apply
   */
  OptionalInt of(Resource instance, Node node) {
    if (instance instanceof Primitive primitive) {
      return ofPrimitive(primitive, node);
    }
    boolean any = false;
    int sum = 0;
    for (Primitive member : instance.primitives()) {
      OptionalInt score = ofPrimitive(member, node);
      any |= score.isPresent();
      sum += score.orElse(0);
    }
    return any ? OptionalInt.of(sum) : OptionalInt.empty();
  }

  /** Returns whether an instance has a promotion score on a node, even one that does not apply. */
  boolean isSet(Resource instance, Node node) {
    return instance.primitives().stream().anyMatch(member -> attribute(member, node) != null);
  }

  private OptionalInt ofPrimitive(Primitive instance, Node node) {
    String text = attribute(instance, node);
    if (text == null || !counts(instance, node)) {
      return OptionalInt.empty();
    }
    return OptionalInt.of(cluster.options().score(text).orElse(0));
  }

  /**
   * Returns the promotion score attribute set by the agent. It is looked up by history id and then,
   * for an anonymous instance, by the id without the instance number.
   */
  private String attribute(Primitive instance, Node node) {
    Node where = attributesOf(instance, node);
    if (where == null) {
      return null;
    }
    String text = where.attribute(ATTRIBUTE + instance.historyId());
    if (text == null && !instance.isUnique()) {
      text = where.attribute(ATTRIBUTE + InstanceIds.stripInstanceNumber(instance.id));
    }
    return text;
  }

  /**
   * Returns the node that holds the promotion score. For a guest node, this is its host if {@code
   * container-attribute-target} is {@code host}.
   */
  private Node attributesOf(Primitive instance, Node node) {
    if (!node.isGuest() || !NodeAttributeResolver.hasHostTarget(instance)) {
      return node;
    }
    Resource container = node.connection().launcher();
    return container.placement.decided() ? container.placement.assigned() : container.currentNode();
  }

  private boolean counts(Primitive instance, Node node) {
    PromotionShape shape =
        new PromotionShape(
            instance.isUnique(),
            instance.seen.activeOn.contains(node),
            instance.seen.knownOn(node),
            instance.seen.active() || !instance.seen.knownOn.isEmpty(),
            activeOn.contains(node),
            knownByPart.get(part(instance)).contains(node),
            instance.placement.allowed().scoreOrBanned(node) >= 0);
    return !Subjects.about(cluster, instance, node)
        .ask(Phase.PLACE, shape, PromotionScoreCounts.class)
        .isEmpty();
  }
}
