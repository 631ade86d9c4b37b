package io.rulemaker.transport.jgroups;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.ClusterKey;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Authenticates the sender of each message. TLS keeps out hosts without a key; this class prevents
 * the holder of an executor's key from impersonating another node. Thread-safe.
 */
final class SenderAuthentication {
  private static final String PURPOSE = "rulemaker messages";
  private static final String ALGORITHM = "HmacSHA256";
  private static final int BYTES = 16;

  private final ClusterKey key;
  private final String self;
  private volatile Set<String> members;

  /**
   * The executors' secrets by name; the members' shared secret is stored under the empty string.
   */
  private final Map<String, SecretKeySpec> secrets = new ConcurrentHashMap<>();

  /**
   * Derives the secrets.
   *
   * @param members the member names, which only holders of the members' key may use as sender
   * @throws LinkException if the key cannot be used
   */
  SenderAuthentication(ClusterKey key, String self, Set<String> members) throws LinkException {
    this.key = key;
    this.self = self;
    this.members = Set.copyOf(members);
    secrets.put(self, new SecretKeySpec(key.secret(self, PURPOSE), ALGORITHM));
    if (key.isMemberKey()) {
      secrets.put("", new SecretKeySpec(key.secret(PURPOSE), ALGORITHM));
    }
  }

  /** Replaces the set of member names. */
  void expect(Set<String> others) {
    members = Set.copyOf(others);
  }

  /** Returns a message body with this node's MAC appended. */
  byte[] sign(String to, byte[] body) {
    String by = !key.isMemberKey() ? self : members.contains(to) ? "" : to;
    byte[] signed = Arrays.copyOf(body, body.length + BYTES);
    System.arraycopy(proof(by, self, to, body, body.length), 0, signed, body.length, BYTES);
    return signed;
  }

  /**
   * Verifies a message and returns it without its MAC; empty if the MAC does not match the sender.
   */
  Optional<byte[]> check(String from, byte[] signed) {
    int length = signed.length - BYTES;
    if (length < 0) {
      return Optional.empty();
    }
    byte[] proof = Arrays.copyOfRange(signed, length, signed.length);
    // During a membership change, some nodes already know a new member and others do not. A MAC
    // made with the members' secret is therefore valid for any sender name, and messages from
    // members to an executor use that executor's secret.
    List<String> possible =
        !key.isMemberKey()
            ? List.of(self)
            : members.contains(from) ? List.of("", self) : List.of(from, "", self);
    boolean proven = possible.stream().anyMatch(by -> isBy(by, from, signed, length, proof));
    return proven ? Optional.of(Arrays.copyOf(signed, length)) : Optional.empty();
  }

  private boolean isBy(String by, String from, byte[] signed, int length, byte[] proof) {
    return MessageDigest.isEqual(proof, proof(by, from, self, signed, length));
  }

  private byte[] proof(String by, String from, String to, byte[] body, int length) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(secrets.computeIfAbsent(by, this::secretOf));
      mac.update((from + "\n" + to + "\n").getBytes(StandardCharsets.UTF_8));
      mac.update(body, 0, length);
      return Arrays.copyOf(mac.doFinal(), BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot sign a message", e);
    }
  }

  private SecretKeySpec secretOf(String executor) {
    try {
      return new SecretKeySpec(key.secret(executor, PURPOSE), ALGORITHM);
    } catch (LinkException e) {
      throw new IllegalStateException("cannot derive the message authentication key", e);
    }
  }
}
