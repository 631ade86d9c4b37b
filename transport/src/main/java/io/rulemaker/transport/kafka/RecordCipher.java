package io.rulemaker.transport.kafka;

import static com.google.common.primitives.Bytes.concat;

import com.google.common.cache.CacheBuilder;
import io.rulemaker.controller.Members;
import io.rulemaker.transport.Hmac;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.MessageAuthenticator;
import io.rulemaker.transport.identity.NodeIdentity;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Protects records, because brokers may be shared and write access to a topic must not imply
 * membership. A message is encrypted with the secret of its sender and receiver (AES-256-GCM). A
 * heartbeat has several readers and no confidential content, so it is only authenticated. The
 * {@link Label}, which is in clear text in the record's headers, is authenticated too.
 *
 * <p>Each instance of a node derives its own key from a secret and numbers its records, so that no
 * nonce is used twice with one key.
 */
final class RecordCipher {
  private static final int TAG_BITS = 128;
  private static final int NONCE_BYTES = 12;
  private static final int MAX_CACHED_KEYS = 4_096;

  private final NodeIdentity identity;
  private final MessageAuthenticator authenticator;
  private final String cluster;
  private final AtomicLong lastNumber = new AtomicLong();

  /** The AES keys, by secret and sender instance. */
  private final Map<List<Object>, KeyedCipher> keys =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(MAX_CACHED_KEYS)
          .<List<Object>, KeyedCipher>build()
          .asMap();

  /** Creating a cipher and expanding its key take longer than encrypting a heartbeat. */
  private record KeyedCipher(SecretKeySpec key, Cipher cipher) {
    synchronized byte[] apply(int mode, byte[] nonce, byte[] associated, byte[] input)
        throws GeneralSecurityException {
      cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
      cipher.updateAAD(associated);
      return cipher.doFinal(input);
    }
  }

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
    private String text(String cluster) {
      // No name contains this separator, so field boundaries are unambiguous.
      return String.join(
          "\n", cluster, kind, from, fromInstance, to, toInstance, String.valueOf(number));
    }

    Label withNumber(long other) {
      return new Label(kind, from, fromInstance, to, toInstance, other);
    }

    boolean isWellFormed() {
      return (kind + from + fromInstance + to + toInstance).indexOf('\n') < 0;
    }
  }

  RecordCipher(NodeIdentity identity, String cluster) {
    this.identity = identity;
    this.authenticator = new MessageAuthenticator(identity);
    this.cluster = cluster;
  }

  /**
   * Loads the algorithms and derives the members' secrets. Otherwise this slow work would count
   * toward the loss detection time of the first messages.
   */
  void warmUp() {
    authenticator.deriveMemberSecrets();
    Label label = new Label("warm-up", identity.node(), "", identity.node(), "", 0);
    encrypt(label, new byte[1]).ifPresent(value -> decrypt(label, value));
    if (identity.isMember(identity.node())) { // Executors do not sign their heartbeats.
      authenticator.verify(label.from(), label.text(cluster), sign(label, new byte[1]));
    }
  }

  boolean isMember(String node) {
    return identity.isMember(node);
  }

  /** Returns the sequence number for the next record that this node writes. */
  long nextNumber() {
    return lastNumber.incrementAndGet();
  }

  /** Encrypts a message; empty if the receiver has no valid key. */
  Optional<byte[]> encrypt(Label label, byte[] plain) {
    MessageAuthenticator.Secret secret = authenticator.secretTo(label.to()).orElse(null);
    if (secret == null) {
      return Optional.empty();
    }
    try {
      byte[] encrypted = apply(Cipher.ENCRYPT_MODE, secret.key(), label, plain);
      return Optional.of(concat(secret.header().array(), encrypted));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot encrypt a record", e);
    }
  }

  /** Decrypts a message; empty unless the sender named in its label encrypted it for this node. */
  Optional<byte[]> decrypt(Label label, byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value);
    SecretKeySpec secret = authenticator.secretFrom(label.from(), in).orElse(null);
    if (secret == null || in.remaining() < TAG_BITS / Byte.SIZE) {
      return Optional.empty();
    }
    try {
      return Optional.of(apply(Cipher.DECRYPT_MODE, secret, label, Bytes.rest(in)));
    } catch (GeneralSecurityException e) {
      return Optional.empty(); // The key is wrong or the record was tampered with.
    }
  }

  private byte[] apply(int mode, SecretKeySpec secret, Label label, byte[] input)
      throws GeneralSecurityException {
    List<Object> name = List.of(secret, label.fromInstance());
    KeyedCipher key = keys.get(name);
    if (key == null) {
      byte[] purpose = Bytes.utf8("aes\n" + label.fromInstance());
      key =
          new KeyedCipher(
              new SecretKeySpec(Hmac.sha256(secret.getEncoded(), purpose), "AES"),
              Cipher.getInstance("AES/GCM/NoPadding"));
    }
    byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putInt(0).putLong(label.number()).array();
    byte[] output = key.apply(mode, nonce, Bytes.utf8(label.text(cluster)), input);
    keys.putIfAbsent(name, key); // Only now, so that forged records cannot fill the cache.
    return output;
  }

  /** Signs a member's heartbeat, which all nodes read. */
  byte[] sign(Label label, byte[] body) {
    return authenticator.sign(label.text(cluster), body);
  }

  /**
   * Returns the body of a heartbeat; empty unless it was signed by the member named in its label.
   */
  Optional<byte[]> verify(Label label, byte[] value) {
    return identity.isMember(label.from())
        ? authenticator.verify(label.from(), label.text(cluster), value)
        : Optional.empty();
  }

  /** Returns the usable key of a member that a heartbeat names, without verifying the heartbeat. */
  Optional<PublicNodeKey> claimedKey(Label label, byte[] value) {
    return value != null && identity.isMember(label.from())
        ? authenticator.readHeader(label.from(), ByteBuffer.wrap(value))
        : Optional.empty();
  }

  /**
   * Appends an authentication tag per member to a heartbeat that only members read. Tags are used
   * because verifying the signatures of hundreds of executors would be too expensive.
   */
  byte[] tagForMembers(Label label, byte[] body) {
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    value.writeBytes(Bytes.withLength(body));
    identity.list().stream()
        .filter(EnrolledKey::isMember)
        .flatMap(member -> authenticator.tag(member.node(), label.text(cluster), body).stream())
        .forEach(tag -> value.writeBytes(Bytes.withLength(tag)));
    return value.toByteArray();
  }

  /** Returns the body of a heartbeat; empty unless its sender has tagged it for this member. */
  Optional<byte[]> verifyTag(Label label, byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value);
    try {
      byte[] body = Bytes.readWithLength(in);
      for (int i = 0; i < Members.RANK_LIMIT && in.hasRemaining(); i++) {
        byte[] tag = Bytes.readWithLength(in);
        if (authenticator.isAddressedToSelf(tag)) {
          // Try only one tag, because a forged one can cost several signature checks.
          boolean authentic =
              authenticator.isAuthentic(label.from(), label.text(cluster), body, tag);
          return authentic ? Optional.of(body) : Optional.empty();
        }
      }
      return Optional.empty();
    } catch (BufferUnderflowException e) {
      return Optional.empty();
    }
  }
}
