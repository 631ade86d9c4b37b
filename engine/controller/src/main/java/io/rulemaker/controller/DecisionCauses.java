package io.rulemaker.controller;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.util.ArrayList;
import java.util.List;

/** Describes, for operators, the events that trigger a decision. */
final class DecisionCauses {
  private DecisionCauses() {}

  /** Describes a result, such as {@code web: monitor on s1 returned 'Not running'}. */
  static String of(OperationRequest request, OperationResult result) {
    String outcome =
        result.status() == ExecutionStatus.TIMEOUT
            ? "timed out"
            : "returned '" + ExitText.of(result.exitCode()) + "'";
    String reason = result.exitReason().isEmpty() ? "" : " (" + result.exitReason() + ")";
    String task = request.probes() ? "probe" : request.task();
    return "%s: %s on %s %s%s".formatted(request.resource(), task, request.node(), outcome, reason);
  }

  static String of(Event.TicketChanged event) {
    List<String> changes = new ArrayList<>(2);
    if (event.granted() != null) {
      changes.add(event.granted() ? "granted" : "revoked");
    }
    if (event.standby() != null) {
      changes.add(event.standby() ? "put in standby" : "activated");
    }
    if (changes.isEmpty()) {
      changes.add("updated");
    }
    return "ticket " + event.ticket() + " was " + String.join(" and ", changes);
  }

  static String of(Event.HistoryCleared event) {
    String resource = event.resource() == null ? "all resources" : event.resource();
    String scope = resource + (event.node() == null ? "" : " on " + event.node());
    return event.failuresOnly()
        ? "failures of " + scope + " were cleaned up"
        : "history of " + scope + " was cleared";
  }

  static String of(Event.AttributeChanged event) {
    String change = event.value() == null ? " was removed" : " is now '" + event.value() + "'";
    return event.name() + change + " on " + event.node();
  }
}
