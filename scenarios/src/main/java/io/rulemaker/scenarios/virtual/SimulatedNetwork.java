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
 * The simulated network between the services. It provides only the guarantees of {@link
 * io.rulemaker.controller.port.ClusterLink}: each sender's messages stay in order, but neither
 * delivery nor a common view is guaranteed. Each endpoint detects joins and failures independently
 * and with a delay.
 */
public final class SimulatedNetwork {
  /** The number of recent messages that are kept for tests. */
  private static final int REMEMBERED = 300;

  private final VirtualTime time;
  private final RandomChoices random;
  private final Trace trace;
  private final List<End> ends = new ArrayList<>();
  private final Set<Line> cut = new HashSet<>();
  private final Map<Way, Deque<Runnable>> held = new HashMap<>();
  private final Map<Way, Long> lastArrivalMs = new HashMap<>();
  private final Deque<Message> sent = new ArrayDeque<>();
  private final Map<String, Long> extraLatencyMs = new HashMap<>();
  private final Set<String> unaware = new HashSet<>();

  /** The isolated machines. A machine appears several times if its faults overlap. */
  private final List<String> isolated = new ArrayList<>();

  private Set<String> cutOff = Set.of();
  private boolean brokers;
  private End transactionOwner;
  private int duplicatesPermille;
  private boolean acceptsUnknownSenders = true;
  private int dropPermille;
  private long slowestMs = 3;
  private long numbers;

  /** A directed link between two machines. */
  private record Line(String from, String to) {}

  /** A directed link between two endpoints, which are compared by identity. */
  private record Way(End from, End to) {}

  /** The network's interface to a service. */
  public interface Receiver {
    void viewed(ClusterView view);

    void received(String sender, Message message);

    /**
     * Called when the brokers reject a message of this leader because another member has become
     * leader.
     */
    default void outranked() {}

    /** Returns whether the service is responsive. A paused process is not. */
    boolean responds();

    /** Returns this service's failure timeout, in ms. */
    long failureTimeoutMs();
  }

  /** The network endpoint of one service, from the time it joins until it exits. */
  public final class End {
    private final String machine;
    private final Receiver receiver;
    private final long born = ++numbers;
    private final Set<End> sees = new LinkedHashSet<>();
    private final Map<End, Boolean> expected = new HashMap<>();
    private boolean attached = true;
    private boolean viewUpdatePending;
    private boolean brokersDisconnected;
    private boolean leads;
    private long views;

    private End(String machine, Receiver receiver) {
      this.machine = machine;
      this.receiver = receiver;
    }

    /** Returns the names of all connected members, oldest first. */
    List<String> members() {
      return sees.stream()
          .sorted(Comparator.comparingLong(e -> e.born))
          .map(e -> e.machine)
          .distinct()
          .toList();
    }

    /** Sends a message to one member. The message is dropped if that member is not in the view. */
    void send(String to, Message message) {
      End target = null;
      for (End end : sees) {
        if (end.machine.equals(to) && (target == null || end.born > target.born)) {
          target = end;
        }
      }
      if (target != null && attached) {
        SimulatedNetwork.this.send(this, target, message);
      }
    }

    /**
     * Sets whether this service is the leader. With brokers, a new leader takes over the
     * transactional id, and its predecessor finds out the next time it uses the id.
     */
    void lead(boolean now) {
      boolean connected = brokers && !isolated.contains(machine);
      if (connected && now && !leads) {
        transactionOwner = this;
      } else if (connected && now && transactionOwner != this) {
        time.after(0, receiver::outranked);
      }
      leads = now && (connected || leads);
    }

    /**
     * Leaves the network, either gracefully, which the others detect almost immediately, or because
     * the process died.
     */
    void detach(boolean orderly) {
      attached = false;
      ends.remove(this);
      held.keySet().removeIf(way -> way.from == this || way.to == this);
      for (End other : ends) {
        other.notice(this, orderly ? random.between(1, 20) : random.exitDetectionMs());
      }
    }

    /** Returns whether messages from the other endpoint reach this one. */
    private boolean receivesFrom(End other) {
      return other == this
          || (other.attached && other.receiver.responds() && !isCut(other.machine, machine));
    }

    /**
     * Schedules this endpoint to detect a change in another endpoint's reachability after a delay.
     */
    private void notice(End other, long delayMs) {
      boolean reachable = receivesFrom(other);
      if (unaware.contains(machine)
          || isDisconnectedFromBrokers()
          || reachable == expected.getOrDefault(other, sees.contains(other))) {
        return;
      }
      expected.put(other, reachable);
      time.after(
          delayMs,
          () -> {
            if (attached && expected.getOrDefault(other, !reachable) == reachable) {
              expected.remove(other);
              apply(other, reachable);
            }
          });
    }

    /**
     * Returns whether this endpoint is disconnected from the brokers and so cannot track the
     * presence of others.
     */
    private boolean isDisconnectedFromBrokers() {
      return brokers && (brokersDisconnected || isolated.contains(machine));
    }

    /** Rebuilds the view if the connection to the brokers has been lost or restored. */
    private void checkBrokers() {
      boolean lost = isolated.contains(machine);
      if (attached && sees.contains(this) && lost != brokersDisconnected) {
        brokersDisconnected = lost;
        expected.clear();
        sees.clear();
        ends.stream()
            .filter(e -> receivesFrom(e) && (e == this || e.sees.contains(e)))
            .toList()
            .forEach(sees::add);
        scheduleViewUpdate();
      }
    }

    private void apply(End other, boolean reachable) {
      if (reachable) {
        // A new incarnation of a service replaces the previous one within a single view.
        sees.removeIf(e -> e != this && e.machine.equals(other.machine) && e.born < other.born);
        sees.add(other);
      } else {
        sees.remove(other);
        if (!brokers) {
          held.remove(new Way(this, other));
        }
      }
      scheduleViewUpdate();
    }

    /** Schedules a view update, coalescing changes that occur close together. */
    private void scheduleViewUpdate() {
      if (!viewUpdatePending) {
        viewUpdatePending = true;
        time.after(
            random.between(0, 20),
            () -> {
              viewUpdatePending = false;
              if (attached) {
                receiver.viewed(
                    new ClusterView(
                        ++views, members(), brokersDisconnected || cutOff.contains(machine)));
              }
            });
      }
    }
  }

  public SimulatedNetwork(VirtualTime time, RandomChoices random, Trace trace) {
    this.time = time;
    this.random = random;
    this.trace = trace;
  }

  /** Attaches a service, which receives its first view after a short delay. */
  public End attach(String machine, Receiver receiver) {
    End end = new End(machine, receiver);
    ends.add(end);
    time.after(
        random.between(50, 600),
        () -> {
          if (end.attached) {
            end.sees.add(end);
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

  /**
   * Sets whether a service receives messages from senders that are not yet in its view. The default
   * is true.
   */
  public void setAcceptsUnknownSenders(boolean accepts) {
    acceptsUnknownSenders = accepts;
  }

  /** Sets how many of 1000 messages are lost even though both endpoints are connected. */
  public void loses(int permille) {
    dropPermille = permille;
  }

  /** Sets how many of 1000 messages are delivered a second time, up to two seconds later. */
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

  /** Returns whether messages travel through brokers. */
  public boolean usesBrokers() {
    return brokers;
  }

  /** Drops all messages from one machine to another; has no effect with brokers. */
  public void cut(String from, String to) {
    if (!brokers) {
      cut.add(new Line(from, to));
      scheduleReachabilityChecks();
    }
  }

  /** Disconnects a machine from all others and from the brokers, until {@link #reconnect}. */
  public void isolate(String machine) {
    isolated.add(machine);
    for (End end : ends) {
      if (brokers && end.machine.equals(machine)) {
        end.expected.clear();
        time.after(end.receiver.failureTimeoutMs(), end::checkBrokers);
      }
    }
    scheduleReachabilityChecks();
  }

  /** Ends one isolation of a machine. */
  public void reconnect(String machine) {
    if (!isolated.remove(machine)) {
      return;
    }
    for (End end : ends) {
      deliverHeld(new Line(machine, end.machine));
      deliverHeld(new Line(end.machine, machine));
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
    return cut.contains(new Line(from, to))
        || cutOff.contains(from)
        || cutOff.contains(to)
        || isolated.contains(from)
        || isolated.contains(to);
  }

  /** Returns whether every endpoint has joined and no view change is pending. */
  public boolean isSettled() {
    return ends.stream()
        .allMatch(
            end -> end.sees.contains(end) && end.expected.isEmpty() && !end.viewUpdatePending);
  }

  /** Adds latency, in ms, to messages from and to a machine. */
  public void slow(String machine, long byMs) {
    extraLatencyMs.put(machine, byMs);
  }

  /** Suspends or resumes updates of a machine's view. */
  public void setViewFrozen(String machine, boolean isUnaware) {
    if (isUnaware) {
      unaware.add(machine);
    } else if (unaware.remove(machine)) {
      scheduleReachabilityChecks();
    }
  }

  /**
   * Disconnects the given machines from the message brokers. They detect this immediately; all
   * other machines are connected.
   */
  public void cutOff(Set<String> machines) {
    cutOff = Set.copyOf(machines);
    for (End end : ends) {
      if (!unaware.contains(end.machine)) {
        List.copyOf(end.sees).stream()
            .filter(e -> !end.receivesFrom(e))
            .forEach(e -> end.apply(e, false));
        ends.stream().filter(end::receivesFrom).forEach(e -> end.apply(e, true));
      }
    }
  }

  /** Restores all cut links of a machine and removes its added latency. */
  public void heal(String machine) {
    extraLatencyMs.remove(machine);
    for (Line line : List.copyOf(cut)) {
      if (line.from.equals(machine) || line.to.equals(machine)) {
        heal(line.from, line.to);
      }
    }
  }

  /** Restores all cut links and ends all isolations. */
  public void heal() {
    List.copyOf(isolated).forEach(this::reconnect);
    List<Line> healed = List.copyOf(cut);
    cut.clear();
    healed.stream().sorted(Comparator.comparing(Line::toString)).forEach(this::deliverHeld);
    scheduleReachabilityChecks();
  }

  /** Restores the link from one machine to another. */
  public void heal(String from, String to) {
    Line line = new Line(from, to);
    if (cut.remove(line)) {
      deliverHeld(line);
      scheduleReachabilityChecks();
    }
  }

  private void deliverHeld(Line line) {
    List<Way> ways =
        held.keySet().stream()
            .filter(way -> way.from.machine.equals(line.from) && way.to.machine.equals(line.to))
            .sorted(Comparator.comparingLong(way -> way.from.born * 100_000 + way.to.born))
            .toList();
    ways.forEach(way -> held.remove(way).forEach(delivery -> scheduleDelivery(way, delivery)));
  }

  /** Schedules each service to detect, after a delay, which other services are reachable. */
  public void scheduleReachabilityChecks() {
    for (End end : ends) {
      if (!end.sees.contains(end)) {
        continue; // the endpoint has not joined yet
      }
      for (End other : union(end.sees, ends)) {
        boolean known = end.sees.contains(other);
        if (other == end || (!known && !other.sees.contains(other))) {
          continue;
        }
        end.notice(
            other,
            known ? random.lossMs(end.receiver.failureTimeoutMs()) : random.between(50, 900));
      }
    }
  }

  private static Set<End> union(Set<End> some, List<End> others) {
    Set<End> all = new LinkedHashSet<>(some);
    all.addAll(others);
    return all;
  }

  /** Returns the most recent retained message of the given type. */
  public Optional<Message> lastMessageOfType(Class<? extends Message> kind) {
    return sent.stream().filter(kind::isInstance).reduce((one, later) -> later);
  }

  /**
   * Returns the most recent retained message of a random type. The type is chosen first because
   * some types are far more frequent than others.
   */
  public Optional<Message> randomRetainedMessage(RandomChoices rng) {
    List<Class<?>> kinds =
        new ArrayList<>(new LinkedHashSet<Class<?>>(sent.stream().map(Object::getClass).toList()));
    if (kinds.isEmpty()) {
      return Optional.empty();
    }
    Class<?> kind = rng.pick(kinds);
    return sent.stream().filter(kind::isInstance).reduce((one, later) -> later);
  }

  private void send(End from, End to, Message message) {
    sent.add(message);
    if (sent.size() > REMEMBERED) {
      sent.remove();
    }
    Way way = new Way(from, to);
    scheduleDelivery(
        way,
        () -> {
          boolean reachable = acceptsUnknownSenders || to.sees.contains(from);
          boolean lost = dropPermille > 0 && from != to && random.permille(dropPermille);
          if (to.attached && reachable && !lost) {
            to.receiver.received(from.machine, message);
            duplicate(from, to, message);
          } else {
            trace.log(to.machine, () -> "a message from " + from.machine + " was lost");
          }
        });
  }

  private void duplicate(End from, End to, Message message) {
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

  private void scheduleDelivery(Way way, Runnable delivery) {
    long delayMs =
        way.from == way.to
            ? 0
            : random.messageLatencyMs(slowestMs)
                + extraLatencyMs.getOrDefault(way.from.machine, 0L)
                + extraLatencyMs.getOrDefault(way.to.machine, 0L);
    long arrivalMs = Math.max(time.nowMs() + delayMs, lastArrivalMs.getOrDefault(way, 0L));
    lastArrivalMs.put(way, arrivalMs);
    time.after(arrivalMs - time.nowMs(), () -> completeDelivery(way, delivery));
  }

  private void completeDelivery(Way way, Runnable delivery) {
    if (way.from != way.to && isCut(way.from.machine, way.to.machine)) {
      if (way.from.attached && (brokers || way.from.sees.contains(way.to))) {
        held.computeIfAbsent(way, w -> new ArrayDeque<>()).add(delivery);
      } else {
        trace.log(way.to.machine, () -> "a message from " + way.from.machine + " was lost");
      }
      return;
    }
    delivery.run();
  }
}
