package io.rulemaker.simulator;

/**
 * Detects which services are reachable from one {@link Endpoint}, and maintains its view. The
 * network reports its faults to the tracker; one that exchanges heartbeats can ignore these
 * reports.
 */
public interface ViewTracker {
  /** Called once, when the service has connected to the bus. */
  void join();

  /**
   * Called when a link may have failed or recovered, or a service has paused, resumed or joined.
   */
  default void checkReachability() {}

  /** Called when a service, possibly this one, has exited. */
  default void handleExit(Endpoint exited, boolean graceful) {}

  /** Called when a message from another service arrives. */
  default void handleMessage(Endpoint sender) {}

  /** Called when this machine loses its connection to the brokers. */
  default void loseBrokers() {}

  /** Called shortly after this machine may have reconnected to the brokers. */
  default void checkBrokers() {}

  /** Returns whether a change of the view is scheduled. */
  default boolean hasPendingChange() {
    return false;
  }
}
