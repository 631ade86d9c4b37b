package io.rulemaker.analysis.report;

/** The options that change how nodes and resources are displayed. */
public enum Show {
  /** Show inactive resources. */
  INACTIVE,
  /** Show pending operations instead of roles. */
  PENDING,
  /** Show counts by agent instead of individual primitives. */
  BRIEF,
  /** Group active resources by node. */
  BY_NODE,
  /** Show node IDs and clone instances. */
  DETAIL,
  /** Show the recorded fields of failed actions instead of a sentence. */
  FAILURE_FIELDS,
  /** Show the resources that bundles and guest nodes create implicitly. */
  IMPLICIT,
  /** Show the descriptions of primitives instead of their nodes. */
  WITHOUT_NODE,
  /** Show the times and results of recorded operations. */
  TIMING,
  /** Use the wording of the native commands, which is that of Pacemaker 3 instead of 2.1. */
  NATIVE
}
