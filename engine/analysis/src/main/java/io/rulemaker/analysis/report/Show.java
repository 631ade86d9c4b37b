package io.rulemaker.analysis.report;

import java.util.Set;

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
  /** List an unmanaged clone as active on an offline node, instead of stopped. */
  OFFLINE_INSTANCES,
  /** Give each failed action the same XML attributes, and omit unknown times from the text. */
  UNIFORM_FAILURES,
  /** Show fail counts that have no history, and the exit code of each failed operation. */
  ALL_FAILURES,
  /** Show the description of every resource. */
  DESCRIPTIONS,
  /** Add the XML attributes that Pacemaker 3 has introduced. */
  CURRENT_ATTRIBUTES,
  /** Show the descriptions of primitives and bundles in parentheses. */
  DESCRIPTIONS_IN_PARENTHESES,
  /** Flag a resource in maintenance as such, instead of as unmanaged. */
  MAINTENANCE_FLAG,
  /** Take the disabled flag of a group or clone from its own target role, and show it first. */
  OWN_DISABLED_FLAG,
  /** Name exit codes and execution states as Pacemaker 3 does, instead of 2.1. */
  CURRENT_RESULT_NAMES,
  /** Omit the banner for {@code stop-all-resources}. */
  WITHOUT_STOP_BANNER,
  /** Omit implicitly created resources from the top level. */
  WITHOUT_INTERNAL;

  /** The options of the native commands, which follow Pacemaker 3 instead of 2.1. */
  public static final Set<Show> NATIVE =
      Set.of(
          INACTIVE,
          FAILURE_FIELDS,
          OFFLINE_INSTANCES,
          UNIFORM_FAILURES,
          ALL_FAILURES,
          DESCRIPTIONS_IN_PARENTHESES,
          MAINTENANCE_FLAG,
          OWN_DISABLED_FLAG,
          CURRENT_RESULT_NAMES,
          WITHOUT_STOP_BANNER,
          WITHOUT_INTERNAL);
}
