package io.rulemaker.cli.cluster;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Establishes that all listed hosts were without a cluster at the same moment. A host asks to join
 * only while it has none, and with one key per run. It therefore had none between two requests with
 * the same key, and every host must ask again after all have asked once. Thread-safe.
 */
final class RollCall {
  private final List<String> hosts;
  private final Map<String, byte[]> keys = new HashMap<>();
  private final Set<String> confirmed = new HashSet<>();

  RollCall(List<String> hosts) {
    this.hosts = List.copyOf(hosts);
  }

  /** Records the join request of a listed host. */
  synchronized void record(String host, byte[] publicKey) {
    if (!Arrays.equals(keys.put(host, publicKey), publicKey)) {
      confirmed.clear();
    } else if (keys.size() == hosts.size()) {
      confirmed.add(host);
    }
  }

  /** Returns the hosts that have yet to answer in the current round. */
  synchronized List<String> missing() {
    Set<String> answered = keys.size() == hosts.size() ? confirmed : keys.keySet();
    return hosts.stream().filter(host -> !answered.contains(host)).toList();
  }

  /** Returns the public keys by host, once all hosts have confirmed them. */
  synchronized Optional<Map<String, byte[]>> result() {
    return missing().isEmpty() ? Optional.of(Map.copyOf(keys)) : Optional.empty();
  }
}
