package io.rulemaker.transport.jgroups;

import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.logging.Log;
import org.jgroups.logging.LogFactory;
import org.jgroups.protocols.BasicTCP;
import org.jgroups.stack.IpAddress;

/**
 * A transport over multiple redundant links. It sends each packet on all links and passes every
 * received copy up the stack. The protocols above it deliver each message once and in order,
 * because they are designed for transports that lose, duplicate and reorder packets; they also form
 * the same views regardless of the number of links. A node is considered silent only if all its
 * links are silent.
 */
class RedundantTransport extends BasicTCP {
  private static final Log CONNECTIONS = LogFactory.getLog(LinkServer.class);

  private final List<InetSocketAddress> own;
  private final LinkDirectory directory;
  private final LinkFailures failures;
  private final LinkFailureDetector detector;
  private final PeriodicLinkChecker checker;

  private final LinkServers servers;
  private final Map<Address, LinkQueue[]> queues = new ConcurrentHashMap<>();
  private volatile Set<Address> latest = Set.of();

  /** Creates a transport for two or more addresses. The listener receives link state changes. */
  RedundantTransport(
      List<InetSocketAddress> own,
      LinkDirectory directory,
      LinkFailures failures,
      long silenceMs,
      Consumer<List<LinkFailureDetector.Link>> statusListener) {
    this.own = List.copyOf(own);
    this.directory = directory;
    this.failures = failures;

    this.detector = new LinkFailureDetector(silenceMs);
    this.servers = new LinkServers(own, this::newServer, this::onConnectionClosed);
    this.checker =
        new PeriodicLinkChecker(detector, servers, this::updateWatchedMembers, statusListener);
  }

  /** Sets how long a link may be silent before it is considered down, in ms. */
  void setSilence(long ms) {

    checker.setSilence(ms);
  }

  @Override
  public void start() throws Exception {
    servers.open();
    super.start();
  }

  private IpAddress identity() {
    return LinkDirectory.identity(own);
  }

  private LinkServer newServer(int link) throws Exception {
    Consumer<Address> onPacket =
        from -> detector.recordArrival(from, link, PeriodicLinkChecker.nowMs());
    LinkServer server =
        new LinkServer(
            getThreadFactory(),
            getSocketFactory(),
            link,
            own.get(link),
            identity(),
            directory,
            onPacket);
    server
        .peerAddressReadTimeout(peer_addr_read_timeout)
        .usePeerConnections(true)
        .receiver(this)
        .timeService(time_service)
        .socketConnectionTimeout(sock_conn_timeout)
        .tcpNodelay(tcp_nodelay)
        .log(CONNECTIONS)
        .logDetails(log_details)
        .setMaxLength(max_length);
    return server;
  }

  @Override
  protected void handleConnect() throws Exception {
    servers.start();
    checker.start();
    connected = true;
    super.handleConnect();
  }

  @Override
  protected void handleDisconnect() {
    super.handleDisconnect();
    connected = false;
    closeLinks();
  }

  @Override
  public void stop() {
    super.stop();
    closeLinks();
  }

  private void closeLinks() {
    checker.stop();
    servers.stop();
    queues.values().forEach(each -> List.of(each).forEach(LinkQueue::close));
    queues.clear();
  }

  @Override
  protected PhysicalAddress getPhysicalAddress() {
    return identity();
  }

  @Override
  public Object down(Event event) {
    if (event.getType() == Event.VIEW_CHANGE) {
      View view = event.getArg();
      for (Address member : view.getMembers()) {
        List<InetSocketAddress> addresses = NodeAddress.addresses(member);
        if (!addresses.isEmpty()) {
          directory.learn(NodeAddress.name(member), addresses);
        }
      }
    }
    return super.down(event);
  }

  @Override
  public void send(Address to, byte[] data, int offset, int length) throws Exception {
    if (to.equals(identity())) {
      receive(to, data, offset, length);
      return;
    }
    byte[] packet = Arrays.copyOfRange(data, offset, offset + length);
    LinkQueue[] links = queues.computeIfAbsent(to, this::queuesTo);
    boolean queued = false;
    int best = -1;
    for (int link = 0; link < links.length; link++) {
      if (servers.canReach(to, link)) {
        boolean isUp = detector.isUp(to, link);
        best = best < 0 || isUp && !detector.isUp(to, best) ? link : best;
        queued |= links[link].offer(packet) && isUp;
      }
    }
    // If no working link accepted the packet, wait for queue space to slow the sender down.
    if (!queued && best >= 0 && latest.contains(to)) {
      links[best].offer(packet, detector.silenceMs());
    }
  }

  private LinkQueue[] queuesTo(Address to) {
    LinkQueue[] links = new LinkQueue[own.size()];
    for (int i = 0; i < links.length; i++) {
      int link = i;
      links[i] =
          new LinkQueue(
              task -> getThreadFactory().newThread(task, "link-" + link),
              packet -> transmit(link, to, packet));
    }
    return links;
  }

  void transmit(int link, Address to, byte[] packet) throws Exception {
    failures.record(to, link, () -> servers.send(link, to, packet));
  }

  /** Suspects the node whose connection closed, unless it is still connected on another link. */
  private void onConnectionClosed(int link, Connection connection) {
    Address peer = connection.peerAddress();
    Connection replacement = peer == null ? null : servers.connection(peer, link);
    if (replacement != null && replacement != connection && replacement.isConnected()) {
      return; // Both ends connected at the same time, and the duplicate was closed.
    }
    for (int other = 0; other < own.size(); other++) {
      if (other != link && detector.isUp(peer, other) && servers.isConnected(peer, other)) {
        return;
      }
    }
    connectionClosed(connection);
  }

  @Override
  public void retainAll(Collection<Address> members) {
    Set<Address> lost = new HashSet<>(latest);
    lost.removeAll(members);
    latest = Set.copyOf(members);
    updateWatchedMembers();
    for (Address each : lost) {
      LinkQueue[] links = queues.remove(each);
      if (links != null) {
        List.of(links).forEach(LinkQueue::close);
      }
      // Close on another thread, because closing could block on a frozen node's full buffers.
      getThreadFactory().newThread(() -> servers.discard(each), "link-closing").start();
    }
    checker.reportIfChanged();
  }

  /**
   * Updates the members whose links are monitored. Called periodically, because a member's
   * addresses may become known only after it has joined.
   */
  private void updateWatchedMembers() {
    Map<Address, Integer> counts = new HashMap<>();
    for (Address member : members()) {
      Address known = getPhysicalAddressFromCache(member);
      if (known != null && !known.equals(identity())) {
        counts.put(known, linksTo(known));
      }
    }
    detector.watch(counts, PeriodicLinkChecker.nowMs());
  }

  private List<Address> members() {
    synchronized (members) {
      return List.copyOf(members);
    }
  }

  private int linksTo(Address member) {
    return directory
        .find(member)
        .map(entry -> Math.min(entry.addresses().size(), own.size()))
        .orElse(1);
  }

  @Override
  public String printConnections() {
    return servers.toString();
  }

  @Override
  public BasicTCP clearConnections(boolean graceful) {
    servers.clear(graceful);
    return this;
  }
}
