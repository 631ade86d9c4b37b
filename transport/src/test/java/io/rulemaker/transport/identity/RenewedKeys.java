package io.rulemaker.transport.identity;

import java.io.IOException;
import java.util.List;

/** Simulates the renewal of a key that a restored host no longer has. */
public final class RenewedKeys {
  private RenewedKeys() {}

  /** Records a newer key of {@code restored} only in the list of {@code other}. */
  public static void renewOnlyOn(KeyFiles other, KeyFiles restored) throws IOException {
    NodeKey next = NodeKey.read(restored.key()).renewed();
    other.update(list -> list.renew(next.publicKey().node(), List.of(next.certificate())));
  }
}
