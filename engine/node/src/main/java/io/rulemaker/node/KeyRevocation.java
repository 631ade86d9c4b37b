package io.rulemaker.node;

import io.rulemaker.controller.Members;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Revokes the keys of removed members, and the expired keys of absent nodes. Thread-safe. */
final class KeyRevocation {
  static final long CHECK_INTERVAL_MS = 60_000;

  /**
   * The number of consecutive checks for which a node with an expired key must be absent. The delay
   * lets a cluster start after all of its certificates have expired, and tolerates temporary clock
   * errors.
   */
  static final int GRACE_CHECKS = 60;

  private static final Logger LOG = LoggerFactory.getLogger(KeyRevocation.class);

  private final KeyFiles files;
  private final Map<PublicNodeKey, Integer> absences = new HashMap<>();
  private volatile Members members;

  KeyRevocation(KeyFiles files) {
    this.files = files;
  }

  /** Sets the newest member list, for the next call of {@link #revokeRemoved}. */
  void setMembers(Members newest) {
    members = newest;
  }

  void revokeRemoved() {
    Members known = members;
    if (known != null) {
      update(list -> list.revokeRemoved(known));
    }
  }

  /**
   * Revokes expired keys whose nodes have been absent for long enough.
   *
   * @param quorate whether this member has quorum; without it, absence proves nothing
   */
  synchronized void check(boolean quorate, Collection<String> connected, Instant now) {
    revokeRemoved(); // Repeat it, in case the disk was full.
    update(
        list -> {
          Set<PublicNodeKey> expired =
              list.stream()
                  .filter(entry -> quorate && entry.isValid() && entry.expires().isBefore(now))
                  .filter(entry -> !connected.contains(entry.node()))
                  .map(EnrolledKey::key)
                  .collect(Collectors.toSet());
          absences.keySet().retainAll(expired);
          expired.forEach(key -> absences.merge(key, 1, Integer::sum));
          return list.revoke(entry -> absences.getOrDefault(entry.key(), 0) > GRACE_CHECKS);
        });
  }

  private void update(UnaryOperator<KeyList> change) {
    try {
      files.update(change);
    } catch (IOException e) {
      LOG.error("Cannot revoke keys in '{}'; retrying: {}", files.list(), e.toString());
    }
  }
}
