package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.PlacementRecorder.Criterion;
import java.util.Map;

/** One step in the placement of a resource. Steps are recorded in the order they occur. */
public sealed interface Reason {

  /** A change of the resource's score on a node; -INFINITY is a ban. */
  sealed interface ScoreChange extends Reason {
    Node node();

    int score();

    /** Returns a constraint's id, a policy, or a name such as {@code stickiness}. */
    String source();
  }

  /**
   * A score was added to a node's score.
   *
   * @param set whether it overwrote the node's score instead
   */
  record Contribution(Node node, int score, String source, boolean set) implements ScoreChange {}

  /** The promotion score of an instance on a node changed. Its placement is not affected. */
  record PromotionContribution(Node node, int score, String source) implements Reason {}

  /**
   * A colocation changed the score of a node.
   *
   * @param fromDependent true if the change comes from the dependent's preferences, false if it
   *     comes from the primary's assignment
   */
  record Colocated(Node node, Colocation by, int before, int after, boolean fromDependent)
      implements ScoreChange {
    /** Returns the id of the other resource in the colocation. */
    String other() {
      return fromDependent ? by.dependent().id : by.primary().id;
    }

    @Override
    public String source() {
      return by.id();
    }

    @Override
    public int score() {
      return Math.abs(after) >= Score.INFINITY ? after : after - before;
    }

    /** Returns whether the colocation banned the resource from the node. */
    boolean vetoes() {
      return before > -Score.INFINITY && after <= -Score.INFINITY;
    }
  }

  /** A colocation changed the promotion priority of an instance. */
  record PromotionChanged(String other, String constraint, int score) implements Reason {}

  /**
   * The scheduler chose a node for the resource.
   *
   * @param node null if the resource is not assigned to any node
   * @param runnerUp the next best node; null if there is none
   * @param ties the criterion by which each node with the same score lost
   */
  record Choice(Node node, Node runnerUp, Criterion by, Map<Node, Criterion> ties)
      implements Reason {}

  /** The scheduler decided whether to promote an instance. */
  record Promotion(boolean promoted, int score, String why) implements Reason {}
}
