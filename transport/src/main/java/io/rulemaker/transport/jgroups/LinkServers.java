package io.rulemaker.transport.jgroups;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.blocks.cs.ConnectionListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links of this node, each listening on its own address. If an address is unavailable, because
 * a network card has failed or is unplugged, binding is retried.
 */
final class LinkServers {
  private static final Logger LOG = LoggerFactory.getLogger(LinkServers.class);

  private final List<InetSocketAddress> own;
  private final BiConsumer<Integer, Connection> closed;
  private final AtomicReferenceArray<LinkServer> servers;
  private final boolean[] complained;
  private ServerFactory factory;
  private Consumer<LinkServer> prepare;
  private boolean running;

  /** Creates the server for a link, bound but not yet accepting connections. */
  interface ServerFactory {
    LinkServer make(int link) throws Exception; // JGroups declares the generic Exception.
  }

  /**
   * Creates the links without opening them.
   *
   * @param closed receives the link number and the connection whenever a connection closes
   */
  LinkServers(List<InetSocketAddress> own, BiConsumer<Integer, Connection> closed) {
    this.own = List.copyOf(own);
    this.closed = closed;
    this.servers = new AtomicReferenceArray<>(own.size());
    this.complained = new boolean[own.size()];
  }

  /**
   * Binds the addresses of all links.
   *
   * @throws Exception as declared by JGroups; a BindException if no address can be used
   */
  synchronized void open(ServerFactory factory, Consumer<LinkServer> prepare) throws Exception {
    this.factory = factory;
    this.prepare = prepare;
    BindException obstacle = null;
    int open = 0;
    for (int link = 0; link < own.size(); link++) {
      try {
        open(link);
        open++;
      } catch (BindException e) {
        obstacle = e;
        reportProblem(link, e);
      }
    }
    if (open == 0) {
      throw obstacle;
    }
  }

  private void open(int link) throws Exception {
    LinkServer server = factory.make(link);
    prepare.accept(server);
    server.addConnectionListener(
        new ConnectionListener() {
          @Override
          public void connectionClosed(Connection connection) {
            closed.accept(link, connection);
          }

          @Override
          public void connectionEstablished(Connection connection) {}
        });
    servers.set(link, server);
  }

  private void reportProblem(int link, Exception why) {
    if (!complained[link]) {
      complained[link] = true;
      LOG.warn(
          "Link {}: cannot listen on [{}] ({}); retrying, and using the other links meanwhile",
          link,
          text(link),
          why instanceof BindException
              ? "the address is in use, or is not currently assigned to this host"
              : why.getMessage());
    }
  }

  private String text(int link) {
    return Addresses.text(own.get(link));
  }

  /** Starts accepting connections. */
  synchronized void start() throws Exception { // JGroups declares the generic Exception.
    running = true;
    for (int link = 0; link < own.size(); link++) {
      if (servers.get(link) != null) {
        servers.get(link).start();
      }
    }
  }

  /** Retries binding the addresses that failed earlier. */
  synchronized void retryFailedBinds() {
    for (int link = 0; running && link < own.size(); link++) {
      if (servers.get(link) == null) {
        try {
          open(link);
          servers.get(link).start();
          complained[link] = false;
          LOG.info("Link {}: now listening on [{}]", link, text(link));
        } catch (Exception e) { // JGroups declares the generic Exception.
          reportProblem(link, e);
        }
      }
    }
  }

  synchronized void stop() {
    running = false;
    for (int link = 0; link < own.size(); link++) {
      LinkServer server = servers.getAndSet(link, null);
      if (server != null) {
        server.stop();
        close(server);
      }
    }
  }

  /** Releases a server's listen address, even if the server was never started. */
  private static void close(LinkServer server) {
    try {
      server.release();
    } catch (IOException e) {
      LOG.debug("Failed to close the listening socket of a link: {}", e.getMessage());
    }
  }

  /** Returns whether a link has a connection to the peer, or can open one. */
  boolean canReach(Address peer, int link) {
    LinkServer server = servers.get(link);
    return server != null && server.canReach(peer);
  }

  boolean isConnected(Address peer, int link) {
    LinkServer server = servers.get(link);
    return server != null && server.connectionEstablishedTo(peer);
  }

  /** Sends a packet on one link; blocks until it is written. */
  void send(int link, Address peer, byte[] packet)
      throws Exception { // JGroups declares the generic Exception.
    LinkServer server = servers.get(link);
    if (server != null && server.canReach(peer)) {
      server.send(peer, packet, 0, packet.length);
    }
  }

  /** Returns the connection with a node on a link; null if there is none. */
  Connection connection(Address peer, int link) {
    LinkServer server = servers.get(link);
    return server == null ? null : server.connection(peer);
  }

  /** Closes the connection on a link, so that a new one is opened. */
  void discard(Address peer, int link) {
    LinkServer server = servers.get(link);
    Connection connection = connection(peer, link);
    if (connection == null) {
      return;
    }
    try {
      connection.close(/* graceful= */ false);
    } catch (IOException e) {
      LOG.debug("Failed to close a connection: {}", e.getMessage());
    }
    server.removeConnectionIfPresent(peer, connection);
  }

  /** Closes all connections to a failed node. */
  void discard(Address peer) {
    for (int link = 0; link < own.size(); link++) {
      discard(peer, link);
    }
  }

  void clear(boolean graceful) {
    for (int link = 0; link < own.size(); link++) {
      if (servers.get(link) != null) {
        servers.get(link).clearConnections(graceful);
      }
    }
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (int link = 0; link < own.size(); link++) {
      LinkServer server = servers.get(link);
      text.append(server == null ? "closed" : server.printConnections()).append('\n');
    }
    return text.toString();
  }
}
