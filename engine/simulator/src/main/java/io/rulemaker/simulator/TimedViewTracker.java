package io.rulemaker.simulator;

import io.rulemaker.controller.port.TaskTimer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Changes a view after the delay that the buses specify, without exchanging heartbeats. Scenarios
 * can therefore choose that delay, and views can differ in more ways than on a real bus.
 */
final class TimedViewTracker implements ViewTracker {
  private final Endpoint self;
  private final SimulatedNetwork network;
  private final VirtualTime time;
  private final RandomChoices random;
  private final Map<Endpoint, TaskTimer.Timer> pendingChanges = new HashMap<>();
  private List<Endpoint> viewBeforeIsolation = List.of();
  private long brokerOutages;

  TimedViewTracker(
      Endpoint self, SimulatedNetwork network, VirtualTime time, RandomChoices random) {
    this.self = self;
    this.network = network;
    this.time = time;
    this.random = random;
  }

  @Override
  public void join() {
    self.setVisible(self, true);
    if (network.usesBrokers()) {
      checkBrokers();
    }
  }

  @Override
  public boolean hasPendingChange() {
    return !pendingChanges.isEmpty();
  }

  @Override
  public void checkReachability() {
    if (!self.hasJoined()) {
      return;
    }
    Set<Endpoint> others = new LinkedHashSet<>(self.view());
    others.addAll(network.endpoints());
    for (Endpoint other : others) {
      boolean known = self.sees(other);
      if (other != self && (known || other.hasJoined())) {
        detectChange(other, known ? lossDetectionMs() : random.between(50, 900));
      }
    }
  }

  @Override
  public void handleExit(Endpoint exited, boolean graceful) {
    if (exited != self) {
      detectChange(exited, graceful ? random.between(1, 20) : lossDetectionMs());
    }
  }

  /** Returns how long this endpoint takes to report a silent endpoint as lost, in ms. */
  private long lossDetectionMs() {
    return network.remainingGraceMs()
        + random.lossMs(self.receiver().lossDetection())
        + brokerSlackMs();
  }

  /** Returns the additional time that Kafka clients get to reconnect, in ms. */
  private long brokerSlackMs() {
    return network.usesBrokers() ? self.receiver().lossDetection().leaseMs() : 0;
  }

  /** Detects a change in another endpoint's reachability after a delay. */
  private void detectChange(Endpoint other, long delayMs) {
    boolean reachable = self.receivesFrom(other);
    if (network.isViewFrozen(self.machine()) || isDisconnectedFromBrokers()) {
      return;
    }
    // A paused service detects nothing, and does not count its pause as the silence of others.
    if (reachable == self.sees(other) || !self.receiver().responds()) {
      Optional.ofNullable(pendingChanges.remove(other)).ifPresent(TaskTimer.Timer::cancel);
    } else if (!pendingChanges.containsKey(other)) {
      Runnable change =
          () -> {
            pendingChanges.remove(other);
            if (self.isAttached()) {
              self.setVisible(other, reachable);
            }
          };
      pendingChanges.put(other, time.after(delayMs, change));
    }
  }

  private boolean isDisconnectedFromBrokers() {
    return network.usesBrokers() && (self.hasLostBrokers() || network.isIsolated(self.machine()));
  }

  /** Detects the loss after the loss detection time, and no other change until then. */
  @Override
  public void loseBrokers() {
    cancelPendingChanges();
    long outage = ++brokerOutages;
    time.after(
        self.receiver().lossDetection().ms() + brokerSlackMs(),
        () -> {
          if (outage == brokerOutages) {
            checkBrokers();
          }
        });
  }

  /** Rebuilds the view if the connection to the brokers has been lost or restored. */
  @Override
  public void checkBrokers() {
    boolean lost = network.isIsolated(self.machine());
    if (self.isAttached() && self.hasJoined() && lost != self.hasLostBrokers()) {
      cancelPendingChanges();
      if (lost) {
        viewBeforeIsolation = self.view();
      }
      self.setView(
          network.endpoints().stream().filter(e -> self.receivesFrom(e) && e.hasJoined()).toList(),
          lost);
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
      viewBeforeIsolation.stream()
          .filter(Endpoint::isAttached)
          .forEach(other -> self.setVisible(other, true));
      checkReachability();
    }
    viewBeforeIsolation = List.of();
  }
}
