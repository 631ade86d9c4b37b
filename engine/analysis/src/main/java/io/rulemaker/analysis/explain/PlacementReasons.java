package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.ImpliedOrder;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records placement reasons. Reasons recorded during a tentative assignment are discarded if the
 * assignment is rolled back.
 */
public final class PlacementReasons implements PlacementRecorder {
  private final Map<Resource, List<Reason>> journal = new HashMap<>();

  /** For each part of an instance on trial, the number of reasons that it had before. */
  private final Map<Resource, Integer> sizesBeforeTrial = new HashMap<>();

  /**
   * The node scores of each promotable clone and its descendants, saved before the promotion step
   * modifies them.
   */
  private final Map<Resource, Map<Node, Integer>> scoresBeforePromotion = new HashMap<>();

  /** For the same resources, the number of reasons that they had before the promotion step. */
  private final Map<Resource, Integer> sizesBeforePromotion = new HashMap<>();

  /** The position of each reason among those of all resources. */
  private final Map<Reason, Integer> positions = new IdentityHashMap<>();

  private final Set<Resource> beingPromoted = new HashSet<>();

  /** The orderings that rules concluded, under each of their two resources. */
  private final Map<Resource, Set<Dependency>> dependencies = new HashMap<>();

  /** An ordering between actions of two resources, or of one. */
  record Dependency(Resource first, Resource then, ImpliedOrder order) {}

  Set<Dependency> dependencies(Resource resource) {
    return dependencies.getOrDefault(resource, Set.of());
  }

  @Override
  public void ordered(Resource first, Resource then, ImpliedOrder order) {
    Dependency dependency = new Dependency(first, then, order);
    dependencies.computeIfAbsent(first, key -> new HashSet<>()).add(dependency);
    dependencies.computeIfAbsent(then, key -> new HashSet<>()).add(dependency);
  }

  /** Returns the score that a resource had on a node when it was assigned. */
  int score(Resource resource, Node node) {
    Map<Node, Integer> scores = scoresBeforePromotion.get(resource);
    return scores == null
        ? resource.placement.allowed().scoreOrBanned(node)
        : scores.getOrDefault(node, -Score.INFINITY);
  }

  /** Returns the reasons for a resource, oldest first. */
  List<Reason> of(Resource resource) {
    return Collections.unmodifiableList(journal.getOrDefault(resource, List.of()));
  }

  /** Returns the reasons of one type for a resource, oldest first. */
  <T extends Reason> List<T> of(Resource resource, Class<T> type) {
    return of(resource).stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Returns the last reason of one type for a resource, or null if there is none. */
  <T extends Reason> T last(Resource resource, Class<T> type) {
    List<T> all = of(resource, type);
    return all.isEmpty() ? null : all.get(all.size() - 1);
  }

  /** Returns the changes of a resource's score on a node, oldest first. */
  List<Reason.ScoreChange> scores(Resource resource, Node node) {
    return of(resource, Reason.ScoreChange.class).stream()
        .filter(each -> each.node() == node)
        .toList();
  }

  /** Returns the changes that make up {@link #score}, which excludes the promotion step. */
  List<Reason.ScoreChange> placementScores(Resource resource, Node node) {
    return of(resource).stream()
        .limit(sizesBeforePromotion.getOrDefault(resource, Integer.MAX_VALUE))
        .filter(reason -> reason instanceof Reason.ScoreChange change && change.node() == node)
        .map(Reason.ScoreChange.class::cast)
        .toList();
  }

  @Override
  public void contributed(Resource resource, Node node, int score, String source) {
    add(
        resource,
        beingPromoted.contains(resource)
            ? new Reason.PromotionContribution(node, score, source)
            : new Reason.Contribution(node, score, source, /* set= */ false));
  }

  @Override
  public void promotionBegins(Resource clone) {
    for (Resource part : clone.subtree()) {
      NodeTable table = part.placement.allowed();
      Map<Node, Integer> scores = new HashMap<>();
      table.forEach(node -> scores.put(node, table.score(node)));
      scoresBeforePromotion.put(part, scores);
      sizesBeforePromotion.put(part, of(part).size());
      beingPromoted.add(part);
    }
  }

  @Override
  public void promotionEnded(Resource clone) {
    beingPromoted.clear();
  }

  @Override
  public void replaced(Resource resource, Node node, int score, String source) {
    add(resource, new Reason.Contribution(node, score, source, /* set= */ true));
  }

  @Override
  public void colocated(
      Resource resource, Colocation by, Node node, int before, int after, boolean fromDependent) {
    add(resource, new Reason.Colocated(node, by, before, after, fromDependent));
  }

  @Override
  public void promotionChanged(Resource instance, Colocation by, int score) {
    add(instance, new Reason.PromotionChanged(by.primary().id, by.id(), score));
  }

  @Override
  public void chosen(Resource resource, Node node, Node runnerUp, Criterion by) {
    add(resource, new Reason.Choice(node, runnerUp, by, new HashMap<>()));
  }

  @Override
  public void tied(Resource resource, Map<Node, Criterion> losers) {
    last(resource, Reason.Choice.class).ties().putAll(losers);
  }

  @Override
  public void promotion(Resource instance, boolean promoted, int score, String why) {
    add(instance, new Reason.Promotion(promoted, score, why));
  }

  @Override
  public void trial(Resource instance) {
    instance.subtree().forEach(part -> sizesBeforeTrial.put(part, of(part).size()));
  }

  @Override
  public void tentativePlacementEnded(Resource instance, boolean retained) {
    for (Resource part : instance.subtree()) {
      List<Reason> reasons = journal.get(part);
      if (!retained && reasons != null) {
        reasons.subList(sizesBeforeTrial.get(part), reasons.size()).clear();
      }
    }
  }

  boolean precedes(Reason first, Reason second) {
    return positions.get(first) < positions.get(second);
  }

  private void add(Resource resource, Reason reason) {
    positions.put(reason, positions.size());
    journal.computeIfAbsent(resource, key -> new ArrayList<>()).add(reason);
  }
}
