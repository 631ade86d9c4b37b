package io.rulemaker.scenarios.virtual;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The current faults of a {@link SimulatedNetwork}: which machines can reach each other. */
final class NetworkTopology {
  private final Set<Link> cut = new HashSet<>();

  /** The isolated machines. A machine appears several times if its faults overlap. */
  private final List<String> isolated = new ArrayList<>();

  private Set<String> cutOff = Set.of();
  private boolean brokers;

  /** A directed link between two machines. */
  record Link(String from, String to) {}

  void useBrokers() {
    brokers = true;
  }

  boolean usesBrokers() {
    return brokers;
  }

  void cut(Link link) {
    cut.add(link);
  }

  /** Restores a link, and returns whether it was cut. */
  boolean restore(Link link) {
    return cut.remove(link);
  }

  List<Link> cutLinks() {
    return List.copyOf(cut);
  }

  void isolate(String machine) {
    isolated.add(machine);
  }

  /** Ends one isolation of a machine, and returns whether there was any. */
  boolean reconnect(String machine) {
    return isolated.remove(machine);
  }

  List<String> isolated() {
    return List.copyOf(isolated);
  }

  boolean isIsolated(String machine) {
    return isolated.contains(machine);
  }

  void setCutOff(Set<String> machines) {
    cutOff = Set.copyOf(machines);
  }

  boolean isCutOff(String machine) {
    return cutOff.contains(machine);
  }

  boolean isIntact() {
    return cut.isEmpty() && cutOff.isEmpty() && isolated.isEmpty();
  }

  /** Returns whether any fault blocks the messages from one machine to another. */
  boolean isCut(String from, String to) {
    return cut.contains(new Link(from, to))
        || isCutOff(from)
        || isCutOff(to)
        || isIsolated(from)
        || isIsolated(to);
  }
}
