package io.rulemaker.scenarios.replay;

import io.rulemaker.analysis.explain.ExplainedEffect;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.util.ArrayList;
import java.util.List;

/** Collects the actions, reasons and decision causes of a step. */
final class StepLog {
  private final List<CompletedAction> actions = new ArrayList<>();
  private final List<ExplainedEffect> reasons = new ArrayList<>();
  private final List<String> causes = new ArrayList<>();

  void clear() {
    actions.clear();
    reasons.clear();
    causes.clear();
  }

  List<CompletedAction> actions() {
    return actions;
  }

  List<ExplainedEffect> reasons() {
    return reasons;
  }

  /** Returns the events that triggered decisions. */
  List<String> causes() {
    return causes;
  }

  void decided(Effect.Decided decided, List<ExplainedEffect> why) {
    causes.addAll(decided.causes());
    reasons.addAll(why);
  }

  /** Adds the result of an operation. */
  CompletedAction add(Event.OperationFinished event) {
    OperationRequest request = event.request();
    boolean probe = request.probes();
    CompletedAction action =
        new CompletedAction(
            probe ? "probe" : request.task(),
            request.resource(),
            request.node(),
            request.intervalMs(),
            probe ? found(event.result()) : expected(event),
            words(event.result()));
    actions.add(action);
    return action;
  }

  private static boolean found(OperationResult result) {
    int exitCode = result.exitCode();
    return result.status() == ExecutionStatus.DONE
        && (exitCode == 0 || exitCode == 7 || exitCode == 8);
  }

  private static boolean expected(Event.OperationFinished event) {
    return event.result().status() == ExecutionStatus.CANCELLED
        || (event.result().status() == ExecutionStatus.DONE
            && event.result().exitCode() == event.key().targetRc());
  }

  private static String words(OperationResult result) {
    String text =
        switch (result.status()) {
          case DONE -> ExitText.of(result.exitCode());
          case TIMEOUT -> "Timed out";
          case CANCELLED -> "Cancelled";
          default -> result.status().name().toLowerCase(java.util.Locale.ROOT).replace('_', ' ');
        };
    return result.exitReason().isEmpty() ? text : text + " (" + result.exitReason() + ")";
  }

  /** Adds the result of a fencing operation. */
  CompletedAction add(Event.FencingFinished event) {
    String task = event.request().action().equals("on") ? "unfence" : "fence";
    boolean ok = event.result().succeeded();
    CompletedAction action =
        new CompletedAction(
            task, "", event.request().target(), 0, ok, ok ? "OK" : event.result().reason());
    actions.add(action);
    return action;
  }
}
