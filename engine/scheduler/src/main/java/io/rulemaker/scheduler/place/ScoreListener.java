package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.Map;

/** Receives the scores computed during assignment. */
public interface ScoreListener {
  /** A no-op listener. The scheduler skips reporting score tables when this listener is used. */
  ScoreListener NONE = new ScoreListener() {};

  /**
   * Reports a resource's allocation score on a node, printed as {@code PHASE: RSC allocation score
   * on NODE: SCORE}.
   */
  default void allocation(String phase, Resource resource, Node node, int score) {}

  /**
   * Reports an instance's promotion score, printed as {@code RSC promotion score on NODE: SCORE}.
   * The node is null if the instance is unassigned.
   */
  default void promotion(Resource instance, Node node, int score) {}

  /**
   * Reports a node's capacity before or after assignment, printed as {@code Original|Remaining:
   * NODE capacity: …}.
   */
  default void capacity(String when, Node node, Map<String, Integer> values) {}

  /**
   * Reports the capacity that a resource uses on its node, printed as {@code pcmk__assign_resource:
   * RSC utilization on NODE: …}.
   */
  default void utilization(Resource resource, Node node) {}
}
