package io.rulemaker.transport;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds free ports on this host for servers in tests and benchmarks. Avoids the ephemeral port
 * range: a client that connects to such a port before the server listens may be assigned the same
 * source port, connect to itself, and block the server's port.
 */
public final class FreePorts {
  private static final int MIN_PORT = 10_000;
  private static final int MAX_PORT = 32_000;
  private static final int MAX_ATTEMPTS = 100;

  private FreePorts() {}

  /** Returns a free port on the loopback address. */
  public static int one() throws IOException {
    return some(1)[0];
  }

  /** Returns {@code count} distinct free ports on the loopback address. */
  public static int[] some(int count) throws IOException {
    List<ServerSocket> held = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        held.add(hold(InetAddress.getLoopbackAddress()));
      }
      return held.stream().mapToInt(ServerSocket::getLocalPort).toArray();
    } finally {
      for (ServerSocket socket : held) {
        socket.close();
      }
    }
  }

  /** Reserves a free port until the returned socket is closed. */
  public static ServerSocket hold(InetAddress address) throws IOException {
    for (int tries = 1; ; tries++) {
      int port = ThreadLocalRandom.current().nextInt(MIN_PORT, MAX_PORT);
      try {
        return new ServerSocket(port, 1, address);
      } catch (BindException e) {
        if (tries == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}
