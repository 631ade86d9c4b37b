package io.rulemaker.tools.status;

/** The options that change how nodes and resources are displayed. */
public enum Show {
  /** Inactive resources. */
  INACTIVE,
  /** Pending operations instead of roles. */
  PENDING,
  /** Counts by agent instead of individual primitives. */
  BRIEF,
  /** Active resources below their nodes. */
  BY_NODE,
  /** Node ids and clone instances. */
  DETAIL,
  /** The recorded fields of failed actions instead of a sentence. */
  FAILURE_FIELDS,
  /** The resources that bundles and guest nodes create implicitly. */
  IMPLICIT,
  /** Descriptions of primitives instead of their nodes. */
  WITHOUT_NODE,
  /** The times and results of recorded operations. */
  TIMING
}
