package io.rulemaker.transport;

import io.rulemaker.controller.port.ClusterLink.Listener;
import io.rulemaker.controller.port.Message;
import io.rulemaker.transport.MemberChannel.Arrival;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes outgoing messages to the other members and incoming messages to the listener. A message is
 * a {@link Message} inside the process and bytes on the bus. A queue decouples the bus from the
 * listener: the bus, which also detects member failures, never waits for the listener, and the
 * listener is called on a single thread.
 */
final class LinkRoutes extends RouteBuilder {
  /** The endpoint for outgoing messages; see {@link MemberEndpoint#RECIPIENT_HEADER}. */
  static final String ENTRY = "direct:to-members";

  /** The ID of the inbound route. Starting it joins the cluster, so it is started last. */
  static final String INBOUND_ROUTE_ID = "in";

  private static final Logger LOG = LoggerFactory.getLogger(LinkRoutes.class);
  private static final String INBOX_URI = "seda:inbox?size=1000000";

  private final String node;
  private final MemberEndpoint members;
  private final Listener listener;
  private final WireFormat wire = new WireFormat();
  private final AtomicLong sent = new AtomicLong();
  private final Set<String> newerSenders = ConcurrentHashMap.newKeySet();

  /** The leader sends each status update to every follower in turn, but encodes it only once. */
  private volatile WeakReference<Encoded> lastSent = new WeakReference<>(null);

  private record Encoded(Message message, byte[] bytes) {}

  LinkRoutes(String node, MemberEndpoint members, Listener listener) {
    this.node = node;
    this.members = members;
    this.listener = listener;
  }

  @Override
  public void configure() {
    errorHandler(noErrorHandler());
    from(ENTRY).routeId("out").process(this::marshal).to(members);
    from(members)
        .routeId(INBOUND_ROUTE_ID)
        .autoStartup(false)
        .to(INBOX_URI + "&blockWhenFull=true");
    from(INBOX_URI + "&pollTimeout=200").routeId("inbox").process(this::deliverToListener);
  }

  private void marshal(Exchange exchange) {
    Message message = (Message) exchange.getMessage().getBody();
    Encoded encoded = lastSent.get();
    if (encoded == null || encoded.message() != message) {
      byte[] json = wire.write(new Envelope(node, sent.incrementAndGet(), message));
      encoded = new Encoded(message, Compression.compress(json));
      lastSent = new WeakReference<>(encoded);
    }
    exchange.getMessage().setBody(encoded.bytes());
  }

  private void deliverToListener(Exchange exchange) {
    Object arrival = exchange.getMessage().getBody();
    if (arrival instanceof Arrival.View seen) {
      listener.viewed(seen.view());
    } else if (arrival instanceof Arrival.Outranked outranked) {
      listener.outranked(outranked.why());
    } else if (arrival instanceof Arrival.Removed) {
      listener.removed();
    } else if (arrival instanceof Arrival.Links state) {
      listener.linked(state.links());
    } else if (arrival instanceof Arrival.NearlyLost silence) {
      listener.nearlyLost(silence.miss());
    } else if (arrival instanceof Arrival.Bytes bytes) {
      read(bytes.sender(), bytes.body());
    }
  }

  private void read(String sender, byte[] body) {
    try {
      Optional<Envelope> envelope = wire.read(Compression.decompress(body));
      if (envelope.isPresent()) {
        listener.received(sender, envelope.get().message());
      } else if (newerSenders.add(sender)) {
        LOG.warn(
            "Ignoring messages of unknown types from member '{}', which runs a newer version."
                + " Upgrade this node too",
            sender);
      }
    } catch (WireFormat.WireException | IOException e) {
      LOG.error("Dropped an unreadable message from member '{}': {}", sender, e.getMessage());
    }
  }
}
