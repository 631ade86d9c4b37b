package io.rulemaker.harness.procedure;

import io.rulemaker.harness.lab.LabException;
import java.util.ArrayList;
import java.util.List;

/** A configured cluster on which a procedure runs. */
interface Testbed {
  /** Exceeds the longest monitor interval. */
  long POLL_INTERVAL_MS = 2_500;

  int MAX_POLLS = 60;

  String CONFIRM_DOWN = "rulemaker fence confirm %s --force";

  /** Chooses where a command runs. It avoids the nodes that it names, which it may get fenced. */
  static String nodeFor(String command, List<String> members) {
    return members.stream()
        .filter(node -> !command.contains(node))
        .findFirst()
        .orElse(members.get(0));
  }

  /** Performs a step, without waiting for the cluster's reaction. */
  void perform(Step step) throws LabException;

  /** Returns the output of {@code rulemaker status}. */
  String status() throws LabException;

  /** Powers off a node, and runs {@link #CONFIRM_DOWN} for it. */
  void confirmDown(String node) throws LabException;

  /** Lets {@link #POLL_INTERVAL_MS} pass. */
  void pause() throws LabException;

  /** Returns whether each partition has a leader, knows its members and has no pending action. */
  boolean isIdle();

  /** Returns a number that grows with each event of the current step. */
  int eventCount() throws LabException;

  /** Returns what has happened since the previous call. */
  StepResult takeResult(String heading) throws LabException;

  /** Waits for two polls in a row that find the cluster idle, with no event between them. */
  default void awaitIdle(String heading) throws LabException {
    int idleAt = -1;
    for (int poll = 0; poll < MAX_POLLS; poll++) {
      pause();
      int events = isIdle() ? eventCount() : -1;
      if (events >= 0 && events == idleAt) {
        return;
      }
      idleAt = events;
    }
    throw new LabException("the cluster did not converge after '" + heading + "'");
  }

  default StepResult observe(String heading) throws LabException {
    awaitIdle(heading);
    return takeResult(heading);
  }

  default Transcript run(Procedure procedure) throws LabException {
    List<StepResult> results = new ArrayList<>();
    results.add(observe(procedure.headings().get(0)));
    for (Step step : procedure.steps()) {
      perform(step);
      results.add(observe(step.text()));
    }
    return new Transcript(results);
  }
}
