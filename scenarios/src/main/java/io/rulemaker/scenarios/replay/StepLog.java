package io.rulemaker.scenarios.replay;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.report.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;

/** Collects the completed actions and the decisions' causes and reasons in a scenario step. */
final class StepLog {
  private final List<CompletedAction> actions = new ArrayList<>();
  private final List<Cause> reasons = new ArrayList<>();
  private final List<String> causes = new ArrayList<>();

  /** For each running action, by task, resource and node: the size of the log when it began. */
  private final Map<List<String>, Integer> running = new HashMap<>();

  private final LongSupplier clockMs;
  private long beganMs;
  private long firstChangeBeganMs = Long.MAX_VALUE;
  private long lastChangeEndedMs;

  StepLog(LongSupplier clockMs) {
    this.clockMs = clockMs;
  }

  /** Begins a new step. */
  void clear() {
    beganMs = clockMs.getAsLong();
    firstChangeBeganMs = Long.MAX_VALUE;
    lastChangeEndedMs = 0;
    actions.clear();
    running.replaceAll((action, size) -> 0);
    reasons.clear();
    causes.clear();
  }

  /** Returns when the first change began, in ms into the step; {@code Long.MAX_VALUE} if never. */
  long firstChangeBeganMs() {
    return firstChangeBeganMs;
  }

  /** Returns when the last change ended, in ms into the step; 0 if there was none. */
  long lastChangeEndedMs() {
    return lastChangeEndedMs;
  }

  void began(String task, String resource, String node) {
    running.put(List.of(task, resource, node), actions.size());
    if (CompletedAction.changes(task)) {
      firstChangeBeganMs = Math.min(firstChangeBeganMs, clockMs.getAsLong() - beganMs);
    }
  }

  List<CompletedAction> actions() {
    return actions;
  }

  List<Cause> reasons() {
    return reasons;
  }

  /** Returns the events that triggered decisions. */
  List<String> causes() {
    return causes;
  }

  void decided(Effect.Decided decided, List<Cause> why) {
    causes.addAll(decided.causes());
    reasons.addAll(why);
  }

  CompletedAction add(Event.OperationFinished event) {
    OperationRequest request = event.request();
    String task = task(request);
    boolean ok = request.probes() ? isValidProbeResult(event.result()) : isExpected(event);
    String result = describe(event.result());
    return add(task, request.resource(), request.node(), request.intervalMs(), ok, result);
  }

  /** Returns the name of an operation in scenarios. */
  static String task(OperationRequest request) {
    return request.probes() ? "probe" : request.task();
  }

  static String task(FencingRequest request) {
    return request.unfences() ? "unfence" : "fence";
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
    String task = task(event.request());
    boolean ok = event.result().succeeded();
    String result = ok ? "OK" : event.result().reason();
    return add(task, "", event.request().target(), 0, ok, result);
  }

  private CompletedAction add(
      String task, String resource, String node, long intervalMs, boolean ok, String result) {
    // Some results need no agent call, and are therefore immediate.
    int completedBefore =
        Objects.requireNonNullElse(running.remove(List.of(task, resource, node)), actions.size());
    CompletedAction action =
        new CompletedAction(task, resource, node, intervalMs, ok, result, completedBefore);
    actions.add(action);
    if (action.changes()) {
      lastChangeEndedMs = clockMs.getAsLong() - beganMs;
    }
    return action;
  }
}
