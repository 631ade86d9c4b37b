package io.rulemaker.transport.identity;

import static com.google.common.primitives.Bytes.concat;
import static io.rulemaker.transport.identity.Bytes.readWithLength;
import static io.rulemaker.transport.identity.Bytes.rest;
import static io.rulemaker.transport.identity.Bytes.utf8;
import static io.rulemaker.transport.identity.Bytes.withLength;

import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Longs;
import io.rulemaker.transport.Hmac;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Authenticates the sender of a message. Two nodes derive a secret for each direction from their
 * keys (ECDH and HKDF-SHA256), and a message for all nodes is signed (ECDSA). Thread-safe.
 *
 * <p>Each proof begins with a header that identifies the sender's key. Shortly after a renewal, the
 * header also contains the new certificate, so that no receiver has to learn it beforehand.
 */
public final class MessageAuthenticator {
  /** The length of a {@link #shortTag}: two key IDs, an empty list of certificates and an HMAC. */
  public static final int SHORT_TAG_BYTES = 2 * Long.BYTES + Character.BYTES + 32;

  private static final String SIGNATURE = "SHA256withECDSA";
  private static final int MAX_CACHED_SECRETS = 4_096;

  private final NodeIdentity identity;
  private final Map<List<Object>, SecretPair> secrets =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(MAX_CACHED_SECRETS)
          .<List<Object>, SecretPair>build()
          .asMap();
  private final Map<MacKey, Mac> macs =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(MAX_CACHED_SECRETS)
          .<MacKey, Mac>build()
          .asMap();

  /**
   * The secret for messages to one node.
   *
   * @param header lets the receiver derive the secret with {@link #secretFrom}
   */
  public record Secret(ByteBuffer header, SecretKeySpec key) {}

  public MessageAuthenticator(NodeIdentity identity) {
    this.identity = identity;
  }

  /** Derives the secrets for messages to and from all members ahead of their first use. */
  public void deriveMemberSecrets() {
    for (EnrolledKey peer : identity.list().entries().values()) {
      if (peer.isMember() && peer.isValid()) {
        derive(identity.key(), peer.key());
      }
    }
  }

  /** Returns the secret for messages to a node; empty if the node has no valid key. */
  public Optional<Secret> secretTo(String peer) {
    return secretTo(peer, renewals());
  }

  private Optional<Secret> secretTo(String peer, int certificates) {
    NodeKey own = identity.key();
    return identity
        .list()
        .find(peer)
        .filter(EnrolledKey::isValid)
        .flatMap(
            entry -> {
              byte[] receiver = Longs.toByteArray(entry.key().id());
              ByteBuffer header = ByteBuffer.wrap(concat(header(own, certificates), receiver));
              return derive(own, entry.key()).map(pair -> new Secret(header, pair.outbound()));
            });
  }

  /** Consumes the header of a {@link Secret}; returns empty unless both keys are usable. */
  public Optional<SecretKeySpec> secretFrom(String peer, ByteBuffer message) {
    // Match the receiver first, because reading the header can verify several certificates.
    ByteBuffer header = message.duplicate();
    return readReceiver(message)
        .flatMap(own -> readHeader(peer, header).flatMap(sender -> derive(own, sender)))
        .map(SecretPair::inbound);
  }

  /**
   * Returns whether a {@link #tag} names a key of this node. The check is cheap, but does not
   * authenticate the message.
   */
  public boolean isAddressedToSelf(byte[] tag) {
    return readReceiver(ByteBuffer.wrap(tag)).isPresent();
  }

  /** Consumes the header of a {@link Secret}, and returns the key of this node that it names. */
  private Optional<NodeKey> readReceiver(ByteBuffer in) {
    try {
      in.getLong();
      readWithLength(in);
      long receiver = in.getLong();
      for (NodeKey own : identity.ownKeys()) {
        if (own.publicKey().id() == receiver) {
          return Optional.of(own);
        }
      }
      return Optional.empty();
    } catch (BufferUnderflowException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns an authentication tag for a message from this node to a peer; empty if the peer has no
   * valid key.
   */
  public Optional<byte[]> tag(String peer, String purpose, byte[] body) {
    return secretTo(peer).map(secret -> tag(secret, purpose, body));
  }

  private byte[] tag(Secret secret, String purpose, byte[] body) {
    return concat(secret.header().array(), mac(secret.key(), purpose, body));
  }

  /** Returns a {@link #tag} without certificates, which only a peer that knows the key accepts. */
  public Optional<byte[]> shortTag(String peer, String purpose, byte[] body) {
    return secretTo(peer, 0).map(secret -> tag(secret, purpose, body));
  }

  /** Checks a {@link #shortTag}. A forged one is cheap, because no certificate is verified. */
  public boolean isAuthenticShortTag(String peer, String purpose, byte[] body, byte[] tag) {
    return tag.length == SHORT_TAG_BYTES
        && ByteBuffer.wrap(tag).getChar(Long.BYTES) == 0
        && isAuthentic(peer, purpose, body, tag);
  }

  /** Returns whether a {@link #tag} proves that a peer wrote a message to this node. */
  public boolean isAuthentic(String peer, String purpose, byte[] body, byte[] tag) {
    ByteBuffer in = ByteBuffer.wrap(tag);
    return secretFrom(peer, in)
        .filter(key -> MessageDigest.isEqual(rest(in), mac(key, purpose, body)))
        .isPresent();
  }

  private byte[] mac(SecretKeySpec secret, String purpose, byte[] body) {
    MacKey key = new MacKey(secret, purpose);
    Mac prototype = macs.get(key);
    if (prototype == null) {
      prototype = Hmac.prototype(Hmac.sha256(secret.getEncoded(), utf8("mac\n" + purpose)));
      macs.put(key, prototype);
    }
    return Hmac.sha256(prototype, body);
  }

  private record MacKey(SecretKeySpec secret, String purpose) {}

  /** Returns a message with a signature that every node can verify. */
  public byte[] sign(String purpose, byte[] body) {
    return sign(purpose, body, identity.key(), renewals());
  }

  /** Signs a message, and includes the given number of the key's latest certificates. */
  byte[] sign(String purpose, byte[] body, NodeKey own, int certificates) {
    try {
      Signature signature = Signature.getInstance(SIGNATURE);
      signature.initSign(own.privateKey());
      signature.update(signedContent(identity.node(), purpose, body));
      return concat(header(own, certificates), withLength(signature.sign()), body);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot sign a message", e);
    }
  }

  /** Returns the body of a signed message; empty unless the peer has signed it for this purpose. */
  public Optional<byte[]> verify(String peer, String purpose, byte[] signed) {
    ByteBuffer in = ByteBuffer.wrap(signed);
    try {
      PublicNodeKey sender = readHeader(peer, in).orElse(null);
      if (sender == null) {
        return Optional.empty();
      }
      byte[] proof = readWithLength(in);
      byte[] body = rest(in);
      Signature signature = Signature.getInstance(SIGNATURE);
      signature.initVerify(sender.decode());
      signature.update(signedContent(peer, purpose, body));
      return signature.verify(proof) ? Optional.of(body) : Optional.empty();
    } catch (BufferUnderflowException | GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  private byte[] signedContent(String sender, String purpose, byte[] body) {
    String scope = String.join("\n", "rulemaker", identity.cluster(), sender, purpose);
    return concat(withLength(utf8(scope)), body);
  }

  private int renewals() {
    return identity.ownKeys().size() - 1;
  }

  private static byte[] header(NodeKey own, int certificates) {
    byte[] id = Longs.toByteArray(own.publicKey().id());
    List<X509Certificate> chain = own.chain();
    return concat(
        id, withLength(NodeKey.encode(chain.subList(0, Math.min(certificates, chain.size())))));
  }

  /**
   * Consumes the header of a proof, and returns the peer's key that it names; empty unless that key
   * is usable. This does not authenticate the message.
   */
  public Optional<PublicNodeKey> readHeader(String peer, ByteBuffer in) {
    try {
      long id = in.getLong();
      byte[] renewals = readWithLength(in);
      Optional<EnrolledKey> known = identity.find(peer, id, List.of());
      if (known.isEmpty() && renewals.length > 0) {
        known = identity.find(peer, id, NodeKey.decode(renewals));
      }
      return known.map(EnrolledKey::key);
    } catch (CertificateException | BufferUnderflowException e) {
      return Optional.empty();
    }
  }

  /** The secrets for the messages to and from one peer. */
  private record SecretPair(SecretKeySpec outbound, SecretKeySpec inbound) {}

  private Optional<SecretPair> derive(NodeKey own, PublicNodeKey other) {
    List<Object> name = List.of(own.publicKey(), other);
    SecretPair pair = secrets.get(name);
    if (pair == null) {
      try {
        KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
        agreement.init(own.privateKey());
        agreement.doPhase(other.decode(), /* lastPhase= */ true);
        // HKDF (RFC 5869) with one block of output.
        byte[] extracted = Hmac.sha256(utf8(identity.cluster()), agreement.generateSecret());
        pair =
            new SecretPair(
                expand(extracted, identity.node(), other.node()),
                expand(extracted, other.node(), identity.node()));
        secrets.put(name, pair);
      } catch (GeneralSecurityException e) {
        return Optional.empty(); // The peer's key is not a point on the curve.
      }
    }
    return Optional.of(pair);
  }

  private static SecretKeySpec expand(byte[] extracted, String from, String to) {
    byte[] secret = Hmac.sha256(extracted, utf8(from + "\n" + to), new byte[] {1});
    return new SecretKeySpec(secret, "HmacSHA256");
  }
}
