package io.rulemaker.controller;

import java.util.stream.Stream;

/**
 * A reason for a decision.
 *
 * @param text the description for operators
 */
record Trigger(Kind kind, String text) {
  static final Trigger FOLLOW_UP =
      new Trigger(Kind.FOLLOW_UP, "policies depend on the completed actions");
  static final Trigger CYCLE =
      new Trigger(Kind.CYCLE, "actions were left unexecuted because of a dependency cycle");

  static final Trigger FENCING_RETRY = urgent("a failed fencing is retried");
  static final Trigger FENCING_ABANDONED =
      new Trigger(Kind.AFTER_FENCINGS, "a running fencing failed");

  enum Kind {
    /** A failure, a loss of quorum or an operator's change. The decision is made at once. */
    URGENT,
    /** An event that typically occurs in bursts. The decision lets short actions finish first. */
    ROUTINE,
    /** The decision waits for all fencings, or two that keep failing would restart each other. */
    AFTER_FENCINGS,
    FOLLOW_UP,
    CYCLE
  }

  static Trigger urgent(String text) {
    return new Trigger(Kind.URGENT, text);
  }

  static Trigger routine(String text) {
    return new Trigger(Kind.ROUTINE, text);
  }

  /** Restores a trigger from a checkpoint, which stores only its text. */
  static Trigger recorded(String text) {
    return Stream.of(FOLLOW_UP, CYCLE)
        .filter(each -> each.text.equals(text))
        .findFirst()
        .orElse(routine(text));
  }
}
