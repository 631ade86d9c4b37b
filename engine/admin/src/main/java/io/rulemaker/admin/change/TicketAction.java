package io.rulemaker.admin.change;

/** A change to the state of a ticket. */
public enum TicketAction {
  GRANT,
  REVOKE,
  STANDBY,
  ACTIVATE;

  /** Returns the action that reverts this one. */
  public TicketAction inverse() {
    return switch (this) {
      case GRANT -> REVOKE;
      case REVOKE -> GRANT;
      case STANDBY -> ACTIVATE;
      case ACTIVATE -> STANDBY;
    };
  }
}
