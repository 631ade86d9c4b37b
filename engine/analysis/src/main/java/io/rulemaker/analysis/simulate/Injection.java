package io.rulemaker.analysis.simulate;

/** The kinds of what-if changes, in the order in which they are applied (SO-35 to SO-37). */
public enum Injection {
  /** Applied only if another change is also requested (SO-37). */
  QUORUM("Setting quorum: %s"),
  WATCHDOG("Setting watchdog: %s"),
  NODE_UP("Bringing node %s online"),
  NODE_DOWN("Taking node %s offline"),
  NODE_FAIL("Failing node %s"),
  TICKET_GRANT("Granting ticket %s"),
  TICKET_REVOKE("Revoking ticket %s"),
  TICKET_STANDBY("Making ticket %s standby"),
  TICKET_ACTIVATE("Activating ticket %s"),
  /** An operation result in the form {@code RSC_TASK_INTERVALMS@NODE=RC}. */
  OPERATION("Injecting %s into the configuration");

  final String format;

  Injection(String format) {
    this.format = format;
  }
}
