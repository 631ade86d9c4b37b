package io.rulemaker.cli.node;

import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.port.ClusterLink;

/**
 * Passes the member's orders to this node's executor and fence devices. Orders of a leader wait
 * until the bus has confirmed that it leads.
 */
record LocalActionDispatcher(
    ClusterLink link, MemberLoop member, LocalWorker worker, EventLogger eventLogger) {
  void perform(MemberOutput.Perform wish) {
    act(
        wish,
        () -> {
          eventLogger.ordered(wish.order());
          worker.perform(wish.order());
        });
  }

  void fence(MemberOutput.Fence wish) {
    act(
        wish,
        () -> {
          eventLogger.ordered(wish.order());
          worker.fence(wish);
        });
  }

  void cancelWatchdogWait(MemberOutput.EndWatchdogWait wait) {
    act(wait, () -> worker.cancelWatchdogWait(wait.node()));
  }

  private void act(MemberOutput wish, Runnable order) {
    if (member.leads()) {
      link.confirm(() -> member.attempt(wish, order));
    } else {
      order.run();
    }
  }
}
