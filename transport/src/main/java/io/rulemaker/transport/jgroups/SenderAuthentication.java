package io.rulemaker.transport.jgroups;

import io.rulemaker.transport.ClusterKey;
import io.rulemaker.transport.Hmac;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Authenticates the sender of each message. TLS keeps out hosts without a key; this class prevents
 * the holder of an executor's key from impersonating another node. Thread-safe.
 */
final class SenderAuthentication {
  private static final String PURPOSE = "rulemaker messages";
  private static final int MAC_BYTES = 16;

  /**
   * The name of the secret that all members share. Every other secret is named after its executor.
   */
  private static final String MEMBERS = "";

  private final ClusterKey key;
  private final String self;
  private final Map<String, byte[]> secrets = new ConcurrentHashMap<>();

  /** The member names. A message from one of these senders must be signed with a member's key. */
  private volatile Set<String> members;

  SenderAuthentication(ClusterKey key, String self, Set<String> members) {
    this.key = key;
    this.self = self;
    setMembers(members);
  }

  void setMembers(Set<String> names) {
    members = Set.copyOf(names);
  }

  /** Returns a message body with this node's MAC appended. */
  byte[] sign(String to, byte[] body) {
    String secret = !key.isMemberKey() ? self : members.contains(to) ? MEMBERS : to;
    byte[] mac = mac(secret, self, to, body);
    return ByteBuffer.allocate(body.length + MAC_BYTES).put(body).put(mac).array();
  }

  /** Returns a message without its MAC; empty if the MAC does not match the sender. */
  Optional<byte[]> verify(String from, byte[] signed) {
    int length = signed.length - MAC_BYTES;
    if (length < 0) {
      return Optional.empty();
    }
    byte[] body = Arrays.copyOf(signed, length);
    byte[] received = Arrays.copyOfRange(signed, length, signed.length);
    // During a membership change, nodes may disagree on who is a member. A member therefore accepts
    // the members' secret from any sender. It also accepts the secret derived from its own name,
    // which is used by a sender that still considers it an executor.
    List<String> candidates =
        !key.isMemberKey()
            ? List.of(self)
            : members.contains(from) ? List.of(MEMBERS, self) : List.of(from, MEMBERS, self);
    boolean valid =
        candidates.stream()
            .anyMatch(secret -> MessageDigest.isEqual(received, mac(secret, from, self, body)));
    return valid ? Optional.of(body) : Optional.empty();
  }

  private byte[] mac(String secretName, String from, String to, byte[] body) {
    byte[] secret = secrets.computeIfAbsent(secretName, this::derive);
    byte[] header = (from + "\n" + to + "\n").getBytes(StandardCharsets.UTF_8);
    return Arrays.copyOf(Hmac.sha256(secret, header, body), MAC_BYTES);
  }

  private byte[] derive(String name) {
    return name.equals(MEMBERS) ? key.memberSecret(PURPOSE) : key.executorSecret(name, PURPOSE);
  }
}
