package io.rulemaker.transport.jgroups;

import io.rulemaker.common.thread.ElasticPool;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.logging.Log;
import org.jgroups.logging.LogFactory;
import org.jgroups.protocols.BasicTCP;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.IpAddress;

/**
 * A transport over one or more redundant links. It sends each packet on all links and passes every
 * received copy up the stack. The protocols above it deliver each message once and in order,
 * because they are designed for transports that lose, duplicate and reorder packets; they also form
 * the same views regardless of the number of links. A node is considered silent only if all its
 * links are silent.
 */
class RedundantTransport extends BasicTCP {
  private static final Log CONNECTIONS = LogFactory.getLog(LinkServer.class);

  private static final short GMS_ID = ClassConfigurator.getProtocolId(GMS.class);
  private static final long BIND_INTERVAL_MS = 500;

  /** How long a sender waits for queue space before its packet is dropped, in ms. */
  private static final long QUEUE_TIMEOUT_MS = 1_000;

  private final List<InetSocketAddress> own;
  private final LinkDirectory directory;
  private final LinkFailures failures;
  private final LinkServers servers;
  private final Map<Address, LinkQueue[]> queues = new ConcurrentHashMap<>();

  /** The link on which each node's latest packet arrived. */
  private final Map<Address, Integer> activeLinks = new ConcurrentHashMap<>();

  /** The members that were sent a leave response, until the view omits them. */
  private final Set<Address> leaving = ConcurrentHashMap.newKeySet();

  private volatile Set<Address> latest = Set.of();
  private MemberMonitor monitor;

  RedundantTransport(List<InetSocketAddress> own, LinkDirectory directory, LinkFailures failures) {
    this.own = List.copyOf(own);
    this.directory = directory;
    this.failures = failures;
    this.servers = new LinkServers(own, this::newServer);
    // LinkServers does the listening, but JGroups still requires a valid bind address.
    setBindAddress(InetAddress.getLoopbackAddress()).setBindPort(own.get(0).getPort());
  }

  /** Sets the listener, before the transport starts. */
  void setMonitor(MemberMonitor monitor) {
    this.monitor = monitor;
  }

  int linkCount() {
    return own.size();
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
    LinkServer server =
        new LinkServer(
            getThreadFactory(),
            getSocketFactory(),
            link,
            own.get(link),
            identity(),
            directory,
            this);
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
    if (own.size() > 1) {
      // The timer stops with the transport.
      timer.scheduleWithFixedDelay(
          servers::retryFailedBinds, BIND_INTERVAL_MS, BIND_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }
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
  public Object down(Message message) {
    if (message.getHeader(GMS_ID) instanceof GMS.GmsHeader header
        && header.getType() == GMS.GmsHeader.LEAVE_RSP) {
      Optional.ofNullable(getPhysicalAddressFromCache(message.getDest())).ifPresent(leaving::add);
    }
    return super.down(message);
  }

  @Override
  public void send(Address to, byte[] data, int offset, int length) throws Exception {
    if (to.equals(identity())) {
      receive(to, data, offset, length);
      return;
    }
    byte[] packet = Arrays.copyOfRange(data, offset, offset + length);
    LinkQueue[] links = queues.computeIfAbsent(to, this::queuesTo);
    int active = activeLinks.getOrDefault(to, 0);
    boolean queued = true;
    for (int link = 0; link < links.length; link++) {
      if (servers.canReach(to, link) && !links[link].offer(packet) && link == active) {
        queued = false;
      }
    }
    // If the link that is known to work is full, wait for queue space to slow the sender down.
    if (!queued && latest.contains(to)) {
      links[active].offer(packet, QUEUE_TIMEOUT_MS);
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

  /** Aborts the connection to a node on one link, so that the next packet opens a new one. */
  void discard(Address identity, int link) {
    servers.discard(identity, link);
  }

  void dataReceived(Address identity, int link) {
    activeLinks.put(identity, link);
    monitor.forWatches(identity, watch -> watch.dataReceived(link));
  }

  void connected(Address identity, int link) {
    monitor.forWatches(identity, watch -> watch.connected(link));
  }

  @Override
  public void retainAll(Collection<Address> members) {
    Set<Address> lost = new HashSet<>(latest);
    lost.removeAll(members);
    // The leave response is never retransmitted, and may still be queued. A member that leaves
    // gracefully closes its connections when it has received the response.
    lost.removeIf(leaving::remove);
    latest = Set.copyOf(members);
    for (Address each : lost) {
      LinkQueue[] links = queues.remove(each);
      if (links != null) {
        List.of(links).forEach(LinkQueue::close);
      }
      // Close on another thread, because closing could block on a frozen node's full buffers.
      ElasticPool.shared().execute(() -> servers.discard(each));
    }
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
