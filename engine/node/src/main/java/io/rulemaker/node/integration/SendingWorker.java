package io.rulemaker.node.integration;

import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.transport.integration.DeliveryResult;
import io.rulemaker.transport.integration.OutgoingEvent;
import io.rulemaker.transport.integration.RedeliveryRoute;
import io.rulemaker.transport.integration.Sender;

/** Sends the events of a queue in order. An event leaves it once it is delivered or rejected. */
final class SendingWorker extends IntegrationWorker {
  private final EventQueue queue;

  SendingWorker(
      Integration integration,
      IntegrationContext context,
      ResultTracker results,
      EventQueue queue) {
    super(integration, context, results);
    this.queue = queue;
  }

  @Override
  void work(RedeliveryRoute route) throws InterruptedException {
    try (Sender sender = new Sender(() -> context.resolve(integration))) {
      while (true) {
        requireOpen();
        EventQueue.Queued next = queue.awaitNext();
        route.deliver(new EventDelivery(sender, next, next.event().outgoing(context.causes())));
      }
    }
  }

  @Override
  void failed(DeliveryResult failure) {
    queue.next().ifPresent(next -> results.sent(next.event(), failure));
  }

  private final class EventDelivery implements RedeliveryRoute.Delivery {
    private final Sender sender;
    private final EventQueue.Queued queued;
    private final OutgoingEvent event;

    EventDelivery(Sender sender, EventQueue.Queued queued, OutgoingEvent event) {
      this.sender = sender;
      this.queued = queued;
      this.event = event;
    }

    @Override
    public DeliveryResult attempt() {
      return sender.send(event);
    }

    @Override
    public boolean isPending() {
      return !isClosed() && queue.next().filter(next -> next == queued).isPresent();
    }

    @Override
    public void completed(DeliveryResult result) {
      if (result.outcome() != DeliveryOutcome.RETRY) {
        results.sent(queued.event(), result);
        queue.settle(queued);
      } else if (!isClosed()) {
        results.sent(queued.event(), result);
      }
    }
  }
}
