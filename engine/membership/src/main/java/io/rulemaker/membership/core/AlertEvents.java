package io.rulemaker.membership.core;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ResultText;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Reply;
import java.util.Locale;
import java.util.Map;

/** Builds the variables that are passed to alert agents for fencings and operations (L-36). */
final class AlertEvents {
  private AlertEvents() {}

  static Map<String, String> fencing(Reply.Fencing fencing) {
    String outcome =
        fencing.outcome().equals("done") ? "OK" : fencing.outcome().toUpperCase(Locale.ROOT);
    String detail = fencing.detail().isEmpty() ? "" : " (" + fencing.detail() + ")";
    String description =
        "Operation %s of %s for %s: %s%s"
            .formatted(fencing.action(), fencing.target(), fencing.origin(), outcome, detail);
    String exitCode = fencing.outcome().equals("failed") ? "1" : "0";
    return Map.of("task", "st_notify_fence", "rc", exitCode, "desc", description);
  }

  static Map<String, String> resource(OperationFinished end) {
    OperationResult result = end.result();
    String description =
        result.status() == ExecutionStatus.DONE
            ? ResultText.ofExitCode(result.exitCode())
            : ResultText.ofState(result.status().code);
    return Map.of(
        "rsc", end.request().resource(),
        "task", end.request().task(),
        "interval", Long.toString(end.request().intervalMs()),
        "rc", Integer.toString(result.exitCode()),
        "target_rc", Integer.toString(end.key().targetRc()),
        "status", Integer.toString(result.status().code),
        "exec_time", Long.toString(result.execTimeMs()),
        "desc", description);
  }
}
