package io.rulemaker.admin;

import java.util.Optional;

/**
 * The two configuration changes of a restart, which cancel each other out. The history stores only
 * the description of a change, so this type both writes and recognizes it.
 */
public enum RestartStep {
  STOP("Requested stop of "),
  START("Requested start of ");

  private static final String SUFFIX = " (part of a restart)";

  private final String prefix;

  RestartStep(String prefix) {
    this.prefix = prefix;
  }

  /** Describes this step. Both steps of a restart must specify the same subject. */
  public String describe(String subject) {
    return prefix + subject + SUFFIX;
  }

  /** Returns the subject in a description of this step; empty for any other change. */
  Optional<String> subjectOf(String description) {
    return Optional.of(description)
        .filter(text -> text.startsWith(prefix))
        .map(text -> text.substring(prefix.length()))
        .filter(text -> text.endsWith(SUFFIX))
        .map(text -> text.substring(0, text.length() - SUFFIX.length()));
  }
}
