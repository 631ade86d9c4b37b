package io.rulemaker.node.integration;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.admin.status.ConnectionState;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.transport.integration.DeliveryResult;
import io.rulemaker.transport.integration.Receiver;
import io.rulemaker.transport.integration.RedeliveryRoute;

/** Consumes a topic. A message is acknowledged once it is applied or rejected. */
final class ReceivingWorker extends IntegrationWorker {
  private final MessageInbox inbox;

  ReceivingWorker(
      Integration integration,
      IntegrationContext context,
      ResultTracker results,
      MessageInbox inbox) {
    super(integration, context, results);
    this.inbox = inbox;
    results.setConnection(ConnectionState.CONNECTING);
  }

  @Override
  void work(RedeliveryRoute route) throws Exception {
    Receiver.of(context.resolve(integration), context.clusterId().call())
        .run(
            new Receiver.Listener() {
              @Override
              public void connected() {
                resetBackoff();
                if (!isClosed()) {
                  results.setConnection(ConnectionState.CONNECTED);
                }
              }

              @Override
              public void received(String message) throws InterruptedException {
                route.deliver(delivery(message));
                requireOpen();
              }

              @Override
              public void dropped(int count) {
                results.dropped(count);
              }
            });
  }

  private RedeliveryRoute.Delivery delivery(String message) {
    return new RedeliveryRoute.Delivery() {
      @Override
      public DeliveryResult attempt() {
        LiveConnection member = context.member().connection();
        return inbox
            .apply(integration, message, member, new Admin(member, Caller.local()))
            .result();
      }

      @Override
      public boolean isPending() {
        return !isClosed();
      }

      @Override
      public void completed(DeliveryResult result) {
        if (!isClosed()) {
          results.received(result);
        }
      }
    };
  }

  @Override
  void failed(DeliveryResult failure) {
    results.setDisconnected(failure.reason());
  }
}
