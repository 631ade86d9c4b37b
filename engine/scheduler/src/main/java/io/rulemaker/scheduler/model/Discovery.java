package io.rulemaker.scheduler.model;

/** Whether a resource is probed on a node. Later constants take precedence (AC-40). */
public enum Discovery {
  ALWAYS,
  NEVER,
  EXCLUSIVE
}
