package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.MessageAuthenticator;
import java.nio.ByteBuffer;

/** Fuzzes the UDP heartbeats, which any host can send. */
class HeartbeatFuzzer {
  private static final MessageAuthenticator RECEIVER =
      new MessageAuthenticator(TestKeys.temporary().identity("b"));

  @FuzzTest(maxDuration = "10m")
  void datagram(byte[] data) {
    ByteBuffer in = ByteBuffer.wrap(data);
    Heartbeat.read(in)
        .ifPresent(heartbeat -> assertFalse(heartbeat.isAuthentic(RECEIVER, "a", Bytes.rest(in))));
  }
}
