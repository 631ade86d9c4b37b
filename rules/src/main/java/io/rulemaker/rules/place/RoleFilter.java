package io.rulemaker.rules.place;

import io.rulemaker.rules.fact.ResourceRole;

/** The configured role to which a constraint applies. */
public enum RoleFilter {
  /** Applies in every role. */
  ANY,
  STOPPED,
  STARTED,
  UNPROMOTED,
  PROMOTED,
  /** The configured value is not a valid role. */
  INVALID;

  /** Returns the filter to use for a ticket constraint, where STARTED means any role. */
  public RoleFilter unlessStarted() {
    return this == STARTED ? ANY : this;
  }

  /**
   * Returns the role that an active resource must have, or null if the filter does not name an
   * active role.
   */
  public ResourceRole active() {
    return switch (this) {
      case STARTED -> ResourceRole.STARTED;
      case UNPROMOTED -> ResourceRole.UNPROMOTED;
      case PROMOTED -> ResourceRole.PROMOTED;
      default -> null;
    };
  }
}
