package io.rulemaker.cli.node;

import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.port.ClusterLink;

/**
 * Passes the member's orders to this node's executor and fence devices. Orders of a leader wait
 * until the bus has confirmed that it leads.
 */
record LocalActionDispatcher(
    ClusterLink link, MemberLoop member, LocalWorker worker, EventLogger eventLogger) {
  void perform(MemberOutput.Perform request) {
    act(
        request,
        () -> {
          eventLogger.ordered(request.action());
          worker.perform(request.action());
        });
  }

  void fence(MemberOutput.Fence request) {
    act(
        request,
        () -> {
          eventLogger.ordered(request.action());
          worker.fence(request);
        });
  }

  void cancelWatchdogWait(MemberOutput.EndWatchdogWait wait) {
    act(wait, () -> worker.cancelWatchdogWait(wait.node()));
  }

  private void act(MemberOutput request, Runnable order) {
    if (member.leads()) {
      link.confirm(() -> member.attempt(request, order));
    } else {
      order.run();
    }
  }
}
