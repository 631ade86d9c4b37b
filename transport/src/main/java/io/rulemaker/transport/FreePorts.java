package io.rulemaker.transport;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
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

  /**
   * A port stays free until its server starts, and again while that restarts. To keep concurrent
   * callers in any process from choosing it too, this process holds the UDP port of the same
   * number.
   */
  private static final Queue<DatagramSocket> RESERVATIONS = new ConcurrentLinkedQueue<>();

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
        RESERVATIONS.add(new DatagramSocket(port, address));
        return new ServerSocket(port, 1, address);
      } catch (BindException e) {
        if (tries == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}
