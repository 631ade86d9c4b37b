package io.rulemaker.rules.event;

import java.time.Duration;
import java.util.List;

/** Something that happened in the cluster at a known time. */
public interface ClusterEvent {
  /** All event types. */
  List<Class<? extends Record>> TYPES =
      List.of(
          NodeJoined.class,
          NodeLeft.class,
          NodeLost.class,
          NodeFenced.class,
          OperationFailed.class,
          ResourceStarted.class,
          ResourceStopped.class,
          ResourcePromoted.class,
          ResourceMoved.class);

  /** How long the cluster keeps an event. A longer window matches no additional events. */
  Duration RETENTION = Duration.ofDays(7);

  /**
   * The expiry that event types declare to Drools. It exceeds {@link #RETENTION}, so that only the
   * event history removes events. Without it, Drools would infer an expiry from the rules, and one
   * rule's window would hide events from another rule.
   */
  String EXPIRY = "3650d";

  /** Returns the node on which the event happened. */
  String node();

  /** Returns the time of the event in milliseconds since 1970. */
  long timestamp();
}
