package io.rulemaker.transport.kafka;

import io.rulemaker.transport.Hmac;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Links a member's consecutive heartbeats with one-time tokens (a Lamport hash chain), so that
 * hundreds of executors need not verify the signature of each one. A token hashes to the token of
 * the previous heartbeat. Only the member knows it until it is published, so it proves that the
 * member is still alive and that its presence is unchanged.
 */
final class HeartbeatChain {
  /** The number of heartbeats after which a reader must verify a signature again. */
  private static final int LENGTH = 64;

  private static final byte[] HASH_KEY = {1};

  private final SecureRandom random = new SecureRandom();
  private final Deque<byte[]> tokens = new ArrayDeque<>();
  private long rank = -1;

  /** Returns the token for a heartbeat. A change of the member's presence begins a new chain. */
  synchronized byte[] next(Presence presence) {
    if (tokens.isEmpty() || rank < 0 || presence.rank() != rank || presence.leaving()) {
      tokens.clear();
      byte[] token = new byte[Hmac.BYTES];
      random.nextBytes(token);
      for (; tokens.size() < LENGTH; token = hash(token)) {
        tokens.push(token);
      }
    }
    rank = presence.leaving() ? -1 : presence.rank();
    return tokens.pop();
  }

  /** Returns whether a token directly follows another in a chain. */
  static boolean follows(byte[] token, byte[] previous) {
    return MessageDigest.isEqual(hash(token), previous);
  }

  private static byte[] hash(byte[] token) {
    return Hmac.sha256(HASH_KEY, token);
  }
}
