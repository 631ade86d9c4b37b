package io.rulemaker.scheduler.model;

import java.util.Map;

/**
 * Receives placement reasons as they arise: what contributed to a resource's score on a node, which
 * colocations were ignored, and which criterion decided. Tentative assignments of clone instances
 * are also reported, between {@link #trial} and {@link #tentativePlacementEnded}.
 */
public interface PlacementRecorder {
  /**
   * A no-op recorder. The scheduler skips computing placement reasons when this recorder is used.
   */
  PlacementRecorder NONE = new PlacementRecorder() {};

  /** The criterion that ranked the chosen node above the runner-up (PL-39, PL-40). */
  enum Criterion {
    /** The chosen node was the only candidate. */
    ONLY_NODE,
    /** The chosen node has a higher score than the runner-up, or the runner-up is unavailable. */
    SCORE,
    /** The chosen node has more spare capacity than the runner-up. */
    SPARE_CAPACITY,
    /** The chosen node has fewer assigned resources than the runner-up. */
    FEWER_RESOURCES,
    /** The resource already runs on the chosen node. */
    CURRENT_NODE,
    /** The chosen node's name sorts before the runner-up's. */
    NAME,
    /** The node was the preferred node, and no other node ranks higher. */
    PREFERRED,
    /** The resource is unmanaged and stays on its current node. */
    UNMANAGED,
    /** No node is available with a score of at least 0. */
    NONE_USABLE,
    /** The resource is unmanaged and inactive, or all resources are being stopped. */
    NOT_WANTED
  }

  /**
   * Called when a score is added to a resource's score on a node.
   *
   * @param score the added score; -INFINITY is a veto
   * @param source a constraint's id, or a name such as {@code stickiness} or {@code __fail_limit__}
   */
  default void contributed(Resource resource, Node node, int score, String source) {}

  /** Called when a resource's score on a node is overwritten, for example by an instance limit. */
  default void replaced(Resource resource, Node node, int score, String source) {}

  /**
   * Called when a colocation changes the score of a node.
   *
   * @param fromDependent true if the change comes from the preferences of the dependent and of its
   *     own dependents (PL-35); false if it comes from the primary's location (PL-33)
   */
  default void colocated(
      Resource resource, Colocation by, Node node, int before, int after, boolean fromDependent) {}

  /** Called when rules make an action of {@code then} depend on an action of {@code first}. */
  default void ordered(Resource first, Resource then, ImpliedOrder order) {}

  /** Called when a colocation is ignored because it would have left no usable node. */
  default void colocationSkipped(Resource resource, Colocation by) {}

  /** Called when a colocation changes the promotion priority of an instance (CL-31, CL-32). */
  default void promotionChanged(Resource instance, Colocation by, int score) {}

  /**
   * Called when node selection for a primitive is finished.
   *
   * @param node the chosen node; null if there is none
   * @param runnerUp the next best node; null if there is none
   * @param by the deciding criterion
   */
  default void chosen(Resource resource, Node node, Node runnerUp, Criterion by) {}

  /** Called after {@link #chosen} with the criterion by which each node of equal score lost. */
  default void tied(Resource resource, Map<Node, Criterion> losers) {}

  /**
   * Called before changes to an instance that may be undone, such as a tentative assignment to its
   * current node (CL-19).
   */
  default void trial(Resource instance) {}

  /** Called when the changes announced by {@link #trial} are kept or undone. */
  default void tentativePlacementEnded(Resource instance, boolean retained) {}

  /**
   * Called after a clone's instances are assigned. Until {@link #promotionEnded}, scores that are
   * added to the clone or its instances affect only which instances are promoted.
   */
  default void promotionBegins(Resource clone) {}

  /** Called when the roles of a clone's instances are chosen. */
  default void promotionEnded(Resource clone) {}

  /** Called when an instance is chosen or rejected for promotion (CL-35). */
  default void promotion(Resource instance, boolean promoted, int score, String why) {}
}
