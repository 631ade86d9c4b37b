package io.rulemaker.scheduler.config;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Defines when a member is unwritable, which means that it cannot store a vote in time. */
public final class DiskHealth {
  /** The private node attribute that holds the problem of a node's data directory. */
  public static final String ATTRIBUTE = "rulemaker-storage-error";

  /** The problem of a disk that works, but has little or no free space. */
  public static final String FULL = "the disk is almost full";

  private DiskHealth() {}

  /**
   * Returns how long a write may take in an election, in ms. A vote may have to wait for an earlier
   * write, and both must end within the response timeout. Watchdogs allow only one lease.
   */
  public static long writeLimitMs(LossDetection timeout, ClusterProperties properties) {
    return new WatchdogOptions(properties::value).isActive()
        ? timeout.leaseMs()
        : Math.min(timeout.ms(), timeout.responseTimeoutMs() / 2);
  }

  /** Returns the nodes whose problem prevents votes. A full disk has reserved space for them. */
  public static List<String> unwritable(Map<String, String> problems, Collection<String> nodes) {
    return nodes.stream()
        .filter(node -> problems.containsKey(node) && !problems.get(node).endsWith(FULL))
        .sorted()
        .toList();
  }

  /** Describes the state of unwritable members. */
  public static String describe(Collection<String> members) {
    return String.join(", ", members) + " cannot store a vote in time";
  }

  /** Returns the reason and the remedy if unwritable members prevent another from leaving. */
  public static String refusal(Collection<String> members) {
    return "%s; fix the disk of %s first".formatted(describe(members), String.join(", ", members));
  }
}
