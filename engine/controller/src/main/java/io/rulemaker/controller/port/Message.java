package io.rulemaker.controller.port;

/**
 * A message on the bus: an event for the controller, an effect for a node to execute, or a
 * notification. Messages are immutable records.
 */
public interface Message {}
