package io.rulemaker.simulator;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberMessage.Dispatch;
import io.rulemaker.membership.Traffic;
import io.rulemaker.simulator.SimulatedNetwork.Link;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Carries the messages of a {@link SimulatedNetwork}, with random latency, loss and duplication. A
 * message on a cut link is held for as long as its sender would retransmit it.
 */
public final class MessageDelivery {
  /** The number of recent messages that are retained for tests and fuzzers. */
  private static final int MAX_RETAINED_MESSAGES = 300;

  /** The longest time to replace a stalled connection once its link works again, in ms. */
  private static final int MAX_RECONNECT_MS = 250;

  private final SimulatedNetwork network;
  private final VirtualTime time;
  private final RandomChoices random;
  private final Trace trace;
  private final Map<Channel, Deque<Runnable>> held = new HashMap<>();
  private final Map<Channel, Long> lastArrivalMs = new HashMap<>();
  private final Deque<Message> sent = new ArrayDeque<>();
  private final Map<String, Long> extraLatencyMs = new HashMap<>();
  private final Set<Class<? extends Message>> lostTypes = new HashSet<>();

  /** The messages of each sender whose delivery is suspended, oldest first. */
  private final Map<String, List<Runnable>> suspended = new HashMap<>();

  private int duplicatesPermille;
  private boolean acceptsUnknownSenders = true;
  private int dropPermille;
  private long slowestMs = 3;

  /** A directed link between two endpoints, which are compared by identity. */
  private record Channel(Endpoint from, Endpoint to) {}

  MessageDelivery(SimulatedNetwork network, VirtualTime time, RandomChoices random, Trace trace) {
    this.network = network;
    this.time = time;
    this.random = random;
    this.trace = trace;
  }

  /** Sets the maximum message latency, in ms. */
  public void slowestMs(long ms) {
    slowestMs = ms;
  }

  /** Returns the longest time that a message and its response take, in ms. */
  long maxRoundTripMs() {
    if (!suspended.isEmpty()) {
      return Long.MAX_VALUE;
    }
    long ms = slowestMs;
    for (long extraMs : extraLatencyMs.values()) {
      ms += extraMs;
    }
    return 2 * ms;
  }

  /** Returns whether messages of a machine can be lost, or take longer than a time in ms. */
  boolean isUnreliable(String machine, long toleratedMs) {
    return dropPermille > 0
        || isSuspended(machine)
        || slowestMs + extraLatencyMs.getOrDefault(machine, 0L) > toleratedMs;
  }

  /** Sets whether services receive messages from senders outside their view; true by default. */
  public void setAcceptsUnknownSenders(boolean accepts) {
    acceptsUnknownSenders = accepts;
  }

  /** Sets the rate of message loss between connected endpoints, per 1000 messages. */
  public void loses(int permille) {
    dropPermille = permille;
  }

  /** Loses all further messages of a type. */
  public void losesAll(Class<? extends Message> type) {
    lostTypes.add(type);
  }

  /** Undoes {@link #losesAll}. */
  public void delivers(Class<? extends Message> type) {
    lostTypes.remove(type);
  }

  /** Sets the rate of duplicates per 1000 messages. Duplicates arrive up to two seconds late. */
  public void setDuplicateRate(int permille) {
    duplicatesPermille = permille;
  }

  /** Adds latency, in ms, to messages from and to a machine. */
  public void slow(String machine, long byMs) {
    extraLatencyMs.put(machine, byMs);
  }

  /**
   * Delays the messages of a machine, including those in flight. They arrive even if it has failed.
   */
  public void suspend(String sender) {
    suspended.putIfAbsent(sender, new ArrayList<>());
  }

  public boolean isSuspended(String sender) {
    return suspended.containsKey(sender);
  }

  /** Delivers the messages that {@link #suspend} has delayed. */
  public void resume(String sender) {
    Optional.ofNullable(suspended.remove(sender)).ifPresent(late -> late.forEach(Runnable::run));
  }

  /** Returns the last retained operation that was sent to a node. */
  public Optional<Message> lastOperation() {
    return sent.stream()
        .map(Dispatch::unwrap)
        .filter(Effect.PerformOperation.class::isInstance)
        .reduce((one, later) -> later);
  }

  public Optional<Message> lastMessageOfType(Class<? extends Message> kind) {
    return sent.stream().filter(kind::isInstance).reduce((one, later) -> later);
  }

  /**
   * Picks a message type at random and returns the latest retained message of that type. Picking by
   * type keeps frequent messages such as heartbeats from dominating.
   */
  public Optional<Message> randomRetainedMessage(RandomChoices rng) {
    List<? extends Class<? extends Message>> kinds =
        sent.stream().map(Message::getClass).distinct().toList();
    return kinds.isEmpty() ? Optional.empty() : lastMessageOfType(rng.pick(kinds));
  }

  void send(Endpoint from, Endpoint to, Message message) {
    sent.add(message);
    if (sent.size() > MAX_RETAINED_MESSAGES) {
      sent.remove();
    }
    Channel channel = new Channel(from, to);
    scheduleDelivery(
        channel,
        () -> {
          boolean reachable = acceptsUnknownSenders || to.sees(from);
          boolean lost = dropPermille > 0 && from != to && random.permille(dropPermille);
          if (to.isAttached() && reachable && !lost && !lostTypes.contains(message.getClass())) {
            to.tracker().handleMessage(from);
            to.deliver(
                from,
                Traffic.of(message),
                () -> {
                  to.receiver().received(from.machine(), message);
                  duplicate(from, to, message);
                });
          } else {
            logLoss(channel);
          }
        });
  }

  private void duplicate(Endpoint from, Endpoint to, Message message) {
    if (duplicatesPermille > 0 && from != to && random.permille(duplicatesPermille)) {
      time.after(
          random.skewedLow(0, 2_000),
          () -> {
            if (to.isAttached() && !network.isCut(from.machine(), to.machine())) {
              to.receiver().received(from.machine(), message);
            }
          });
    }
  }

  /** Sends a datagram, which is never retransmitted, and may overtake messages. */
  public void sendDatagram(Endpoint from, Endpoint to, Runnable arrival) {
    if (!network.isCut(from.machine(), to.machine())
        && !(dropPermille > 0 && random.permille(dropPermille))) {
      time.after(latencyMs(from, to), arrival);
    }
  }

  private long latencyMs(Endpoint from, Endpoint to) {
    return random.messageLatencyMs(slowestMs)
        + extraLatencyMs.getOrDefault(from.machine(), 0L)
        + extraLatencyMs.getOrDefault(to.machine(), 0L);
  }

  private void scheduleDelivery(Channel channel, Runnable delivery) {
    long delayMs = channel.from == channel.to ? 0 : latencyMs(channel.from, channel.to);
    long arrivalMs = Math.max(time.nowMs() + delayMs, lastArrivalMs.getOrDefault(channel, 0L));
    lastArrivalMs.put(channel, arrivalMs);
    time.after(arrivalMs - time.nowMs(), () -> completeDelivery(channel, delivery));
  }

  private void completeDelivery(Channel channel, Runnable delivery) {
    if (channel.from != channel.to && suspended.containsKey(channel.from.machine())) {
      suspended.get(channel.from.machine()).add(() -> completeDelivery(channel, delivery));
    } else if (channel.from == channel.to
        || !network.isCut(channel.from.machine(), channel.to.machine())) {
      delivery.run();
    } else if (channel.from.isAttached()
        && (network.usesBrokers() || channel.from.sees(channel.to))) {
      held.computeIfAbsent(channel, w -> new ArrayDeque<>()).add(delivery);
    } else {
      logLoss(channel);
    }
  }

  private void logLoss(Channel channel) {
    trace.log(channel.to.machine(), () -> "a message from " + channel.from.machine() + " was lost");
  }

  /** Sends the messages that were held while a link was cut. */
  void deliverHeld(Link link) {
    List<Channel> channels =
        held.keySet().stream()
            .filter(
                channel ->
                    channel.from.machine().equals(link.from())
                        && channel.to.machine().equals(link.to()))
            .sorted(
                Comparator.comparingLong(
                    channel -> channel.from.joinOrder() * 100_000 + channel.to.joinOrder()))
            .toList();
    for (Channel channel : channels) {
      lastArrivalMs.merge(channel, time.nowMs() + random.between(0, MAX_RECONNECT_MS), Math::max);
      held.remove(channel).forEach(delivery -> scheduleDelivery(channel, delivery));
    }
  }

  /** Discards the held messages from and to an endpoint. */
  void discardHeld(Endpoint end) {
    held.keySet().removeIf(channel -> channel.from == end || channel.to == end);
    // Past arrivals delay nothing, and would keep every exited service reachable.
    lastArrivalMs.values().removeIf(arrivalMs -> arrivalMs <= time.nowMs());
  }

  void discardHeld(Endpoint from, Endpoint to) {
    held.remove(new Channel(from, to));
  }
}
