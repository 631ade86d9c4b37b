package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.PacemakerRelease;

/** A message of {@code crm_verify}. The levels are in the order in which {@code -V} adds them. */
record Finding(Level level, String text) {
  enum Level {
    ERROR,
    WARNING,
    /** A warning that does not change the exit code. */
    REMARK,
    /** A problem that only Rulemaker reports, and that does not change the exit code. */
    ADVICE;

    /** Returns the level of a warning that no longer changes the exit code in Pacemaker 3. */
    static Level warningInVersion2() {
      return PacemakerRelease.isVersion3() ? REMARK : WARNING;
    }
  }

  /** Returns a finding in the form of Pacemaker's log, which names the source of each message. */
  static Finding logged(Level level, String source, String message) {
    return new Finding(
        level,
        "(%s) \t%s: %s".formatted(source, level == Level.ERROR ? "error" : "warning", message));
  }

  /** Returns how many times {@code -V} must be given for the finding to be printed. */
  int verbosity() {
    return switch (level) {
      case ERROR -> 1;
      case WARNING, REMARK -> 2;
      case ADVICE -> 3;
    };
  }
}
