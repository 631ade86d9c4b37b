package io.rulemaker.analysis.survive;

import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.controller.Event;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Cluster;
import java.util.function.Predicate;

/**
 * A command that removes a possible obstacle, with its effect on a simulated cluster.
 *
 * @param command the arguments of {@code rulemaker}
 * @param change its edit of the configuration; null if it has none
 * @param event its change of the status; null if it has none
 * @param isRejected whether the command fails in a given state of the cluster
 */
record Step(String command, Remedy.Change change, Event event, Predicate<Cluster> isRejected) {
  Step(String command, Remedy.Change change, Event event) {
    this(command, change, event, cluster -> false);
  }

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
