package io.rulemaker.controller.port;

/** A message on the bus. Messages are immutable records. */
public interface Message {}
