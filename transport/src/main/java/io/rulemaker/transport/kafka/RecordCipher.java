package io.rulemaker.transport.kafka;

import com.fasterxml.jackson.databind.util.LRUMap;
import io.rulemaker.transport.ClusterKey;
import io.rulemaker.transport.Hmac;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and authenticates records with the cluster key (AES-256-GCM), because brokers may be
 * shared and write access to a topic must not imply membership. The {@link Label}, which is in
 * clear text in the record's headers, is authenticated too.
 *
 * <p>Each instance of a node derives its own key from the cluster key and numbers its records, so
 * that no nonce is used twice with one key. Records from or to an executor are encrypted with a
 * secret that only the members and that executor have.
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
  private final AtomicLong lastNumber = new AtomicLong();
  private final LRUMap<String, byte[]> keys = new LRUMap<>(16, MAX_KNOWN_SENDERS);

  /**
   * The unencrypted, authenticated part of a record.
   *
   * @param kind the record type, authenticated so that a record cannot be replayed as another type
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

    private boolean isWellFormed() {
      return (kind + from + fromInstance + to + toInstance).indexOf('\n') < 0;
    }
  }

  /** The secrets from which keys are derived. */
  @FunctionalInterface
  interface Secrets {
    /**
     * Returns the secret with the given name: {@link #MEMBERS}, {@link #ALL} or an executor's name.
     * Throws if this node does not have that secret.
     */
    byte[] of(String secretName) throws GeneralSecurityException;
  }

  static Secrets secretsOf(ClusterKey key) {
    return secretName -> {
      if (secretName.equals(MEMBERS) && !key.isMemberKey()) {
        throw new GeneralSecurityException("an executor does not have the members' secret");
      }
      return switch (secretName) {
        case MEMBERS -> key.memberSecret(PURPOSE);
        case ALL -> key.commonSecret(PURPOSE);
        default -> key.executorSecret(secretName, PURPOSE);
      };
    };
  }

  RecordCipher(Secrets secrets, String cluster) {
    this.secrets = secrets;
    this.cluster = cluster;
  }

  /** Returns the sequence number for the next record that this node writes. */
  long nextNumber() {
    return lastNumber.incrementAndGet();
  }

  /** Encrypts a record of this node. Its label must have a number from {@link #nextNumber}. */
  byte[] encrypt(String secretName, Label label, byte[] plain) {
    try {
      return cipher(Cipher.ENCRYPT_MODE, secretName, label).doFinal(plain);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot encrypt a record", e);
    }
  }

  /** Decrypts a record; empty if it was not encrypted with the given secret and label. */
  Optional<byte[]> decrypt(String secretName, Label label, byte[] bytes) {
    // For input that is shorter than the tag, some JDKs throw an unchecked exception.
    if (!label.isWellFormed() || bytes.length < TAG_BITS / Byte.SIZE) {
      return Optional.empty();
    }
    try {
      return Optional.of(cipher(Cipher.DECRYPT_MODE, secretName, label).doFinal(bytes));
    } catch (GeneralSecurityException e) {
      return Optional.empty(); // The key is wrong or the record was tampered with.
    }
  }

  /**
   * Computes a MAC with the members' secret. It proves that a member wrote a record that is
   * encrypted with the secret shared by all nodes.
   */
  byte[] memberMac(Label label, byte[] plain) {
    try {
      return Hmac.sha256(key(MEMBERS, label.fromInstance()), label.bytes(cluster), plain);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot authenticate a record", e);
    }
  }

  private Cipher cipher(int mode, String secretName, Label label) throws GeneralSecurityException {
    byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putInt(0).putLong(label.number()).array();
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    SecretKeySpec key = new SecretKeySpec(key(secretName, label.fromInstance()), "AES");
    cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
    cipher.updateAAD(label.bytes(cluster));
    return cipher;
  }

  private byte[] key(String secretName, String instance) throws GeneralSecurityException {
    String name = secretName + "\n" + instance;
    byte[] key = keys.get(name);
    if (key == null) {
      key = Hmac.sha256(secrets.of(secretName), instance.getBytes(StandardCharsets.UTF_8));
      keys.put(name, key);
    }
    return key;
  }
}
