package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;

/** Receives the scores computed during assignment. */
public interface ScoreListener {
  /** A no-op listener. No score lines are computed for it. */
  ScoreListener NONE = new ScoreListener() {};

  /** Reports {@code PHASE: RSC allocation score on NODE: SCORE}. */
  default void allocation(String phase, Resource resource, Node node, int score) {}

  /** Reports {@code RSC promotion score on NODE: SCORE}; the node is null if it has none. */
  default void promotion(Resource instance, Node node, int score) {}

  /** Reports {@code Original|Remaining: NODE capacity: …}. */
  default void capacity(String when, Node node) {}

  /** Reports {@code pcmk__assign_resource: RSC utilization on NODE: …}. */
  default void utilization(Resource resource, Node node) {}
}
