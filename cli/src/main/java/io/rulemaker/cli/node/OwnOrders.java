package io.rulemaker.cli.node;

import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.port.ClusterLink;
import java.util.function.BooleanSupplier;

/**
 * Passes the member's orders to this node's executor and fence devices. Orders of a leader wait
 * until the bus has confirmed that it leads.
 *
 * @param leads returns whether this member leads
 */
record OwnOrders(
    ClusterLink link,
    MemberLoop member,
    LocalWorker worker,
    EventLogger eventLogger,
    BooleanSupplier leads) {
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

  private void act(MemberOutput wish, Runnable order) {
    if (leads.getAsBoolean()) {
      link.confirm(() -> member.attempt(wish, order));
    } else {
      order.run();
    }
  }
}
