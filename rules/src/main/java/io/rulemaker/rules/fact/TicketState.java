package io.rulemaker.rules.fact;

/**
 * The state of a ticket.
 *
 * @param ticket the ticket id
 * @param granted whether this site holds the ticket
 * @param standby whether the ticket is in standby
 */
public record TicketState(String ticket, boolean granted, boolean standby) {}
