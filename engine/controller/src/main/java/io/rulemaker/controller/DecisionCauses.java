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

  /**
   * Describes the result of an operation, such as {@code web: monitor on s1 returned not running}.
   */
  static String of(OperationRequest request, OperationResult result) {
    String outcome =
        result.status() == ExecutionStatus.TIMEOUT
            ? "timed out"
            : "returned '" + ExitText.of(result.exitCode()) + "'";
    String reason = result.exitReason().isEmpty() ? "" : " (" + result.exitReason() + ")";
    return request.resource()
        + ": "
        + (request.probes() ? "probe" : request.task())
        + " on "
        + request.node()
        + " "
        + outcome
        + reason;
  }

  /** Describes a ticket change. */
  static String of(Event.TicketChanged event) {
    List<String> changes = new ArrayList<>(2);
    if (event.granted() != null) {
      changes.add(event.granted() ? "granted" : "revoked");
    }
    if (event.standby() != null) {
      changes.add(event.standby() ? "put in standby" : "activated");
    }
    return "ticket " + event.ticket() + " was " + String.join(" and ", changes);
  }

  /** Describes a cleanup or refresh of resource history. */
  static String of(Event.HistoryCleared event) {
    return (event.failuresOnly() ? "failures" : "history")
        + " of "
        + (event.resource() == null ? "all resources" : event.resource())
        + (event.node() == null ? "" : " on " + event.node())
        + (event.failuresOnly() ? " were cleaned up" : " was cleared");
  }

  /** Describes a node attribute change. */
  static String of(Event.AttributeChanged event) {
    return event.name()
        + (event.value() == null ? " was removed" : " is now [" + event.value() + "]")
        + " on "
        + event.node();
  }
}
