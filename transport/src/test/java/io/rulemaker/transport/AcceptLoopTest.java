package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptLoopTest {
  @Test
  void retriesFailedAcceptAfterDelay() throws IOException {
    List<Long> attemptsMs = new ArrayList<>();
    ServerSocket failsThreeTimes =
        new ServerSocket() {
          @Override
          public Socket accept() throws IOException {
            attemptsMs.add(System.nanoTime() / 1_000_000);
            if (attemptsMs.size() <= 3) {
              throw new IOException("Too many open files");
            }
            close();
            return new Socket();
          }
        };
    List<Socket> accepted = new ArrayList<>();
    AcceptLoop.run(failsThreeTimes, accepted::add);
    assertEquals(1, accepted.size());
    assertTrue(attemptsMs.get(3) - attemptsMs.get(1) >= 200, attemptsMs::toString);
  }
}
