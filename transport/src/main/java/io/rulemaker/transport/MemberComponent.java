package io.rulemaker.transport;

import java.util.Map;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.Producer;
import org.apache.camel.support.DefaultComponent;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.DefaultEndpoint;
import org.apache.camel.support.DefaultProducer;

/**
 * Exposes a {@link MemberChannel} as a Camel endpoint. An outgoing exchange goes to the member
 * named in the header {@link #RECIPIENT_HEADER}, or to all members if the header is absent. An
 * incoming exchange holds a {@link MemberChannel.Arrival}. The channel is open while the consuming
 * route runs.
 */
final class MemberComponent extends DefaultComponent {
  /** The header that names the receiving member; absent for a broadcast. */
  static final String RECIPIENT_HEADER = "RulemakerTo";

  private final MemberChannel channel;

  MemberComponent(MemberChannel channel) {
    this.channel = channel;
  }

  @Override
  protected Endpoint createEndpoint(String uri, String remaining, Map<String, Object> parameters) {
    return new DefaultEndpoint(uri, this) {
      @Override
      public Producer createProducer() {
        return new MemberProducer(this);
      }

      @Override
      public Consumer createConsumer(Processor processor) {
        return new MemberConsumer(this, processor);
      }

      @Override
      public boolean isSingleton() {
        return true;
      }
    };
  }

  private final class MemberProducer extends DefaultProducer {
    MemberProducer(Endpoint endpoint) {
      super(endpoint);
    }

    @Override
    public void process(Exchange exchange) {
      channel.send(
          exchange.getMessage().getHeader(RECIPIENT_HEADER, String.class),
          (byte[]) exchange.getMessage().getBody());
    }
  }

  private final class MemberConsumer extends DefaultConsumer {
    MemberConsumer(Endpoint endpoint, Processor processor) {
      super(endpoint, processor);
    }

    @Override
    protected void doStart() throws Exception {
      super.doStart();
      channel.open(this::handleArrival);
    }

    @Override
    protected void doStop() throws Exception {
      channel.close();
      super.doStop();
    }

    private void handleArrival(MemberChannel.Arrival arrival) {
      Exchange exchange = createExchange(true);
      exchange.getMessage().setBody(arrival);
      try {
        getProcessor().process(exchange);
      } catch (Exception e) { // Camel declares the generic Exception.
        exchange.setException(e);
      }
      if (exchange.getException() != null) {
        getExceptionHandler()
            .handleException(
                "Failed to process an incoming message", exchange, exchange.getException());
      }
    }
  }
}
