package io.rulemaker.scheduler.model;

/** The prerequisite that the cluster must satisfy before an action may run (AC-6). */
public enum ActionPrerequisite {
  NOTHING,
  QUORUM,
  FENCING
}
