package io.rulemaker.node.tools;

import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.connection.LiveConnection;
import org.jspecify.annotations.NullMarked;

/**
 * Interprets a line that is typed into the console as the {@code rulemaker} program would. That
 * program supplies the parser, so the service does not depend on it.
 */
@NullMarked
@FunctionalInterface
public interface CommandParser {
  /** What a line amounts to. */
  sealed interface Outcome {}

  /** The standard output and standard error of a query, of help, or of an invalid line. */
  record Printed(String output, int exitCode) implements Outcome {}

  /** A change, which has not been applied. */
  record Requested(Change change, ChangeOptions options) implements Outcome {}

  /**
   * Parses a line, and runs it if it is a query. Never changes the cluster or opens a named file.
   *
   * @param member the local member, restricted by the caller's ACLs
   */
  Outcome parse(String line, LiveConnection member, Caller caller, Analyzer analyzer);
}
