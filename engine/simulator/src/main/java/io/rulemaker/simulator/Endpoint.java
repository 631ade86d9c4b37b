package io.rulemaker.simulator;

import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.Traffic;
import io.rulemaker.simulator.SimulatedNetwork.Receiver;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The network endpoint of one service, from the time it joins until it exits. It detects which
 * other endpoints are reachable, and reports them to the service as a view.
 */
public final class Endpoint {
  private final SimulatedNetwork network;
  private final VirtualTime time;
  private final RandomChoices random;
  private final String machine;
  private final Receiver receiver;
  private final long joinOrder;
  private final Set<Endpoint> view = new LinkedHashSet<>();
  private final Map<Endpoint, TaskTimer.Timer> pendingChanges = new HashMap<>();
  private List<Endpoint> viewBeforeIsolation = List.of();
  private boolean attached = true;
  private boolean viewUpdatePending;
  private boolean brokersDisconnected;
  private boolean leads;
  private long views;
  private long brokerOutages;

  /** When the last message in the bulk queue will have been decoded, in ms. */
  private long bulkIdleMs;

  /** The sender of each ordered message in the bulk queue; null for a view. */
  private final List<Endpoint> backlog = new ArrayList<>();

  Endpoint(
      SimulatedNetwork network,
      VirtualTime time,
      RandomChoices random,
      String machine,
      Receiver receiver,
      long joinOrder) {
    this.network = network;
    this.time = time;
    this.random = random;
    this.machine = machine;
    this.receiver = receiver;
    this.joinOrder = joinOrder;
  }

  String machine() {
    return machine;
  }

  Receiver receiver() {
    return receiver;
  }

  long joinOrder() {
    return joinOrder;
  }

  boolean isAttached() {
    return attached;
  }

  boolean sees(Endpoint other) {
    return view.contains(other);
  }

  /** Returns whether this endpoint has joined and no view change is pending. */
  boolean isSettled() {
    return sees(this) && pendingChanges.isEmpty() && !viewUpdatePending;
  }

  /** Enters the first view, unless the service has already exited. */
  void join() {
    if (attached) {
      view.add(this);
      if (network.usesBrokers()) {
        checkBrokers();
      }
      scheduleViewUpdate();
      network.scheduleReachabilityChecks();
    }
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
      network.delivery().send(this, target, message);
    }
  }

  /**
   * Sets whether this service is the leader. With Kafka, a new leader takes over the transactional
   * id, and the previous leader is rejected the next time it uses that id.
   */
  void setLeader(boolean now) {
    boolean connected = network.usesBrokers() && !network.isIsolated(machine);
    if (connected && now && !leads) {
      network.setTransactionOwner(this);
    } else if (connected && now && network.transactionOwner() != this) {
      time.after(0, receiver::outranked);
    }
    leads = now && (connected || leads);
  }

  /** Passes an arrival to the service. Large messages take time, so that others overtake them. */
  void deliver(Endpoint sender, Traffic traffic, Runnable delivery) {
    long decodingMs = traffic.isLarge() ? random.decodingMs(receiver.lossDetection()) : 0;
    boolean behind = sender == null ? !backlog.isEmpty() : backlog.contains(sender);
    if (decodingMs == 0 && !(traffic.isOrdered() && behind)) {
      delivery.run();
      return;
    }
    if (traffic.isOrdered()) {
      backlog.add(sender);
    }
    bulkIdleMs = Math.max(bulkIdleMs, time.nowMs()) + decodingMs;
    time.after(
        bulkIdleMs - time.nowMs(),
        () -> {
          if (traffic.isOrdered()) {
            backlog.remove(sender);
          }
          if (attached) {
            delivery.run();
          }
        });
  }

  /** Leaves the network. */
  void detach(boolean graceful) {
    attached = false;
    network.remove(this, graceful);
  }

  /** Starts to detect each endpoint whose reachability has changed. */
  void checkReachability() {
    if (!sees(this)) {
      return; // This endpoint has not joined yet.
    }
    Set<Endpoint> others = new LinkedHashSet<>(view);
    others.addAll(network.endpoints());
    for (Endpoint other : others) {
      boolean known = sees(other);
      if (other != this && (known || other.sees(other))) {
        detectChange(other, known ? lossDetectionMs() : random.between(50, 900));
      }
    }
  }

  /** Returns how long this endpoint takes to report a silent endpoint as lost, in ms. */
  long lossDetectionMs() {
    return network.remainingGraceMs() + random.lossMs(receiver.lossDetection()) + brokerSlackMs();
  }

  /** Returns the additional time that Kafka clients get to reconnect, in ms. */
  private long brokerSlackMs() {
    return network.usesBrokers() ? receiver.lossDetection().leaseMs() : 0;
  }

  /** Updates the view without a detection delay. */
  void updateViewNow() {
    List.copyOf(view).stream().filter(e -> !receivesFrom(e)).forEach(e -> apply(e, false));
    network.endpoints().stream().filter(this::receivesFrom).forEach(e -> apply(e, true));
  }

  /** Returns whether messages from the other endpoint reach this one. */
  private boolean receivesFrom(Endpoint other) {
    return other == this
        || (other.attached && other.receiver.responds() && !network.isCut(other.machine, machine));
  }

  /** Detects a change in another endpoint's reachability after a delay. */
  void detectChange(Endpoint other, long delayMs) {
    boolean reachable = receivesFrom(other);
    if (network.isViewFrozen(machine) || isDisconnectedFromBrokers()) {
      return;
    }
    // A paused service detects nothing, and does not count its pause as the silence of others.
    if (reachable == sees(other) || !receiver.responds()) {
      Optional.ofNullable(pendingChanges.remove(other)).ifPresent(TaskTimer.Timer::cancel);
    } else if (!pendingChanges.containsKey(other)) {
      Runnable change =
          () -> {
            pendingChanges.remove(other);
            if (attached) {
              apply(other, reachable);
            }
          };
      pendingChanges.put(other, time.after(delayMs, change));
    }
  }

  /**
   * Returns whether this endpoint is disconnected from the brokers and therefore cannot track other
   * endpoints.
   */
  private boolean isDisconnectedFromBrokers() {
    return network.usesBrokers() && (brokersDisconnected || network.isIsolated(machine));
  }

  /**
   * Detects the loss of the brokers after the loss detection time, and no other change until then.
   */
  void loseBrokers() {
    cancelPendingChanges();
    long outage = ++brokerOutages;
    time.after(
        receiver.lossDetection().ms() + brokerSlackMs(),
        () -> {
          if (outage == brokerOutages) {
            checkBrokers();
          }
        });
  }

  /** Rebuilds the view if the connection to the brokers has been lost or restored. */
  void checkBrokers() {
    boolean lost = network.isIsolated(machine);
    if (attached && view.contains(this) && lost != brokersDisconnected) {
      brokersDisconnected = lost;
      cancelPendingChanges();
      if (lost) {
        viewBeforeIsolation = List.copyOf(view);
      }
      view.clear();
      network.endpoints().stream()
          .filter(e -> receivesFrom(e) && (e == this || e.view.contains(e)))
          .toList()
          .forEach(view::add);
      scheduleViewUpdate();
      if (!lost) {
        restoreSilentEndpoints();
      }
    }
  }

  private void cancelPendingChanges() {
    pendingChanges.values().forEach(TaskTimer.Timer::cancel);
    pendingChanges.clear();
  }

  /** Keeps the endpoints in the view that may still be reconnecting after a broker outage. */
  private void restoreSilentEndpoints() {
    if (network.remainingGraceMs() > 0) {
      viewBeforeIsolation.stream().filter(Endpoint::isAttached).forEach(view::add);
      checkReachability();
    }
    viewBeforeIsolation = List.of();
  }

  private void apply(Endpoint other, boolean reachable) {
    if (reachable) {
      // A new incarnation of a service replaces the previous one within a single view.
      view.removeIf(
          e -> e != this && e.machine.equals(other.machine) && e.joinOrder < other.joinOrder);
      view.add(other);
    } else {
      view.remove(other);
      if (!network.usesBrokers()) {
        network.delivery().discardHeld(this, other);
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
      boolean disconnected = brokersDisconnected || network.isCutOff(machine);
      ClusterView next = new ClusterView(++views, members(), network.usesBrokers(), disconnected);
      deliver(/* sender= */ null, Traffic.ORDERED, () -> receiver.viewed(next));
    }
  }
}
