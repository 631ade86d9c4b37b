package io.rulemaker.scenarios.explore;

import java.util.Locale;

/** A kind of event that the search injects. */
public enum Fault {
  /** One or more nodes lose power. */
  POWER_LOSS,
  /** A node shuts down gracefully, or several nodes reboot one after the other. */
  REBOOT,
  /** Nodes are isolated from the others, or the link between two nodes fails. */
  PARTITION,
  /** A node is put in standby. */
  STANDBY,
  /** A running service dies, or its monitor reports an error. */
  SERVICE_FAILURE,
  /** A start, stop, promote or demote operation fails or hangs once. */
  OPERATION_FAILURE,
  /** A node attribute that a policy reads changes, disappears, or stops being a number. */
  ATTRIBUTE,
  /** A node loses the link or the ping targets that a connectivity agent monitors. */
  CONNECTIVITY,

  /** Time passes. */
  WAIT;

  /** Returns the name used on the command line, such as {@code power-loss}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
