package io.rulemaker.transport.jgroups;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.protocols.TCP;

/**
 * A TCP transport that never blocks on a failed member. It aborts that member's connection on a
 * separate thread. A graceful close would block on a frozen member's full buffers and stall the
 * thread that installs the view.
 */
final class LinkTransport extends TCP {
  private final LinkFailures failures;
  private Set<Address> latest = Set.of();

  LinkTransport(LinkFailures failures) {
    this.failures = failures;
  }

  @Override
  public void send(Address to, byte[] data, int offset, int length) throws Exception {
    failures.record(to, 0, () -> super.send(to, data, offset, length));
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

  /** Closes the connections to members that are not in the new view. */
  @Override
  public void retainAll(Collection<Address> members) {
    Set<Address> lost = new HashSet<>(latest);
    lost.removeAll(members);
    latest = Set.copyOf(members);
    srv.forAllConnections(
        (address, connection) -> {
          if (lost.contains(address)) {
            Runnable abort = () -> LinkServer.abort(srv, address, connection);
            getThreadFactory().newThread(abort, "link-closing").start();
          }
        });
  }
}
