package io.rulemaker.transport.integration;

import io.rulemaker.cib.integration.DeliveryOutcome;
import org.apache.camel.Exchange;
import org.apache.camel.InvalidPayloadException;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * Delivers one message at a time through a Camel route. Camel repeats an attempt that ends with
 * {@link DeliveryOutcome#RETRY}, with exponential backoff and without a limit, and passes a
 * rejected message to the dead letter channel.
 */
public final class RedeliveryRoute implements AutoCloseable {
  private static final String ENTRY = "direct:deliver";
  private static final String DEAD_LETTERS = "direct:rejected";
  private static final long MAX_DELAY_MS = 60_000;

  private final DefaultCamelContext context = CamelContexts.create();
  private final ProducerTemplate producer;

  /** A message and its destination. All methods are called on the thread that delivers it. */
  public interface Delivery {
    DeliveryResult attempt();

    /** Returns false if the message needs no further attempt, because it has left its queue. */
    boolean isPending();

    /** Handles the result of each attempt. */
    void completed(DeliveryResult result);
  }

  /** Makes Camel's error handler repeat an attempt. */
  private static final class Retry extends Exception {
    private static final long serialVersionUID = 1L;

    Retry(DeliveryResult result) {
      super(result.reason(), null, false, false);
    }
  }

  /** Makes Camel's error handler pass a message to the dead letter channel. */
  private static final class Rejection extends Exception {
    private static final long serialVersionUID = 1L;
    final transient DeliveryResult result;

    Rejection(DeliveryResult result) {
      super(result.reason(), null, false, false);
      this.result = result;
    }
  }

  /** Starts the route. The delay before the first redelivery doubles with each further one. */
  public RedeliveryRoute(long initialDelayMs) throws Exception {
    RouteBuilder.addRoutes(
        context,
        routes -> {
          routes.errorHandler(routes.deadLetterChannel(DEAD_LETTERS).logExhausted(false));
          routes
              .onException(Retry.class)
              .maximumRedeliveries(-1)
              .redeliveryDelay(initialDelayMs)
              .useExponentialBackOff()
              .backOffMultiplier(2)
              .maximumRedeliveryDelay(Math.max(initialDelayMs, MAX_DELAY_MS))
              .logRetryAttempted(false);
          // Without its own policy, a rejection after a retry would keep the policy above.
          routes.onException(Rejection.class).maximumRedeliveries(0).handled(true).to(DEAD_LETTERS);
          routes.from(ENTRY).process(RedeliveryRoute::attempt);
          routes.from(DEAD_LETTERS).process(RedeliveryRoute::deadLetter);
        });
    context.start();
    producer = context.createProducerTemplate();
  }

  /** Returns when the message is delivered, rejected or no longer pending. */
  public void deliver(Delivery delivery) throws InterruptedException {
    Exchange done = producer.send(ENTRY, exchange -> exchange.getMessage().setBody(delivery));
    if (Thread.interrupted() || done.getException(InterruptedException.class) != null) {
      throw new InterruptedException();
    }
  }

  private static void attempt(Exchange exchange) throws Retry, Rejection, InvalidPayloadException {
    Delivery delivery = exchange.getMessage().getMandatoryBody(Delivery.class);
    if (!delivery.isPending()) {
      return;
    }
    DeliveryResult result;
    try {
      result = delivery.attempt();
    } catch (RuntimeException e) { // Only a rejection may take a message to the dead letters.
      result = DeliveryResult.retry(e);
    }
    if (result.outcome() == DeliveryOutcome.REJECTED) {
      throw new Rejection(result);
    }
    delivery.completed(result);
    if (result.outcome() == DeliveryOutcome.RETRY && delivery.isPending()) {
      throw new Retry(result);
    }
  }

  private static void deadLetter(Exchange exchange) throws InvalidPayloadException {
    if (exchange.getProperty(Exchange.EXCEPTION_CAUGHT) instanceof Rejection rejection) {
      exchange.getMessage().getMandatoryBody(Delivery.class).completed(rejection.result);
    }
  }

  @Override
  public void close() {
    context.stop();
  }
}
