package io.rulemaker.transport;

import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.controller.port.ClusterLink.Listener;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.QueueStatistics;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.MemberMessage.ForwardResponse;
import io.rulemaker.membership.Traffic;
import io.rulemaker.transport.BusCodec.Incoming;
import io.rulemaker.transport.BusCodec.Outgoing;
import io.rulemaker.transport.MemberChannel.Arrival;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;

/**
 * Routes outgoing messages to the bus, and incoming messages to the listener. Large messages are
 * encoded and decoded on routes of their own, so that heartbeats and votes do not wait for them;
 * {@link Traffic} defines what may overtake what.
 *
 * <pre>
 * out -+--------------+-> bus -> in -+--------------------------+-> control -> listener
 *      +-> bulk-out --+              +-> bulk-in ---------------+
 *                                    +-> throttle -> executors -+
 * </pre>
 *
 * <p>Every arrival passes the control queue last. The listener therefore runs on a single thread,
 * and nothing overtakes a control message.
 */
final class LinkRoutes extends RouteBuilder {
  /** The endpoint for outgoing messages; see {@link MemberEndpoint#RECIPIENT_HEADER}. */
  static final String ENTRY = "direct:to-members";

  /** The ID of the inbound route. Starting it joins the cluster, so it is started last. */
  static final String INBOUND_ROUTE_ID = "in";

  /** A full queue blocks its producer, because a lost action could get a healthy node fenced. */
  private static final String QUEUE_OPTIONS = "?size=16384&blockWhenFull=true&pollTimeout=2000";

  private static final String TRANSMIT = "direct:transmit";

  /** One executor can occupy only two threads, one for each of its queues. */
  private static final String EXECUTORS =
      "seda:executors" + QUEUE_OPTIONS + "&concurrentConsumers=3";

  private static final String RELEASED_HEADER = "RulemakerReleased";
  private static final String ADDED_HEADER = "RulemakerAddedNs";
  private static final String TRAFFIC_HEADER = "RulemakerTraffic";

  private static final String SENDER_HEADER = "RulemakerFrom";

  private final String node;
  private final MemberEndpoint members;
  private final Listener listener;
  private final ExecutorThrottle throttle;
  private final BusCodec codec;
  private final QueueMeter control = new QueueMeter("control");
  private final QueueMeter bulkIn = new QueueMeter("bulk-in");
  private final QueueMeter bulkOut = new QueueMeter("bulk-out");
  private final Backlog incoming = new Backlog();
  private final Backlog outgoing = new Backlog();
  private volatile boolean closed;

  LinkRoutes(
      String node,
      MemberEndpoint members,
      Listener listener,
      ProducerTemplate producer,
      TaskTimer timers) {
    this.node = node;
    this.members = members;
    this.listener = listener;
    this.throttle =
        new ExecutorThrottle(
            () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
            timers,
            message -> producer.sendBodyAndHeader(EXECUTORS, message, RELEASED_HEADER, message));
    this.codec = new BusCodec(node, throttle::recordSent);
  }

  @Override
  public void configure() {
    errorHandler(noErrorHandler());
    configureOutbound();
    configureInbound();
  }

  private void configureOutbound() {
    from(ENTRY)
        .routeId("out")
        .process(this::prepare)
        .choice()
        .when(exchange -> outgoing.enter(recipient(exchange), traffic(exchange)))
        .to(entryOf(bulkOut))
        .otherwise()
        .to(TRANSMIT);
    fromQueue(bulkOut)
        .process(LinkRoutes::leaveRealTime)
        .doTry()
        .to(TRANSMIT)
        .doFinally()
        .process(exchange -> outgoing.leave(recipient(exchange), traffic(exchange)))
        .end();
    from(TRANSMIT).routeId("transmit").process(this::encode).to(members);
  }

  private void configureInbound() {
    from(members)
        .routeId(INBOUND_ROUTE_ID)
        .autoStartup(false)
        .process(this::classify)
        .choice()
        .when(this::isThrottled)
        .process(exchange -> throttle.offer((Arrival.Bytes) body(exchange)))
        .when(this::entersBulkIn)
        .to(entryOf(bulkIn))
        .otherwise()
        .to(entryOf(control));
    fromQueue(bulkIn)
        .process(LinkRoutes::leaveRealTime)
        .process(exchange -> decode(exchange, codec::decode))
        .to(entryOf(control))
        .process(exchange -> incoming.leave(sender(exchange), traffic(exchange)));
    from(EXECUTORS)
        .routeId("executors")
        .process(LinkRoutes::leaveRealTime)
        .process(exchange -> decode(exchange, this::decodeThrottled))
        .to(entryOf(control))
        .process(this::charge);
    fromQueue(control)
        .filter(exchange -> !closed)
        .process(exchange -> decode(exchange, codec::decode))
        .process(this::deliverToListener);
  }

  /** Defines a measured queue, and begins the route of the single thread that consumes it. */
  private RouteDefinition fromQueue(QueueMeter queue) {
    String uri = "seda:" + queue.name + QUEUE_OPTIONS;
    from(entryOf(queue))
        .routeId("to-" + queue.name)
        .process(exchange -> exchange.getMessage().setHeader(ADDED_HEADER, queue.add()))
        .to(uri);
    return from(uri)
        .routeId(queue.name)
        .process(exchange -> queue.remove((Long) exchange.getMessage().getHeader(ADDED_HEADER)));
  }

  /** At real-time priority, encoding or decoding a large message would starve the applications. */
  private static void leaveRealTime(Exchange exchange) {
    ThreadPriority.setCompute();
  }

  private static String entryOf(QueueMeter queue) {
    return "direct:" + queue.name;
  }

  List<QueueStatistics> queues() {
    return Stream.of(control, bulkIn, bulkOut, throttle.meter).map(QueueMeter::statistics).toList();
  }

  /** Waits until the bus has received all ordered messages that were sent so far. */
  void flush(long timeoutMs) {
    outgoing.awaitEmpty(timeoutMs);
  }

  /**
   * Discards further arrivals, because the listener must not be called after the link has closed.
   */
  void closeInbound() {
    closed = true;
    throttle.retain(Set.of());
  }

  private static Object body(Exchange exchange) {
    return exchange.getMessage().getBody();
  }

  private static String recipient(Exchange exchange) {
    return (String) exchange.getMessage().getHeader(MemberEndpoint.RECIPIENT_HEADER);
  }

  private static String sender(Exchange exchange) {
    return (String) exchange.getMessage().getHeader(SENDER_HEADER);
  }

  private static Traffic traffic(Exchange exchange) {
    return (Traffic) exchange.getMessage().getHeader(TRAFFIC_HEADER);
  }

  private void prepare(Exchange exchange) {
    Outgoing message = codec.prepare((Message) body(exchange));
    exchange.getMessage().setBody(message);
    exchange.getMessage().setHeader(TRAFFIC_HEADER, message.traffic);
  }

  private void encode(Exchange exchange) {
    Outgoing next = (Outgoing) body(exchange);
    exchange.getMessage().setBody(next.bytes());
    if (next.message instanceof ForwardResponse response) {
      throttle.recordResponse(recipient(exchange), response.id());
    }
  }

  private void classify(Exchange exchange) {
    Traffic traffic = Traffic.ORDERED;
    if (body(exchange) instanceof Arrival.Bytes bytes) {
      traffic = BusCodec.trafficOf(bytes.body());
      exchange.getMessage().setHeader(SENDER_HEADER, bytes.sender());
    } else if (body(exchange) instanceof Arrival.View seen) {
      throttle.retain(Set.copyOf(seen.view().members()));
    }
    exchange.getMessage().setHeader(TRAFFIC_HEADER, traffic);
  }

  /** A view has no sender, and must follow the last messages of a node that has left. */
  private boolean entersBulkIn(Exchange exchange) {
    String sender = sender(exchange);
    return sender == null
        ? incoming.enterAfterAll(null)
        : incoming.enter(sender, traffic(exchange));
  }

  private boolean isThrottled(Exchange exchange) {
    return body(exchange) instanceof Arrival.Bytes bytes
        && !bytes.sender().equals(node)
        && (listener.isExecutor(bytes.sender()) || throttle.holds(bytes.sender()));
  }

  private void decode(Exchange exchange, Function<Arrival.Bytes, Incoming> decoder) {
    if (body(exchange) instanceof Arrival.Bytes bytes) {
      exchange.getMessage().setBody(decoder.apply(bytes));
    }
  }

  /** A node counts as an executor until this one has learned that it was added as a member. */
  private Incoming decodeThrottled(Arrival.Bytes bytes) {
    Incoming received =
        listener.isExecutor(bytes.sender()) ? codec.decodeFromExecutor(bytes) : codec.decode(bytes);
    throttle.recordDecoded(bytes, received.message());
    return received;
  }

  private void charge(Exchange exchange) {
    Incoming received = (Incoming) body(exchange);
    Arrival.Bytes released = (Arrival.Bytes) exchange.getMessage().getHeader(RELEASED_HEADER);
    throttle.charge(released, received.message(), received.bytes());
  }

  private void deliverToListener(Exchange exchange) {
    Object arrival = body(exchange);
    if (arrival instanceof Arrival.View seen) {
      listener.viewed(seen.view());
    } else if (arrival instanceof Arrival.Outranked outranked) {
      listener.outranked(outranked.why());
    } else if (arrival instanceof Arrival.Removed) {
      listener.removed();
    } else if (arrival instanceof Arrival.Duplicate second) {
      listener.duplicated(second.node(), second.origin());
    } else if (arrival instanceof Arrival.Refused) {
      listener.refused();
    } else if (arrival instanceof Arrival.Links state) {
      listener.linked(state.links());
    } else if (arrival instanceof Arrival.NearlyLost silence) {
      listener.nearlyLost(silence.miss());
    } else if (arrival instanceof Incoming received && received.message() != null) {
      listener.received(received.sender(), received.message());
    }
  }
}
