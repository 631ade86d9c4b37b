package io.rulemaker.scenarios.virtual;

import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The simulated network between the services. The network provides only the guarantees of {@link
 * io.rulemaker.controller.port.ClusterLink}: each sender's messages stay in order, but neither
 * delivery nor a common view is guaranteed. Each endpoint detects joins and failures independently
 * and with a delay.
 */
public final class SimulatedNetwork {
  /** The number of recent messages that are retained for tests and fuzzers. */
  private static final int MAX_RETAINED_MESSAGES = 300;

  private final VirtualTime time;
  private final RandomChoices random;
  private final Trace trace;
  private final List<Endpoint> endpoints = new ArrayList<>();
  private final Set<Link> cut = new HashSet<>();
  private final Map<Channel, Deque<Runnable>> held = new HashMap<>();
  private final Map<Channel, Long> lastArrivalMs = new HashMap<>();
  private final Deque<Message> sent = new ArrayDeque<>();
  private final Map<String, Long> extraLatencyMs = new HashMap<>();
  private final Set<String> frozenViews = new HashSet<>();

  /** The isolated machines. A machine appears several times if its faults overlap. */
  private final List<String> isolated = new ArrayList<>();

  private Set<String> cutOff = Set.of();
  private boolean brokers;
  private Endpoint transactionOwner;
  private int duplicatesPermille;
  private boolean acceptsUnknownSenders = true;
  private int dropPermille;
  private long slowestMs = 3;
  private long attachCount;

  /** A directed link between two machines. */
  private record Link(String from, String to) {}

  /** A directed link between two endpoints, which are compared by identity. */
  private record Channel(Endpoint from, Endpoint to) {}

  /** The network's interface to a service. */
  public interface Receiver {
    void viewed(ClusterView view);

    void received(String sender, Message message);

    /**
     * Called when the brokers reject this leader's message because another member has become the
     * leader.
     */
    default void outranked() {}

    /** Returns whether the service is responsive. A paused process is not. */
    boolean responds();

    /** Returns this service's failure timeout, in ms. */
    long failureTimeoutMs();
  }

  /** The network endpoint of one service, from the time it joins until it exits. */
  public final class Endpoint {
    private final String machine;
    private final Receiver receiver;
    private final long joinOrder = ++attachCount;
    private final Set<Endpoint> view = new LinkedHashSet<>();
    private final Map<Endpoint, Boolean> pendingChanges = new HashMap<>();
    private boolean attached = true;
    private boolean viewUpdatePending;
    private boolean brokersDisconnected;
    private boolean leads;
    private long views;

    private Endpoint(String machine, Receiver receiver) {
      this.machine = machine;
      this.receiver = receiver;
    }

    /** Returns the names of all connected members, oldest first. */
    List<String> members() {
      return view.stream()
          .sorted(Comparator.comparingLong(e -> e.joinOrder))
          .map(e -> e.machine)
          .distinct()
          .toList();
    }

    /** Sends a message to one member. The message is dropped if that member is not in the view. */
    void send(String to, Message message) {
      Endpoint target =
          view.stream()
              .filter(end -> end.machine.equals(to))
              .max(Comparator.comparingLong(end -> end.joinOrder))
              .orElse(null);
      if (target != null && attached) {
        SimulatedNetwork.this.send(this, target, message);
      }
    }

    /**
     * Sets whether this service is the leader. With Kafka, a new leader takes over the
     * transactional id, and the previous leader is rejected the next time it uses that id.
     */
    void setLeader(boolean now) {
      boolean connected = brokers && !isolated.contains(machine);
      if (connected && now && !leads) {
        transactionOwner = this;
      } else if (connected && now && transactionOwner != this) {
        time.after(0, receiver::outranked);
      }
      leads = now && (connected || leads);
    }

    /** Leaves the network. Other endpoints detect a graceful exit sooner than a crash. */
    void detach(boolean graceful) {
      attached = false;
      endpoints.remove(this);
      held.keySet().removeIf(channel -> channel.from == this || channel.to == this);
      for (Endpoint other : endpoints) {
        other.detectChange(this, graceful ? random.between(1, 20) : random.exitDetectionMs());
      }
    }

    /** Returns whether messages from the other endpoint reach this one. */
    private boolean receivesFrom(Endpoint other) {
      return other == this
          || (other.attached && other.receiver.responds() && !isCut(other.machine, machine));
    }

    /** Detects a change in another endpoint's reachability after a delay. */
    private void detectChange(Endpoint other, long delayMs) {
      boolean reachable = receivesFrom(other);
      if (frozenViews.contains(machine)
          || isDisconnectedFromBrokers()
          || reachable == pendingChanges.getOrDefault(other, view.contains(other))) {
        return;
      }
      pendingChanges.put(other, reachable);
      time.after(
          delayMs,
          () -> {
            if (attached && pendingChanges.getOrDefault(other, !reachable) == reachable) {
              pendingChanges.remove(other);
              apply(other, reachable);
            }
          });
    }

    /**
     * Returns whether this endpoint is disconnected from the brokers and therefore cannot track
     * other endpoints.
     */
    private boolean isDisconnectedFromBrokers() {
      return brokers && (brokersDisconnected || isolated.contains(machine));
    }

    /** Rebuilds the view if the connection to the brokers has been lost or restored. */
    private void checkBrokers() {
      boolean lost = isolated.contains(machine);
      if (attached && view.contains(this) && lost != brokersDisconnected) {
        brokersDisconnected = lost;
        pendingChanges.clear();
        view.clear();
        endpoints.stream()
            .filter(e -> receivesFrom(e) && (e == this || e.view.contains(e)))
            .toList()
            .forEach(view::add);
        scheduleViewUpdate();
      }
    }

    private void apply(Endpoint other, boolean reachable) {
      if (reachable) {
        // A new incarnation of a service replaces the previous one within a single view.
        view.removeIf(
            e -> e != this && e.machine.equals(other.machine) && e.joinOrder < other.joinOrder);
        view.add(other);
      } else {
        view.remove(other);
        if (!brokers) {
          held.remove(new Channel(this, other));
        }
      }
      scheduleViewUpdate();
    }

    /** Schedules a view update, coalescing changes that occur close together. */
    private void scheduleViewUpdate() {
      if (!viewUpdatePending) {
        viewUpdatePending = true;
        time.after(random.between(0, 20), this::deliverView);
      }
    }

    private void deliverView() {
      viewUpdatePending = false;
      if (attached) {
        boolean disconnected = brokersDisconnected || cutOff.contains(machine);
        receiver.viewed(new ClusterView(++views, members(), disconnected));
      }
    }
  }

  public SimulatedNetwork(VirtualTime time, RandomChoices random, Trace trace) {
    this.time = time;
    this.random = random;
    this.trace = trace;
  }

  /** Attaches a service, which receives its first view after a short delay. */
  public Endpoint attach(String machine, Receiver receiver) {
    Endpoint end = new Endpoint(machine, receiver);
    endpoints.add(end);
    time.after(
        random.between(50, 600),
        () -> {
          if (end.attached) {
            end.view.add(end);
            if (brokers) {
              end.checkBrokers();
            }
            end.scheduleViewUpdate();
            scheduleReachabilityChecks();
          }
        });
    return end;
  }

  /** Sets the maximum message latency, in ms. */
  public void slowestMs(long ms) {
    slowestMs = ms;
  }

  /** Returns the longest time that a message and its response take, in ms. */
  long maxRoundTripMs() {
    return 2 * slowestMs;
  }

  /** Sets whether services receive messages from senders outside their view; true by default. */
  public void setAcceptsUnknownSenders(boolean accepts) {
    acceptsUnknownSenders = accepts;
  }

  /** Sets the rate of message loss between connected endpoints, per 1000 messages. */
  public void loses(int permille) {
    dropPermille = permille;
  }

  /** Sets the rate of duplicates per 1000 messages. Duplicates arrive up to two seconds late. */
  public void setDuplicateRate(int permille) {
    duplicatesPermille = permille;
  }

  /**
   * Routes all messages through Kafka brokers. Machines then have no direct links that could fail.
   * An isolated machine detects that it has lost the brokers, and its messages are delayed, not
   * dropped.
   */
  public void useBrokers() {
    brokers = true;
  }

  public boolean usesBrokers() {
    return brokers;
  }

  /** Drops all messages from one machine to another; has no effect with brokers. */
  public void cut(String from, String to) {
    if (!brokers) {
      cut.add(new Link(from, to));
      scheduleReachabilityChecks();
    }
  }

  /**
   * Disconnects a machine from all other machines and from the brokers, until {@link #reconnect}.
   */
  public void isolate(String machine) {
    isolated.add(machine);
    for (Endpoint end : endpoints) {
      if (brokers && end.machine.equals(machine)) {
        end.pendingChanges.clear();
        time.after(end.receiver.failureTimeoutMs(), end::checkBrokers);
      }
    }
    scheduleReachabilityChecks();
  }

  /**
   * Undoes one call of {@link #isolate}. A machine that was isolated several times must be
   * reconnected as many times.
   */
  public void reconnect(String machine) {
    if (!isolated.remove(machine)) {
      return;
    }
    for (Endpoint end : endpoints) {
      deliverHeld(new Link(machine, end.machine));
      deliverHeld(new Link(end.machine, machine));
      if (brokers && end.machine.equals(machine)) {
        time.after(random.between(50, 900), end::checkBrokers);
      }
    }
    scheduleReachabilityChecks();
  }

  /** Returns whether two machines can exchange messages in both directions. */
  public boolean areConnected(String one, String other) {
    return one.equals(other) || !(isCut(one, other) || isCut(other, one));
  }

  /** Returns whether any link is cut or any machine is isolated. */
  public boolean isCut() {
    return !cut.isEmpty() || !cutOff.isEmpty() || !isolated.isEmpty();
  }

  private boolean isCut(String from, String to) {
    return cut.contains(new Link(from, to))
        || cutOff.contains(from)
        || cutOff.contains(to)
        || isolated.contains(from)
        || isolated.contains(to);
  }

  /** Returns whether every endpoint has joined and no view change is pending. */
  public boolean isSettled() {
    return endpoints.stream()
        .allMatch(
            end ->
                end.view.contains(end) && end.pendingChanges.isEmpty() && !end.viewUpdatePending);
  }

  /** Adds latency, in ms, to messages from and to a machine. */
  public void slow(String machine, long byMs) {
    extraLatencyMs.put(machine, byMs);
  }

  /** Suspends or resumes updates of a machine's view. */
  public void setViewFrozen(String machine, boolean frozen) {
    if (frozen) {
      frozenViews.add(machine);
    } else if (frozenViews.remove(machine)) {
      scheduleReachabilityChecks();
    }
  }

  /**
   * Disconnects the given machines from the message brokers and reconnects all other machines.
   * Views change without a detection delay.
   */
  public void cutOff(Set<String> machines) {
    cutOff = Set.copyOf(machines);
    for (Endpoint end : endpoints) {
      if (!frozenViews.contains(end.machine)) {
        List.copyOf(end.view).stream()
            .filter(e -> !end.receivesFrom(e))
            .forEach(e -> end.apply(e, false));
        endpoints.stream().filter(end::receivesFrom).forEach(e -> end.apply(e, true));
      }
    }
  }

  /** Restores all cut links of a machine and removes its added latency. */
  public void heal(String machine) {
    extraLatencyMs.remove(machine);
    for (Link link : List.copyOf(cut)) {
      if (link.from.equals(machine) || link.to.equals(machine)) {
        heal(link.from, link.to);
      }
    }
  }

  /** Restores all cut links and ends all isolations. */
  public void heal() {
    List.copyOf(isolated).forEach(this::reconnect);
    List<Link> healed = List.copyOf(cut);
    cut.clear();
    healed.stream().sorted(Comparator.comparing(Link::toString)).forEach(this::deliverHeld);
    scheduleReachabilityChecks();
  }

  /** Restores the link from one machine to another. */
  public void heal(String from, String to) {
    Link link = new Link(from, to);
    if (cut.remove(link)) {
      deliverHeld(link);
      scheduleReachabilityChecks();
    }
  }

  private void deliverHeld(Link link) {
    List<Channel> channels =
        held.keySet().stream()
            .filter(
                channel ->
                    channel.from.machine.equals(link.from) && channel.to.machine.equals(link.to))
            .sorted(
                Comparator.comparingLong(
                    channel -> channel.from.joinOrder * 100_000 + channel.to.joinOrder))
            .toList();
    channels.forEach(
        channel -> held.remove(channel).forEach(delivery -> scheduleDelivery(channel, delivery)));
  }

  /** Makes each service detect, after a delay, which other services are reachable. */
  public void scheduleReachabilityChecks() {
    for (Endpoint end : endpoints) {
      if (!end.view.contains(end)) {
        continue; // The endpoint has not joined yet.
      }
      Set<Endpoint> others = new LinkedHashSet<>(end.view);
      others.addAll(endpoints);
      for (Endpoint other : others) {
        boolean known = end.view.contains(other);
        if (other == end || (!known && !other.view.contains(other))) {
          continue;
        }
        end.detectChange(
            other,
            known ? random.lossMs(end.receiver.failureTimeoutMs()) : random.between(50, 900));
      }
    }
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

  private void send(Endpoint from, Endpoint to, Message message) {
    sent.add(message);
    if (sent.size() > MAX_RETAINED_MESSAGES) {
      sent.remove();
    }
    Channel channel = new Channel(from, to);
    scheduleDelivery(
        channel,
        () -> {
          boolean reachable = acceptsUnknownSenders || to.view.contains(from);
          boolean lost = dropPermille > 0 && from != to && random.permille(dropPermille);
          if (to.attached && reachable && !lost) {
            to.receiver.received(from.machine, message);
            duplicate(from, to, message);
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
            if (to.attached && !isCut(from.machine, to.machine)) {
              to.receiver.received(from.machine, message);
            }
          });
    }
  }

  private void scheduleDelivery(Channel channel, Runnable delivery) {
    long delayMs =
        channel.from == channel.to
            ? 0
            : random.messageLatencyMs(slowestMs)
                + extraLatencyMs.getOrDefault(channel.from.machine, 0L)
                + extraLatencyMs.getOrDefault(channel.to.machine, 0L);
    long arrivalMs = Math.max(time.nowMs() + delayMs, lastArrivalMs.getOrDefault(channel, 0L));
    lastArrivalMs.put(channel, arrivalMs);
    time.after(arrivalMs - time.nowMs(), () -> completeDelivery(channel, delivery));
  }

  private void completeDelivery(Channel channel, Runnable delivery) {
    if (channel.from == channel.to || !isCut(channel.from.machine, channel.to.machine)) {
      delivery.run();
    } else if (channel.from.attached && (brokers || channel.from.view.contains(channel.to))) {
      held.computeIfAbsent(channel, w -> new ArrayDeque<>()).add(delivery);
    } else {
      logLoss(channel);
    }
  }

  private void logLoss(Channel channel) {
    trace.log(channel.to.machine, () -> "a message from " + channel.from.machine + " was lost");
  }
}
