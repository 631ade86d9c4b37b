package io.rulemaker.transport.kafka;

import io.rulemaker.transport.Hmac;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.PublicNodeKey;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import io.rulemaker.transport.kafka.RecordCipher.Label;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Links a member's heartbeats with a hash chain, as in Lamport's one-time passwords, because every
 * node reads several per second and signature checks are slow.
 *
 * <p>Each heartbeat ends with a token whose hash is the token of the previous one. Only the sender
 * knows a token before it is written, and it starts a new chain whenever its state changes. The
 * next token therefore proves that the sender is still in the state that a reader has verified.
 * Every heartbeat is also signed, for the readers that have not verified its predecessor.
 */
final class HeartbeatChain {
  private static final int TOKEN_BYTES = Hmac.BYTES;
  private static final int LENGTH = 512;
  private static final byte[] PURPOSE = Bytes.utf8("heartbeat chain");

  private final Deque<byte[]> tokens = new ArrayDeque<>();
  private Presence previous;

  /** A heartbeat that a reader has authenticated, with the key that signed it. */
  record Link(PublicNodeKey key, Label label, byte[] token, Presence presence) {
    /** Returns whether an unverified heartbeat is the next one in this chain. */
    boolean isFollowedBy(PublicNodeKey nextKey, Label next, byte[] nextToken) {
      return nextKey != null
          && nextKey.equals(key)
          && next.equals(label.withNumber(label.number() + 1))
          && MessageDigest.isEqual(token, hash(nextToken));
    }
  }

  /** Returns the token for this member's next heartbeat. */
  byte[] nextToken(Presence presence) {
    if (tokens.isEmpty() || !presence.isSameStateAs(previous)) {
      restart();
    }
    previous = presence;
    return tokens.pop();
  }

  private void restart() {
    byte[] secret = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(secret);
    tokens.clear();
    tokens.push(secret);
    while (tokens.size() < LENGTH) {
      tokens.push(hash(tokens.peek()));
    }
  }

  /** Returns the token at the end of a heartbeat; it is too short if the heartbeat is. */
  static byte[] tokenOf(byte[] heartbeat) {
    return Arrays.copyOfRange(heartbeat, tokenOffset(heartbeat), heartbeat.length);
  }

  static byte[] withoutToken(byte[] heartbeat) {
    return Arrays.copyOf(heartbeat, tokenOffset(heartbeat));
  }

  private static int tokenOffset(byte[] heartbeat) {
    return Math.max(0, heartbeat.length - TOKEN_BYTES);
  }

  private static byte[] hash(byte[] token) {
    return Hmac.sha256(PURPOSE, token);
  }
}
