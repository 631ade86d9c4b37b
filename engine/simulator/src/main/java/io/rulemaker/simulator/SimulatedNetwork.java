package io.rulemaker.simulator;

import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The simulated network between the services. The network provides only the guarantees of {@link
 * io.rulemaker.controller.port.ClusterLink}: each sender's messages keep the order of their traffic
 * class, but neither delivery nor a common view is guaranteed. Each endpoint detects joins and
 * failures independently and with a delay.
 *
 * <p>This class injects and records the faults, {@link MessageDelivery} carries the messages, and
 * each {@link Endpoint} maintains the view of its service.
 */
public final class SimulatedNetwork {
  private final VirtualTime time;
  private final RandomChoices random;
  private final Set<Link> cut = new HashSet<>();

  /** The isolated machines. A machine appears several times if its faults overlap. */
  private final List<String> isolated = new ArrayList<>();

  private final MessageDelivery delivery;
  private final List<Endpoint> endpoints = new ArrayList<>();
  private final Set<String> frozenViews = new HashSet<>();
  private Function<Endpoint, ViewTracker> trackers;
  private Endpoint transactionOwner;
  private Set<String> cutOff = Set.of();
  private boolean brokers;
  private long attachCount;
  private long reconnectDeadlineMs;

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

    LossDetection lossDetection();
  }

  public SimulatedNetwork(VirtualTime time, RandomChoices random, Trace trace) {
    this.time = time;
    this.random = random;
    this.delivery = new MessageDelivery(this, time, random, trace);
    this.trackers = end -> new TimedViewTracker(end, this, time, random);
  }

  /** Sets how the services that start from now on detect each other. */
  public void setViewTrackers(Function<Endpoint, ViewTracker> factory) {
    trackers = factory;
  }

  ViewTracker newTracker(Endpoint end) {
    return trackers.apply(end);
  }

  /** Returns the component that delays, drops and duplicates messages. */
  public MessageDelivery delivery() {
    return delivery;
  }

  /** Returns the endpoints of the running services, oldest first. */
  public List<Endpoint> endpoints() {
    return endpoints;
  }

  /** Attaches a service, which receives its first view after a short delay. */
  public Endpoint attach(String machine, Receiver receiver) {
    Endpoint end = new Endpoint(this, time, random, machine, receiver, ++attachCount);
    endpoints.add(end);
    time.after(random.between(50, 600), end::join);
    return end;
  }

  /** Removes an endpoint. The others cannot tell a crash from a silence. */
  void remove(Endpoint end, boolean graceful) {
    endpoints.remove(end);
    delivery.discardHeld(end);
    end.tracker().handleExit(end, graceful);
    endpoints.forEach(other -> other.tracker().handleExit(end, graceful));
  }

  /** Gives Kafka's transactional id to a new leader. */
  void setTransactionOwner(Endpoint leader) {
    transactionOwner = leader;
  }

  Endpoint transactionOwner() {
    return transactionOwner;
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
    if (!usesBrokers()) {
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
      if (usesBrokers() && end.machine().equals(machine)) {
        end.tracker().loseBrokers();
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
      delivery.deliverHeld(new Link(machine, end.machine()));
      delivery.deliverHeld(new Link(end.machine(), machine));
      if (usesBrokers() && end.machine().equals(machine)) {
        time.after(random.between(50, 900), end.tracker()::checkBrokers);
      }
    }
    scheduleReachabilityChecks();
  }

  /**
   * Makes the brokers unavailable to all machines. As in the Kafka transport, the views then keep
   * their nodes until these have had time to reconnect.
   *
   * @param durationsMs how long the outage lasts for each machine, including its reconnection
   * @param losesData whether the brokers return without their records and transactions
   */
  public void interruptBrokers(SortedMap<String, Long> durationsMs, boolean losesData) {
    long outageMs = Collections.min(durationsMs.values());
    long timeoutMs =
        endpoints.stream().mapToLong(end -> end.receiver().lossDetection().ms()).max().orElse(0);
    if (outageMs > timeoutMs / 2) {
      long deadlineMs = time.nowMs() + outageMs + new LossDetection(timeoutMs).reconnectMs();
      reconnectDeadlineMs = Math.max(reconnectDeadlineMs, deadlineMs);
    }
    if (losesData) {
      transactionOwner = null;
    }
    durationsMs.forEach(
        (machine, forMs) -> {
          isolate(machine);
          time.after(forMs, () -> reconnectToBrokers(machine, losesData));
        });
  }

  private void reconnectToBrokers(String machine, boolean losesData) {
    if (losesData) {
      endpoints.stream()
          .filter(end -> end.machine().equals(machine))
          .forEach(delivery::discardHeld);
    }
    reconnect(machine);
  }

  /** Returns until when the last broker outage keeps silent nodes in the views, in ms. */
  public long reconnectDeadlineMs() {
    return reconnectDeadlineMs;
  }

  /** Returns how much longer a broker outage keeps silent nodes in the views, in ms. */
  long remainingGraceMs() {
    return Math.max(0, reconnectDeadlineMs - time.nowMs());
  }

  /** Returns whether any link is cut or any machine is isolated. */
  public boolean isCut() {
    return !cut.isEmpty() || !cutOff.isEmpty() || !isolated.isEmpty();
  }

  /** Returns whether any fault blocks the messages from one machine to another. */
  public boolean isCut(String from, String to) {
    return cut.contains(new Link(from, to))
        || isCutOff(from)
        || isCutOff(to)
        || isIsolated(from)
        || isIsolated(to);
  }

  /** Returns whether a fault blocks any link from or to a machine. */
  boolean hasCutLink(String machine) {
    return isCutOff(machine)
        || isIsolated(machine)
        || cut.stream().anyMatch(link -> link.from().equals(machine) || link.to().equals(machine));
  }

  boolean isCutOff(String machine) {
    return cutOff.contains(machine);
  }

  /** Returns whether a machine can reach neither other machines nor the brokers. */
  public boolean isIsolated(String machine) {
    return isolated.contains(machine);
  }

  /** A directed link between two machines. */
  record Link(String from, String to) {}

  /** Returns whether every endpoint has joined and no view change is pending. */
  public boolean isSettled() {
    return endpoints.stream().allMatch(Endpoint::isSettled);
  }

  boolean isViewFrozen(String machine) {
    return frozenViews.contains(machine);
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
      if (!isViewFrozen(end.machine())) {
        end.updateViewNow();
      }
    }
  }

  /** Restores all cut links of a machine and removes its added latency. */
  public void heal(String machine) {
    delivery.slow(machine, 0);
    for (Link link : List.copyOf(cut)) {
      if (link.from().equals(machine) || link.to().equals(machine)) {
        heal(link.from(), link.to());
      }
    }
  }

  /** Restores all cut links and ends all isolations. */
  public void heal() {
    List.copyOf(isolated).forEach(this::reconnect);
    List<Link> healed = List.copyOf(cut);
    cut.clear();
    healed.stream().sorted(Comparator.comparing(Link::toString)).forEach(delivery::deliverHeld);
    scheduleReachabilityChecks();
  }

  /** Restores the link from one machine to another. */
  public void heal(String from, String to) {
    Link link = new Link(from, to);
    if (cut.remove(link)) {
      delivery.deliverHeld(link);
      scheduleReachabilityChecks();
    }
  }

  /** Makes each service detect, after a delay, which other services are reachable. */
  public void scheduleReachabilityChecks() {
    endpoints.forEach(end -> end.tracker().checkReachability());
  }
}
