package io.rulemaker.scenarios.replay;

import io.rulemaker.analysis.explain.ExplainedEffect;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Collects the completed actions and the decisions' causes and reasons in a scenario step. */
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

  CompletedAction add(Event.OperationFinished event) {
    OperationRequest request = event.request();
    String task = request.probes() ? "probe" : request.task();
    boolean ok = request.probes() ? isValidProbeResult(event.result()) : isExpected(event);
    String result = describe(event.result());
    return add(
        new CompletedAction(
            task, request.resource(), request.node(), request.intervalMs(), ok, result));
  }

  private static boolean isValidProbeResult(OperationResult result) {
    return result.status() == ExecutionStatus.DONE
        && Set.of(ExitCode.OK, ExitCode.NOT_RUNNING, ExitCode.PROMOTED).contains(result.exitCode());
  }

  private static boolean isExpected(Event.OperationFinished event) {
    return event.result().status() == ExecutionStatus.CANCELLED
        || (event.result().status() == ExecutionStatus.DONE
            && event.result().exitCode() == event.key().targetRc());
  }

  private static String describe(OperationResult result) {
    String text =
        switch (result.status()) {
          case DONE -> ExitText.of(result.exitCode());
          case TIMEOUT -> "Timed out";
          case CANCELLED -> "Cancelled";
          default -> result.status().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    return result.exitReason().isEmpty() ? text : text + " (" + result.exitReason() + ")";
  }

  CompletedAction add(Event.FencingFinished event) {
    String task = event.request().unfences() ? "unfence" : "fence";
    boolean ok = event.result().succeeded();
    String result = ok ? "OK" : event.result().reason();
    return add(new CompletedAction(task, "", event.request().target(), 0, ok, result));
  }

  private CompletedAction add(CompletedAction action) {
    actions.add(action);
    return action;
  }
}
