package io.rulemaker.transport.jgroups;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.HostPort;
import io.rulemaker.common.ThreadShortageException;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.HandshakeLimiter;
import io.rulemaker.transport.LinkSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Connects an executor to each member, on each link that both have. The executor accepts no
 * connections, and its view contains no other executors.
 */
public final class ExecutorChannel extends DirectChannel {
  private static final long RETRY_MS = 250;

  /** The delay after a failed handshake, which costs the member much more than a refusal. */
  private static final long HANDSHAKE_RETRY_MS = 1_000;

  /** The delay while a member in the view has no connection, so that an outage ends promptly. */
  private static final long RECONNECT_MS = 50;

  private record Link(String member, int number) {}

  /** The links that have a thread. */
  private final Set<Link> served = new HashSet<>();

  private final LinkFailures attempts = new LinkFailures();
  private final Map<Link, String> failures = new ConcurrentHashMap<>();
  private boolean closed;

  /** Creates a channel whose connections originate from the hosts of this node's addresses. */
  public ExecutorChannel(LinkSettings settings) {
    super(settings, /* isMember= */ false);
  }

  @Override
  void start() throws LinkException {
    startHeartbeats(
        addresses.stream().map(own -> new InetSocketAddress(own.getAddress(), 0)).toList());
    presenceChanged();
    know(peers);
  }

  @Override
  public void know(Map<String, List<String>> members) {
    synchronized (served) {
      peers = Map.copyOf(members);
      for (String member : peers.keySet()) {
        for (int number = 0; number < addressesOf(member).size(); number++) {
          Link link = new Link(member, number);
          if (served.add(link)) {
            startMaintaining(link);
          }
        }
      }
    }
  }

  /** Returns the addresses of a member on the links that this node has too. */
  private List<String> addressesOf(String member) {
    return peers.getOrDefault(member, List.of()).stream().limit(addresses.size()).toList();
  }

  /** Starts the thread of a link, as soon as the host can create it. */
  private void startMaintaining(Link link) {
    try {
      DaemonThread.begin(() -> maintain(link), "session-reader");
    } catch (ThreadShortageException e) {
      HandshakeLimiter.after(RECONNECT_MS, () -> startMaintaining(link));
    }
  }

  private void maintain(Link link) {
    while (true) {
      List<String> theirs;
      synchronized (served) {
        theirs = addressesOf(link.member());
        if (closed || link.number() >= theirs.size()) {
          served.remove(link);
          break;
        }
      }
      long startNs = System.nanoTime();
      long retryMs = connect(link, theirs);
      boolean urgent = sessions.isInterrupted(link.member());
      long intervalNs = TimeUnit.MILLISECONDS.toNanos(urgent ? RECONNECT_MS : retryMs);
      LockSupport.parkNanos(startNs + intervalNs - System.nanoTime());
    }
    if (!peers.containsKey(link.member())) {
      sessions.end(link.member());
    }
  }

  /** Uses one connection until it closes. Returns the minimum time between two attempts, in ms. */
  private long connect(Link link, List<String> theirs) {
    InetSocketAddress reached = null;
    try (Socket socket = sockets.createSocketTo(link.member())) {
      InetSocketAddress address = HostPort.parse(theirs.get(link.number())).resolve();
      socket.bind(new InetSocketAddress(addresses.get(link.number()).getAddress(), 0));
      socket.connect(address, JGroupsStack.CONNECT_TIMEOUT_MS);
      reached = address;
      socket.setSoTimeout(TlsSockets.HANDSHAKE_TIMEOUT_MS);
      List<String> own = addresses.stream().limit(theirs.size()).map(Addresses::text).toList();
      sessions.connect(link.member(), link.number(), socket, own, theirs);
      attempts.remove(link.member(), link.number());
      failures.remove(link);
      return RETRY_MS;
    } catch (IOException | IllegalArgumentException e) {
      Optional<String> rejection =
          Optional.ofNullable(reached)
              .flatMap(address -> sockets.rejection(link.member(), address));
      attempts.add(link.member(), link.number(), e);
      failures.put(link, attempts.text(link.member(), link.number(), rejection));
      return reached != null ? HANDSHAKE_RETRY_MS : RETRY_MS;
    }
  }

  @Override
  List<String> view() {
    List<String> nodes = new ArrayList<>(sessions.present());
    nodes.add(settings.node());
    return nodes;
  }

  @Override
  void sendFrame(String node, byte[] frame) {
    sessions.send(node, frame);
  }

  @Override
  String failure(String member, int link) {
    return failures.getOrDefault(new Link(member, link), "not connected yet");
  }

  @Override
  void stop() {
    synchronized (served) {
      closed = true;
    }
    sessions.close();
  }
}
