package io.rulemaker.transport.jgroups;

import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
  private final BiConsumer<Integer, Connection> closeListener;
  private final AtomicReferenceArray<LinkServer> servers;
  private final boolean[] failureLogged;
  private final ServerFactory factory;
  private boolean running;

  interface ServerFactory {
    LinkServer create(int link) throws Exception; // JGroups declares the generic Exception.
  }

  /** Creates the links without opening them. The listener receives each closed connection. */
  LinkServers(
      List<InetSocketAddress> own,
      ServerFactory factory,
      BiConsumer<Integer, Connection> closeListener) {
    this.own = List.copyOf(own);
    this.factory = factory;
    this.closeListener = closeListener;
    this.servers = new AtomicReferenceArray<>(own.size());
    this.failureLogged = new boolean[own.size()];
  }

  /** Binds all addresses; throws a {@code BindException} only if none of them can be used. */
  synchronized void open() throws Exception {
    BindException failure = null;
    for (int link = 0; link < own.size(); link++) {
      try {
        open(link);
      } catch (BindException e) {
        failure = e;
        logBindFailure(link, e);
      }
    }
    if (bound().isEmpty()) {
      throw failure;
    }
  }

  private List<LinkServer> bound() {
    return IntStream.range(0, own.size()).mapToObj(servers::get).filter(Objects::nonNull).toList();
  }

  private void open(int link) throws Exception {
    LinkServer server = factory.create(link);

    server.addConnectionListener(
        new ConnectionListener() {
          @Override
          public void connectionClosed(Connection connection) {
            closeListener.accept(link, connection);
          }

          @Override
          public void connectionEstablished(Connection connection) {}
        });
    servers.set(link, server);
  }

  private void logBindFailure(int link, Exception cause) {
    if (!failureLogged[link]) {
      failureLogged[link] = true;
      LOG.warn(
          "Link {}: cannot listen on '{}' ({}); retrying, and using the other links meanwhile",
          link,
          Addresses.text(own.get(link)),
          cause instanceof BindException
              ? "the address is in use, or is not currently assigned to this host"
              : cause.getMessage());
    }
  }

  synchronized void start() throws Exception { // JGroups declares the generic Exception.
    running = true;
    for (LinkServer server : bound()) {
      server.start();
    }
  }

  synchronized void retryFailedBinds() {
    for (int link = 0; running && link < own.size(); link++) {
      if (servers.get(link) == null) {
        try {
          open(link);
          servers.get(link).start();
          failureLogged[link] = false;
          LOG.info("Link {}: now listening on '{}'", link, Addresses.text(own.get(link)));
        } catch (Exception e) { // JGroups declares the generic Exception.
          logBindFailure(link, e);
        }
      }
    }
  }

  synchronized void stop() {
    running = false;
    for (int link = 0; link < own.size(); link++) {
      LinkServer server = servers.getAndSet(link, null);
      if (server != null) {
        server.release();
      }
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

  void send(int link, Address peer, byte[] packet) throws Exception {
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

  /** Closes the connection to a peer on one link, so that the next send reconnects. */
  void discard(Address peer, int link) {
    LinkServer server = servers.get(link);
    Connection connection = connection(peer, link);
    if (server != null && connection != null) {
      LinkServer.abort(server, peer, connection);
    }
  }

  /** Closes all connections to a failed node. */
  void discard(Address peer) {
    for (int link = 0; link < own.size(); link++) {
      discard(peer, link);
    }
  }

  void clear(boolean graceful) {
    bound().forEach(server -> server.clearConnections(graceful));
  }

  @Override
  public String toString() {
    return bound().stream().map(LinkServer::printConnections).collect(Collectors.joining("\n"));
  }
}
