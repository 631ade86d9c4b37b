package io.rulemaker.transport;

import java.security.GeneralSecurityException;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes message authentication codes. */
public final class Hmac {
  public static final int BYTES = 32;

  private Hmac() {}

  /** Returns the HMAC-SHA256 of the concatenated parts. */
  public static byte[] sha256(byte[] key, byte[]... parts) {
    Mac mac = prototype(key);
    Stream.of(parts).forEach(mac::update);
    return mac.doFinal();
  }

  /**
   * Returns the HMAC-SHA256 of a message. It does not modify the prototype, so it is thread-safe.
   */
  public static byte[] sha256(Mac prototype, byte[] message) {
    try {
      return ((Mac) prototype.clone()).doFinal(message);
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("this Java runtime cannot copy an HMAC", e);
    }
  }

  /** Prepares a key for many messages, which takes longer than authenticating a short one. */
  public static Mac prototype(byte[] key) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      mac.update(new byte[0]); // Hashes the inner padding.
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime lacks HMAC-SHA256", e);
    }
  }
}
