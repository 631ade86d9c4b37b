package io.rulemaker.simulator;

import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Traffic;
import io.rulemaker.simulator.SimulatedNetwork.Receiver;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The network endpoint of one service, from the time it joins until it exits. Its {@link
 * ViewTracker} decides which other endpoints are in the view that the service receives.
 */
public final class Endpoint {
  private final SimulatedNetwork network;
  private final VirtualTime time;
  private final RandomChoices random;
  private final String machine;
  private final Receiver receiver;
  private final long joinOrder;
  private final ViewTracker tracker;

  /** The connected endpoints, most senior first. */
  private List<Endpoint> view = List.of();

  private boolean attached = true;
  private boolean viewUpdatePending;
  private boolean brokersDisconnected;
  private boolean leads;
  private long views;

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
    this.tracker = network.newTracker(this);
  }

  public String machine() {
    return machine;
  }

  public ViewTracker tracker() {
    return tracker;
  }

  public Receiver receiver() {
    return receiver;
  }

  /** Returns a unique number, which is higher for a service that started later. */
  public long joinOrder() {
    return joinOrder;
  }

  public boolean isAttached() {
    return attached;
  }

  /** Returns the connected endpoints, most senior first. */
  public List<Endpoint> view() {
    return view;
  }

  public boolean hasJoined() {
    return sees(this);
  }

  /** Returns whether the view reports that the brokers are unreachable. */
  public boolean hasLostBrokers() {
    return brokersDisconnected;
  }

  public boolean sees(Endpoint other) {
    return view.contains(other);
  }

  /** Returns whether this endpoint has joined and no view change is pending. */
  boolean isSettled() {
    return hasJoined() && !tracker.hasPendingChange() && !viewUpdatePending;
  }

  /** Enters the first view, unless the service has already exited. */
  void join() {
    if (attached) {
      tracker.join();
      network.scheduleReachabilityChecks();
    }
  }

  /** Returns the names of all connected members, oldest first. */
  List<String> members() {
    return view.stream().map(e -> e.machine).distinct().toList();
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

  /** Updates the view without a detection delay. */
  void updateViewNow() {
    view.stream().filter(e -> !receivesFrom(e)).forEach(e -> setVisible(e, false));
    network.endpoints().stream().filter(this::receivesFrom).forEach(e -> setVisible(e, true));
  }

  /** Returns whether messages from the other endpoint reach this one. */
  public boolean receivesFrom(Endpoint other) {
    return other == this
        || (other.attached && other.receiver.responds() && !network.isCut(other.machine, machine));
  }

  /** Adds an endpoint to the view, which is then in join order, or removes it. */
  public void setVisible(Endpoint other, boolean visible) {
    List<Endpoint> next = new ArrayList<>(view);
    next.remove(other);
    if (visible) {
      // A new incarnation of a service replaces the previous one within a single view.
      next.removeIf(
          e -> e != this && e.machine.equals(other.machine) && e.joinOrder < other.joinOrder);
      next.add(other);
      next.sort(Comparator.comparingLong(Endpoint::joinOrder));
    } else if (!network.usesBrokers()) {
      network.delivery().discardHeld(this, other);
    }
    setView(next, brokersDisconnected);
  }

  /** Replaces the view, which the service receives shortly afterwards. */
  public void setView(List<Endpoint> connected, boolean lostBrokers) {
    view = List.copyOf(connected);
    brokersDisconnected = lostBrokers;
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
