package io.rulemaker.transport;

import io.rulemaker.fixtures.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds free loopback addresses. Each test process uses its own IP addresses, because a member's
 * port is briefly free during a restart and another process could take it on 127.0.0.1.
 */
public final class Loopback {
  private static final int NETWORKS = 250;

  private Loopback() {}

  /**
   * Finds free addresses.
   *
   * @param nodes the number of nodes
   * @param links the number of addresses per node, each on a different network
   * @return for each node, the {@code host:port} of each link
   */
  public static List<List<String>> free(int nodes, int links) {
    long pid = ProcessHandle.current().pid();
    String network = "127." + (1 + pid / NETWORKS % NETWORKS) + "." + (1 + pid % NETWORKS) + ".";
    List<ServerSocket> held = new ArrayList<>();
    List<List<String>> all = new ArrayList<>();
    try {
      for (int node = 0; node < nodes; node++) {
        List<String> addresses = new ArrayList<>();
        for (int link = 1; link <= links; link++) {
          String host = network + link;
          ServerSocket socket = FreePorts.hold(InetAddress.getByName(host));
          held.add(socket);
          addresses.add(host + ":" + socket.getLocalPort());
        }
        all.add(List.copyOf(addresses));
      }
      for (ServerSocket socket : held) {
        socket.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all;
  }
}
