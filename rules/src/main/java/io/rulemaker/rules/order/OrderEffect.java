package io.rulemaker.rules.order;

/** What an {@link ActionOrder} implies besides running its first action before its second. */
public enum OrderEffect {
  /** Nothing: the ordering applies only if both actions are scheduled. */
  SEQUENCE,
  /** If the first action cannot run, neither can the second. */
  BLOCK,
  /** Scheduling the first action also schedules the second. */
  TRIGGER,
  /** Scheduling the second action also schedules the first, which is a stop or demote. */
  REQUIRE,
  /** The resource of the first action can be live-migrated only if that of the second is too. */
  LIMIT_MIGRATION,
  /** Like {@link #BLOCK}, but a resource that is already running keeps running. */
  BLOCK_CHANGE,
  /** The two actions never run at the same time. */
  SERIALIZE
}
