package io.rulemaker.transport.jgroups;

import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgroups.Address;
import org.jgroups.blocks.cs.Connection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links of this node, each listening on its own address. If an address is unavailable, because
 * a network card has failed or is unplugged, binding is retried.
 */
final class LinkServers {
  private static final Logger LOG = LoggerFactory.getLogger(LinkServers.class);

  private final List<InetSocketAddress> own;
  private final AtomicReferenceArray<LinkServer> servers;
  private final boolean[] failureLogged;
  private final ServerFactory factory;
  private boolean running;

  interface ServerFactory {
    LinkServer create(int link) throws Exception; // JGroups declares the generic Exception.
  }

  /** Creates the links without opening them. */
  LinkServers(List<InetSocketAddress> own, ServerFactory factory) {
    this.own = List.copyOf(own);
    this.factory = factory;
    this.servers = new AtomicReferenceArray<>(own.size());
    this.failureLogged = new boolean[own.size()];
  }

  /** Binds all addresses; throws a {@code BindException} only if none of them can be used. */
  synchronized void open() throws Exception {
    BindException failure = null;
    for (int link = 0; link < own.size(); link++) {
      try {
        servers.set(link, factory.create(link));
      } catch (BindException e) {
        failure = e;
        if (own.size() > 1) {
          logBindFailure(link, e);
        }
      }
    }
    if (bound().isEmpty()) {
      throw failure;
    }
  }

  private List<LinkServer> bound() {
    return IntStream.range(0, own.size()).mapToObj(servers::get).filter(Objects::nonNull).toList();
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
          servers.set(link, factory.create(link));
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

  void send(int link, Address peer, byte[] packet) throws Exception {
    LinkServer server = servers.get(link);
    if (server != null && server.canReach(peer)) {
      server.send(peer, packet, 0, packet.length);
    }
  }

  /** Closes the connection to a peer on one link, so that the next send reconnects. */
  void discard(Address peer, int link) {
    LinkServer server = servers.get(link);
    Connection connection = server == null ? null : server.connection(peer);
    if (connection != null) {
      server.abort(peer, connection);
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
