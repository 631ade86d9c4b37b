package io.rulemaker.analysis.simulate;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.status.EventRecorder;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.status.RecordedEvent.Failure;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.Optional;

/**
 * Adds the events of a simulation to the event history, as a leader would, so that custom policies
 * see them in the next decision. Without custom policies nothing is recorded, so that the resulting
 * CIB matches that of {@code crm_simulate}.
 */
record SimulatedEvents(EventRecorder recorder) {

  /**
   * Creates a recorder that adds events to the CIB at the cluster's current time. Returns empty if
   * the cluster has no custom policies.
   */
  static Optional<SimulatedEvents> of(Element cib, Cluster cluster) {
    if (cluster.policies.user().isEmpty()) {
      return Optional.empty();
    }
    EventRecorder recorder = new EventRecorder(cib, 0);
    recorder.setTime(cluster.now * 1000);
    return Optional.of(new SimulatedEvents(recorder));
  }

  /** Records requested changes before they are applied. */
  void inject(Injections changes) {
    changes.of(Injection.NODE_UP).forEach(recorder::nodeJoined);
    changes.of(Injection.NODE_DOWN).forEach(recorder::nodeLeft);
    changes.of(Injection.NODE_FAIL).forEach(recorder::nodeLost);
    changes.of(Injection.OPERATION).forEach(this::inject);
  }

  private void inject(String operation) {
    FailedOperationSpec spec;
    try {
      spec = FailedOperationSpec.parse(operation);
    } catch (IllegalArgumentException e) {
      return; // Injections.apply reports the error.
    }
    if (spec.exitCode() != ExitCode.OK) {
      recorder.operationFailed(
          spec.resource(), spec.node(), spec.task(), new Failure(spec.exitCode()));
    }
  }

  /** Records an action before its result is applied. The exit code is null if it succeeds. */
  void execute(GraphAction action, Integer exitCode) {
    if (action.isFencing() && !"on".equals(action.meta().get("stonith_action"))) {
      recorder.nodeFenced(action.node());
    } else if (action.isResourceOperation() && exitCode == null) {
      recorder.operationSucceeded(
          action.primitive().id(), action.node(), action.type(), action.meta());
    } else if (action.isResourceOperation()) {
      recorder.operationFailed(
          action.primitive().id(), action.node(), action.task(), new Failure(exitCode));
    }
  }

  /** Records that all actions of a transition were executed. */
  void complete() {
    recorder.recoveryCompleted();
  }
}
