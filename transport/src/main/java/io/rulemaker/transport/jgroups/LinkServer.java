package io.rulemaker.transport.jgroups;

import java.io.Closeable;
import java.io.DataInput;
import java.net.InetSocketAddress;
import org.jgroups.Address;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.blocks.cs.TcpConnection;
import org.jgroups.blocks.cs.TcpServer;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.SocketFactory;
import org.jgroups.util.ThreadFactory;
import org.jgroups.util.Util;

/**
 * The connections of one link. On every link, both ends identify a node by its identity address
 * (see {@link LinkDirectory}), not by its address on that link.
 */
final class LinkServer extends TcpServer {
  private final int link;
  private final LinkDirectory directory;
  private final RedundantTransport transport;

  /**
   * Binds to an address. Connections are accepted only after {@link #start}.
   *
   * @param identity the address that identifies this node
   * @throws Exception as declared by JGroups; a BindException if the address cannot be used
   */
  LinkServer(
      ThreadFactory threads,
      SocketFactory sockets,
      int link,
      InetSocketAddress address,
      IpAddress identity,
      LinkDirectory directory,
      RedundantTransport transport)
      throws Exception {
    super(threads, sockets, address.getAddress(), address.getPort(), address.getPort(), null, 0, 0);
    this.local_addr = identity;
    this.link = link;
    this.directory = directory;
    this.transport = transport;
    // Also bind outgoing connections to this link's address.
    clientBindAddress(address.getAddress());
  }

  /**
   * Returns whether a connection to a peer exists on this link or the peer's address is known.
   * Otherwise, the peer must connect first.
   */
  boolean canReach(Address identity) {
    return connectionEstablishedTo(identity) || directory.address(identity, link).isPresent();
  }

  @Override
  protected TcpConnection createConnection(Address identity) throws Exception {
    InetSocketAddress address =
        directory
            .address(identity, link)
            .orElseThrow(() -> new IllegalStateException("no address on link " + link));
    return new TcpConnection(identity, this) {
      @Override
      public void connect(Address known) throws Exception {
        super.connect(new IpAddress(address));
      }
    }.useLockToSend(use_lock_to_send);
  }

  @Override
  public void receive(Address sender, DataInput in, int length) throws Exception {
    super.receive(sender, in, length);
    transport.dataReceived(sender, link);
  }

  @Override
  public void replaceConnection(Address peer, Connection connection) {
    transport.connected(peer, link);
    Connection previous = conns.put(peer, connection);
    if (previous != null) {
      // The superclass would flush it, which blocks until TCP retransmits if its buffer is full.
      factory.newThread(() -> abort(peer, previous), "link-closing").start();
    }
  }

  /** Stops the server and releases its address, even if {@link #start} was not called. */
  void release() {
    stop();
    Util.close(srv_sock);
  }

  /** Closes a connection abruptly, because a graceful close blocks if the peer is frozen. */
  void abort(Address peer, Connection connection) {
    Closeable abruptly = () -> connection.close(/* graceful= */ false);
    Util.close(abruptly); // Util.close ignores errors.
    removeConnectionIfPresent(peer, connection);
  }

  /** Returns the connection with a node; null if there is none. */
  Connection connection(Address identity) {
    return conns.get(identity);
  }
}
