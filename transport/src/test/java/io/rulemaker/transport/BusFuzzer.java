package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.Optional;

/** Fuzzes the messages that both buses carry. */
class BusFuzzer {
  private static final WireFormat WIRE = new WireFormat();

  @FuzzTest(maxDuration = "10m")
  void message(byte[] data) throws WireFormat.WireException {
    Optional<Envelope> envelope;
    try {
      envelope = WIRE.read(data);
    } catch (WireFormat.WireException rejected) {
      return;
    }
    if (envelope.isPresent()) {
      assertTrue(WIRE.read(WIRE.write(envelope.get())).isPresent(), "a member can forward it");
    }
  }
}
