package io.rulemaker.transport.kafka;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.ClusterKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and authenticates records with the cluster key (AES-256-GCM), because brokers may be
 * shared and write access to a topic must not imply membership. The {@link Label}, which is in
 * clear text in the record's headers, is authenticated too.
 *
 * <p>Each instance of a node derives its own key from the cluster key and numbers its records, so
 * that no nonce is used twice with one key. Records from or to an executor are sealed with a secret
 * that only the members and that executor have.
 */
final class RecordCipher {
  private static final String PURPOSE = "rulemaker messages through brokers";
  private static final int TAG_BITS = 128;
  private static final int NONCE_BYTES = 12;
  private static final int MAX_KNOWN_SENDERS = 4_096;

  /** Identifies the secret that all members share. */
  static final String MEMBERS = "";

  /** Identifies the secret that all nodes share, including executors. */
  static final String ALL = "*";

  private final Secrets secrets;
  private final String cluster;
  private final AtomicLong sealed = new AtomicLong();
  private final Map<String, SecretKeySpec> keys =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, SecretKeySpec> eldest) {
          return size() > MAX_KNOWN_SENDERS;
        }
      };

  /**
   * The unencrypted, authenticated part of a record.
   *
   * @param kind the record type, which prevents one type from being passed off as another
   * @param from name of the sender
   * @param fromInstance instance of the sender
   * @param to name of the receiver; empty for all
   * @param toInstance instance of the receiver; later instances ignore the record
   * @param number the sequence number, which increases with each record of the sender's instance
   */
  record Label(
      String kind, String from, String fromInstance, String to, String toInstance, long number) {
    private byte[] bytes(String cluster) {
      // No name contains this separator, so field boundaries are unambiguous.
      return String.join(
              "\n", cluster, kind, from, fromInstance, to, toInstance, String.valueOf(number))
          .getBytes(StandardCharsets.UTF_8);
    }

    private boolean isPlain() {
      return (kind + from + fromInstance + to + toInstance).indexOf('\n') < 0;
    }
  }

  /** The secrets from which keys are derived. */
  @FunctionalInterface
  interface Secrets {
    /**
     * Returns a secret.
     *
     * @param by {@link #MEMBERS}, {@link #ALL}, or the name of the executor that shares the secret
     * @throws GeneralSecurityException if this node does not have the secret
     */
    byte[] of(String by) throws GeneralSecurityException;
  }

  /** Returns the secrets that a key gives access to. */
  static Secrets secretsOf(ClusterKey key) {
    return by -> {
      try {
        return switch (by) {
          case MEMBERS -> key.secret(PURPOSE);
          case ALL -> key.deriveCommonSecret(PURPOSE);
          default -> key.secret(by, PURPOSE);
        };
      } catch (LinkException e) {
        throw new GeneralSecurityException(e.getMessage(), e);
      }
    };
  }

  RecordCipher(Secrets secrets, String cluster) {
    this.secrets = secrets;
    this.cluster = cluster;
  }

  /** Returns the number for the next record of this node. */
  long next() {
    return sealed.incrementAndGet();
  }

  /** Encrypts a record of this node. Its label must have a number from {@link #next}. */
  byte[] close(String by, Label label, byte[] plain) {
    try {
      return cipher(Cipher.ENCRYPT_MODE, by, label).doFinal(plain);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot encrypt a record", e);
    }
  }

  /** Decrypts a record; empty if it was not sealed with the given secret and label. */
  Optional<byte[]> open(String by, Label label, byte[] bytes) {
    if (!label.isPlain()) {
      return Optional.empty();
    }
    try {
      return Optional.of(cipher(Cipher.DECRYPT_MODE, by, label).doFinal(bytes));
    } catch (GeneralSecurityException e) {
      return Optional.empty(); // The cipher does not report a reason.
    }
  }

  /**
   * Computes a MAC that proves that a member wrote a record, for record types that all nodes can
   * read and write.
   */
  byte[] proof(Label label, byte[] plain) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(key(MEMBERS, label.fromInstance()));
    mac.update(label.bytes(cluster));
    return mac.doFinal(plain);
  }

  private Cipher cipher(int mode, String by, Label label) throws GeneralSecurityException {
    byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putInt(0).putLong(label.number()).array();
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key(by, label.fromInstance()), new GCMParameterSpec(TAG_BITS, nonce));
    cipher.updateAAD(label.bytes(cluster));
    return cipher;
  }

  private synchronized SecretKeySpec key(String by, String instance)
      throws GeneralSecurityException {
    String name = by + "\n" + instance;
    SecretKeySpec known = keys.get(name);
    if (known != null) {
      return known;
    }
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(secrets.of(by), "HmacSHA256"));
    SecretKeySpec derived =
        new SecretKeySpec(mac.doFinal(instance.getBytes(StandardCharsets.UTF_8)), "AES");
    keys.put(name, derived);
    return derived;
  }
}
