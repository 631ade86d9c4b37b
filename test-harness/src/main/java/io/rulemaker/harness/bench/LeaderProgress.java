package io.rulemaker.harness.bench;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Follows a benchmark through the inputs and outputs of the leader. Polling its status instead
 * would add to the CPU time that is being measured.
 */
final class LeaderProgress {
  private final Set<String> admitted = ConcurrentHashMap.newKeySet();
  private final Map<String, Set<String>> monitoredOn = new ConcurrentHashMap<>();
  private volatile int connected;

  void observe(MemberInput input, List<MemberOutput> outputs) {
    if (input instanceof MemberInput.ViewChanged change) {
      connected = change.view().members().size() - 1;
    } else if (input instanceof MemberInput.MessageReceived received) {
      if (received.message() instanceof MemberMessage.Report report) {
        observe(report);
      } else if (received.message() instanceof MemberMessage.RegisterExecutor registration) {
        registration.reports().forEach(this::observe);
      }
    }
    for (MemberOutput output : outputs) {
      if (output instanceof MemberOutput.Send send
          && send.message() instanceof MemberMessage.RegisterExecutorResponse) {
        admitted.add(send.to());
      }
    }
  }

  private void observe(MemberMessage.Report report) {
    if (report.event() instanceof Event.OperationFinished done && done.request().intervalMs() > 0) {
      monitoredOn
          .computeIfAbsent(done.request().resource(), resource -> ConcurrentHashMap.newKeySet())
          .add(done.node());
    }
  }

  /** Returns the number of executors in the leader's view. */
  int connected() {
    return connected;
  }

  /** Returns the number of executors whose registration the leader has answered. */
  int admitted() {
    return admitted.size();
  }

  /** Returns the number of resources for which another node than these has reported a monitor. */
  long monitored(Set<String> excludedNodes) {
    return monitoredOn.values().stream().filter(on -> !excludedNodes.containsAll(on)).count();
  }
}
