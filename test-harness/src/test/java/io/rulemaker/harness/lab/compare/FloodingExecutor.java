package io.rulemaker.harness.lab.compare;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.WireFormat;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A compromised executor. It uses the key and settings of its host, and writes to its connections
 * as fast as it can, without the routes of a node service. Every second, it prints how many
 * messages it has offered to each member, and how many requests were answered.
 */
final class FloodingExecutor {
  private static final String INSTANCE = "flood";
  private static final long TERM_INCREMENT = 1_000;

  // The first byte on the bus. The executor claims the highest priority for all its messages.
  private static final byte CONTROL = 0;
  private static final byte BULK_RESPONSE = 4;

  private final WireFormat wire = new WireFormat();
  private final CountDownLatch registered = new CountDownLatch(1);
  private final AtomicLong offered = new AtomicLong();
  private final AtomicLong answered = new AtomicLong();
  private final NodeConfig config;
  private final MemberChannel channel;
  private volatile long term;

  private FloodingExecutor(NodeConfig config) throws NodeConfig.ConfigException {
    this.config = config;
    this.channel = config.bus().channel(config);
  }

  /** Floods the members until it is killed. The argument specifies whether to raise the term. */
  public static void main(String[] args) throws Exception {
    FloodingExecutor executor = new FloodingExecutor(NodeConfigReader.read(NodeConfig.FILE));
    executor.channel.open(executor::receive);
    while (!executor.registered.await(1, TimeUnit.SECONDS)) {
      executor.register(executor.term);
    }
    executor.flood(Boolean.parseBoolean(args[0]));
  }

  private void flood(boolean raisesTerm) {
    long reportDueMs = 0;
    for (long round = 1; ; round++) {
      send(new MemberMessage.ForwardRequest(2 * round, new Command.Query()));
      Command change = new Command.SubmitEvent(attribute("requested", round));
      send(new MemberMessage.ForwardRequest(2 * round + 1, change));
      send(new MemberMessage.Report(INSTANCE, round, attribute("reported", round), null));
      register(term);
      if (raisesTerm) {
        register(term + TERM_INCREMENT);
      }
      if (System.currentTimeMillis() >= reportDueMs) {
        reportDueMs = System.currentTimeMillis() + 1_000;
        System.out.println("offered " + offered + " answered " + answered);
      }
    }
  }

  private Event attribute(String name, long value) {
    return new Event.AttributeChanged(config.node(), name, String.valueOf(value), false, null);
  }

  private void register(long inTerm) {
    send(
        new MemberMessage.RegisterExecutor(
            inTerm, INSTANCE, false, 0, List.of(), List.of(), List.of()));
  }

  private void send(Message message) {
    byte[] json = wire.write(new Envelope(config.node(), offered.incrementAndGet(), message));
    byte[] body = ByteBuffer.allocate(1 + json.length).put(CONTROL).put(json).array();
    config.members().keySet().forEach(member -> channel.send(member, body));
  }

  private void receive(MemberChannel.Arrival arrival) {
    if (arrival instanceof MemberChannel.Arrival.Bytes bytes) {
      if (bytes.body()[0] == BULK_RESPONSE) {
        answered.incrementAndGet(); // Decoding it would slow the flood.
        return;
      }
      try {
        byte[] json = Arrays.copyOfRange(bytes.body(), 1, bytes.body().length);
        wire.read(json).map(Envelope::message).ifPresent(this::handle);
      } catch (WireFormat.WireException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private void handle(Message message) {
    if (message instanceof MemberMessage.Heartbeat heartbeat) {
      term = heartbeat.term();
    } else if (message instanceof MemberMessage.RegisterExecutorResponse) {
      registered.countDown();
    } else if (message instanceof MemberMessage.ForwardResponse) {
      answered.incrementAndGet();
    }
  }
}
