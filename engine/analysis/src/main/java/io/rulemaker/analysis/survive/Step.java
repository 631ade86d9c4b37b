package io.rulemaker.analysis.survive;

import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.controller.Event;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A command that {@code explain} or {@code survive} may suggest, with its effect on a simulated
 * cluster.
 *
 * @param command the arguments of {@code rulemaker}
 * @param change its edit of the configuration; null if it has none
 * @param event its change of the status; null if it has none
 * @param isRejected whether the command fails in a given state of the cluster
 */
record Step(String command, Change change, Event event, Predicate<Cluster> isRejected) {
  @FunctionalInterface
  interface Change {
    void apply(ConfigurationEdit edit) throws EditException;
  }

  Step(String command, Change change, Event event) {
    this(command, change, event, cluster -> false);
  }

  Step(String command, Change change) {
    this(command, change, null);
  }

  static Step configure(String statement) {
    return new Step(
        "configure " + statement,
        edit -> new CrmshLoader(edit.result(), false).statement(List.of(statement.split(" "))));
  }

  static Step property(String name, String value) {
    return new Step("property set " + name + "=" + value, edit -> edit.property(name, value));
  }

  static Step meta(String resource, String name, String value) {
    return new Step(
        "resource meta " + resource + " " + name + "=" + value,
        edit -> edit.meta(resource, name, value));
  }

  static Step clear(String resource) {
    return new Step("resource clear " + resource, edit -> edit.clear(resource, null));
  }

  /** Returns the steps that undo an operator's standby or maintenance of a node. */
  static List<Step> returnToService(Node node) {
    String name = node.name;
    List<Step> steps = new ArrayList<>();
    if (node.standby() && !node.standbyOnFail()) {
      steps.add(
          new Step(
              "node online " + name,
              edit -> edit.nodeAttribute(name, "standby", null),
              new Event.AttributeChanged(name, "standby", null)));
    }
    if (node.maintenance()) {
      steps.add(
          new Step("node ready " + name, edit -> edit.nodeAttribute(name, "maintenance", null)));
    }
    return steps;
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
