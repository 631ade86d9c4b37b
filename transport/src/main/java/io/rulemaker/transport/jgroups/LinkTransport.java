package io.rulemaker.transport.jgroups;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.Address;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.protocols.TCP;

/**
 * A TCP transport that never blocks on a failed member. It closes that member's connection
 * abruptly, and not on the thread that installs the view, because the full buffers of a frozen
 * member would block both a graceful close and that thread.
 */
final class LinkTransport extends TCP {
  private final LinkFailures failures;
  private Set<Address> latest = Set.of();

  LinkTransport(LinkFailures failures) {
    this.failures = failures;
  }

  @Override
  public void send(Address to, byte[] data, int offset, int length) throws Exception {
    failures.watch(to, 0, () -> super.send(to, data, offset, length));
  }

  /**
   * Suspects the member whose connection closed, unless another connection to it exists. When both
   * ends connect at the same time, one of the two connections is closed, possibly abruptly, and
   * that is not a failure.
   */
  @Override
  public void connectionClosed(Connection connection) {
    boolean[] replaced = new boolean[1];
    srv.forAllConnections(
        (address, other) ->
            replaced[0] |=
                address.equals(connection.peerAddress())
                    && other != connection
                    && other.isConnected());
    if (!replaced[0]) {
      super.connectionClosed(connection);
    }
  }

  /**
   * Closes the connections to members that are not in the new view.
   *
   * @param members the addresses of the members in the new view
   */
  @Override
  public void retainAll(Collection<Address> members) {
    Set<Address> lost = new HashSet<>(latest);
    lost.removeAll(members);
    latest = Set.copyOf(members);
    Map<Address, Connection> closing = new ConcurrentHashMap<>();
    srv.forAllConnections(
        (address, connection) -> {
          if (lost.contains(address)) {
            closing.put(address, connection);
          }
        });
    closing.forEach(
        (address, connection) ->
            getThreadFactory()
                .newThread(() -> discard(address, connection), "link-closing")
                .start());
  }

  private void discard(Address address, Connection connection) {
    try {
      connection.close(/* graceful= */ false);
    } catch (IOException e) {
      log.debug("Failed to close the connection to %s: %s", address, e.getMessage());
    }
    srv.removeConnectionIfPresent(address, connection);
  }
}
