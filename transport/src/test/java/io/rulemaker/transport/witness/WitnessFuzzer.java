package io.rulemaker.transport.witness;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.rulemaker.membership.WitnessMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/** Fuzzes the stream between a member and the witness. */
class WitnessFuzzer {
  @FuzzTest(maxDuration = "10m")
  void stream(byte[] data) {
    Socket peer =
        new Socket() {
          @Override
          public InputStream getInputStream() {
            return new ByteArrayInputStream(data);
          }

          @Override
          public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
          }
        };
    try {
      MessageLines lines = new MessageLines("witness", peer, (on, entry) -> on.sendKeepalive(""));
      WitnessMessage message;
      while ((message = lines.next(WitnessMessage.class)) != null) {
        lines.send(message);
      }
    } catch (IOException rejected) {
      // Expected: the witness closes the connection on invalid input.
    }
  }
}
