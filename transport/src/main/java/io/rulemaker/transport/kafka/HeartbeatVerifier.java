package io.rulemaker.transport.kafka;

import com.fasterxml.jackson.databind.util.LRUMap;
import io.rulemaker.transport.identity.MessageAuthenticator;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.util.Base64;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.util.PublicKeyFactory;

/**
 * Verifies the signatures of member heartbeats, which every node reads several times a second.
 * Bouncy Castle precomputes a table for each key, and is then several times as fast as JDK 17. It
 * takes longer to load, so it is not used for the occasional signatures of other messages.
 * Thread-safe.
 */
final class HeartbeatVerifier implements MessageAuthenticator.Verifier {
  private static final int MAX_CACHED_KEYS = 256;

  private final LRUMap<PublicNodeKey, AsymmetricKeyParameter> keys =
      new LRUMap<>(4, MAX_CACHED_KEYS);

  @Override
  public boolean verify(PublicNodeKey key, byte[] content, byte[] signature) {
    AsymmetricKeyParameter decoded = keys.get(key);
    if (decoded == null) {
      try {
        decoded = PublicKeyFactory.createKey(Base64.getUrlDecoder().decode(key.encoded()));
      } catch (IOException | IllegalArgumentException e) {
        return false; // The key is not a point on the curve.
      }
      keys.put(key, decoded);
    }
    Signer signer = new DSADigestSigner(new ECDSASigner(), new SHA256Digest());
    signer.init(/* forSigning= */ false, decoded);
    signer.update(content, 0, content.length);
    return signer.verifySignature(signature);
  }
}
