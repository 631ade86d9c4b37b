package io.rulemaker.analysis.survive;

import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.controller.Event;
import io.rulemaker.rules.PolicySet;

/**
 * A command that removes a possible obstacle, with its effect on a simulated cluster.
 *
 * @param command the arguments of {@code rulemaker}
 * @param change its edit of the configuration; null if it has none
 * @param event its change of the status; null if it has none
 */
record Step(String command, Remedy.Change change, Event event) {
  Step(String command, Remedy.Change change) {
    this(command, change, null);
  }

  /** Applies the command, and lets the cluster converge. */
  void apply(ChangeSimulation simulation, PolicySet policies) throws EditException {
    if (event != null) {
      simulation.submit(event, policies);
    }
    if (change != null) {
      ConfigurationEdit edit = new ConfigurationEdit(simulation.cib());
      change.apply(edit);
      simulation.submit(new Event.ConfigurationChanged(edit.result(), command, "-"), policies);
    }
  }
}
