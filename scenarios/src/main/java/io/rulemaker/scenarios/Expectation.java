package io.rulemaker.scenarios;

import java.util.List;
import java.util.Set;

/** An assertion that is checked once the cluster has converged after a step. */
public sealed interface Expectation {

  /** Returns the line of the expectation in the scenario file. */
  int line();

  /** An expectation about a set of nodes. */
  sealed interface OnNodes extends Expectation {
    Set<String> nodes();
  }

  /** An expectation about the nodes of a resource. It applies to each of its primitives. */
  sealed interface Placement extends OnNodes {
    String resource();
  }

  /**
   * Expects a number of instances, or of fenced nodes, instead of an exact set of nodes.
   *
   * @param among what is counted, and the nodes that are allowed; no nodes means any node
   */
  record Counted(OnNodes among, int count) implements Expectation {
    @Override
    public int line() {
      return among.line();
    }
  }

  /** Expects a policy file to be disabled. */
  record Disabled(int line, String file) implements Expectation {
    /** Returns whether a path has the expected file name, in any directory. */
    public boolean matches(String path) {
      return ("/" + path).endsWith("/" + file.substring(file.lastIndexOf('/') + 1));
    }
  }

  /** Expects a resource to be actually running on exactly these nodes. */
  record Running(int line, String resource, Set<String> nodes) implements Placement {}

  /** Expects a resource to be actually promoted on exactly these nodes. */
  record Promoted(int line, String resource, Set<String> nodes) implements Placement {}

  /** Expects a resource to be actually running unpromoted on exactly these nodes. */
  record Unpromoted(int line, String resource, Set<String> nodes) implements Placement {}

  /** Expects the cluster status to show a resource as running on exactly these nodes. */
  record Believed(int line, String resource, Set<String> nodes) implements Placement {}

  /** Expects the cluster status to show a node in a state such as {@code standby}. */
  record NodeState(int line, String node, String state) implements Expectation {}

  /** Expects exactly these nodes to have been fenced in this step. */
  record Fenced(int line, Set<String> nodes) implements OnNodes {}

  /** Expects an action matching the pattern to have run in this step. */
  record Done(int line, ActionPattern pattern) implements Expectation {}

  /** Expects no action matching the pattern to have run in this step. */
  record NotDone(int line, ActionPattern pattern) implements Expectation {}

  /** Expects actions matching these patterns to have run in this step, in this order. */
  record Order(int line, List<ActionPattern> patterns) implements Expectation {}

  /**
   * Expects that no resource changes in this step. If {@code expected} is false, expects at least
   * one change instead.
   */
  record NothingMoved(int line, boolean expected) implements Expectation {}

  /**
   * Expects that all actions, other than probes and monitors, end in the first {@code ms}
   * milliseconds of the step.
   */
  record Within(int line, long ms) implements Expectation {}

  /**
   * Expects that no action, other than probes and monitors, starts in the first {@code ms}
   * milliseconds of the step.
   */
  record NotBefore(int line, long ms) implements Expectation {}

  /** Expects the reasons given for a resource or node in this step to contain this text. */
  record Because(int line, String subject, String text) implements Expectation {}

  /** Expects the fail count of a resource on a node to have this value; 0 means no failures. */
  record FailCount(int line, String resource, String node, String count) implements Expectation {}

  /** Expects the cluster status to show a resource as blocked, unmanaged or failed. */
  record Flagged(int line, String resource, String flag) implements Expectation {}

  /** Expects the cluster's quorum state to equal {@code quorate}. */
  record Quorum(int line, boolean quorate) implements Expectation {}
}
