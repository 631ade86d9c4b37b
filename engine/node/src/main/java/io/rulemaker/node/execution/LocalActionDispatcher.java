package io.rulemaker.node.execution;

import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.node.diagnostics.EventLogger;
import io.rulemaker.node.runtime.MemberLoop;

/**
 * Passes the member's orders to this node's executor and fence devices. Orders of a leader wait
 * until the bus has confirmed that it leads.
 */
public record LocalActionDispatcher(
    ClusterLink link, MemberLoop member, LocalWorker worker, EventLogger eventLogger) {
  public void perform(MemberOutput.Perform request) {
    act(
        request,
        () -> {
          eventLogger.ordered(request.action());
          worker.perform(request.action());
        });
  }

  public void fence(MemberOutput.Fence request) {
    act(
        request,
        () -> {
          eventLogger.ordered(request.action());
          worker.fence(request);
        });
  }

  public void cancelWatchdogWait(MemberOutput.EndWatchdogWait wait) {
    act(wait, () -> worker.cancelWatchdogWait(wait.node()));
  }

  private void act(MemberOutput request, Runnable action) {
    if (member.leads()) {
      link.confirm(() -> member.attempt(request, action));
    } else {
      action.run();
    }
  }
}
