package io.rulemaker.analysis.report;

/** The sections of the status. */
public enum Section {
  STACK,
  DC,
  TIMES,
  COUNTS,
  OPTIONS,
  MAINT_MODE,
  NODES,
  RESOURCES,
  ATTRIBUTES,
  FAILCOUNTS,
  OPERATIONS,
  FAILURES,
  FENCING_FAILED,
  FENCING_PENDING,
  FENCING_SUCCEEDED,
  TICKETS,
  BANS
}
