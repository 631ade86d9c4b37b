package io.rulemaker.scheduler.model;

/**
 * A ticket and its state (T-1).
 *
 * @param granted whether the ticket is granted to this cluster
 * @param standby whether the resources that depend on it must stop gracefully
 */
public record Ticket(String id, boolean granted, boolean standby) {
  /** Creates a ticket with no recorded state. */
  public Ticket(String id) {
    this(id, /* granted= */ false, /* standby= */ false);
  }
}
