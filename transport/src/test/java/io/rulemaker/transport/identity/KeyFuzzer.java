package io.rulemaker.transport.identity;

import static com.google.common.primitives.Bytes.concat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.transport.TestKeys;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Fuzzes the certificates and key lists that nodes announce to each other. */
class KeyFuzzer {
  private static final NodeIdentity READER = TestKeys.temporary().identity("b");

  /** The certificates in the header of a message are parsed before the sender is authenticated. */
  @FuzzTest(maxDuration = "10m")
  void renewals(byte[] data) {
    byte[] certificates = Arrays.copyOf(data, Math.min(data.length, Character.MAX_VALUE));
    byte[] unknownKey = new byte[Long.BYTES];
    byte[] message =
        concat(unknownKey, Bytes.withLength(certificates), Bytes.withLength(new byte[0]));
    KeyList before = READER.list();

    assertTrue(new MessageAuthenticator(READER).verify("a", "keys", message).isEmpty());
    assertEquals(before, READER.list());
  }

  @FuzzTest(maxDuration = "10m")
  void keyList(byte[] data) throws UnsupportedFormatException {
    KeyList list;
    try {
      list = KeyList.parse(new String(data, StandardCharsets.UTF_8));
    } catch (IllegalArgumentException | UnsupportedFormatException rejected) {
      return;
    }
    list.stream().forEach(entry -> entry.key().id());
    assertEquals(list.text(), KeyList.parse(list.text()).text());
  }
}
