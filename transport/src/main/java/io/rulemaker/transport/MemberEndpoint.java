package io.rulemaker.transport;

import org.apache.camel.CamelContext;
import org.apache.camel.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.Producer;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.DefaultEndpoint;
import org.apache.camel.support.DefaultProducer;

/**
 * Exposes a {@link MemberChannel} as a Camel endpoint. An incoming exchange holds a {@link
 * MemberChannel.Arrival}. The channel is open while the consuming route runs.
 */
final class MemberEndpoint extends DefaultEndpoint {
  /** The header that names the receiving member; absent for a broadcast. */
  static final String RECIPIENT_HEADER = "RulemakerTo";

  private final MemberChannel channel;

  MemberEndpoint(CamelContext context, MemberChannel channel) {
    this.channel = channel;
    setCamelContext(context);
    setEndpointUri("members:all");
  }

  @Override
  public Producer createProducer() {
    return new DefaultProducer(this) {
      @Override
      public void process(Exchange exchange) {
        String recipient = exchange.getMessage().getHeader(RECIPIENT_HEADER, String.class);
        channel.send(recipient, (byte[]) exchange.getMessage().getBody());
      }
    };
  }

  @Override
  public Consumer createConsumer(Processor processor) {
    return new DefaultConsumer(this, processor) {
      @Override
      protected void doStart() throws Exception {
        super.doStart();
        channel.open(this::onArrival);
      }

      @Override
      protected void doStop() throws Exception {
        channel.close();
        super.doStop();
      }

      private void onArrival(MemberChannel.Arrival arrival) {
        Exchange exchange = createExchange(true);
        exchange.getMessage().setBody(arrival);
        try {
          processor.process(exchange);
        } catch (Exception e) { // Camel declares the generic Exception.
          exchange.setException(e);
        }
        if (exchange.getException() != null) {
          handleException("Failed to process an incoming message", exchange.getException());
        }
      }
    };
  }
}
