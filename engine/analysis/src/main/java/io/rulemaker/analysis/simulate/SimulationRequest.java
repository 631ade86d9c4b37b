package io.rulemaker.analysis.simulate;

import java.util.ArrayList;
import java.util.List;

/**
 * The parameters of a simulation.
 *
 * @param time the effective time as entered by the user; null to use the recorded time or the wall
 *     clock
 * @param injections the changes to apply before scheduling
 * @param failingOperations a mutable list of the operations that fail during the transition, as
 *     {@code RSC_TASK_MS@NODE=RC}
 */
public record SimulationRequest(
    Stage stage, String time, Injections injections, List<String> failingOperations) {
  /** The stage at which the simulation stops. Each stage includes the preceding ones. */
  public enum Stage {
    STATUS,
    SCHEDULE,
    SIMULATE
  }

  /** Creates a request with no injections or failing operations yet. */
  public SimulationRequest(Stage stage, String time) {
    this(stage, time, new Injections(), new ArrayList<>());
  }
}
