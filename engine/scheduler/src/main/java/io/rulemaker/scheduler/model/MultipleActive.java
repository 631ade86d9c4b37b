package io.rulemaker.scheduler.model;

/** How to recover a resource found active on several nodes ({@code multiple-active}, CF-38). */
public enum MultipleActive {
  STOP_START,
  STOP_ONLY,
  BLOCK,
  STOP_UNEXPECTED
}
