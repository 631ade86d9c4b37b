package io.rulemaker.transport.jgroups;

import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.transport.LinkSettings;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.identity.KeyExchange;
import io.rulemaker.transport.identity.MessageAuthenticator;
import io.rulemaker.transport.identity.NodeIdentity;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.BasicTCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.util.TimeScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects members over JGroups. A broadcast is sent to each member separately, because JGroups
 * does not preserve order between broadcasts and unicast messages.
 */
public final class JGroupsChannel implements MemberChannel, Receiver {
  private static final Logger LOG = LoggerFactory.getLogger(JGroupsChannel.class);

  private static final long LEAVE_TIMEOUT_MS = 2_000;

  private static final long POLL_INTERVAL_MS = 2_000;

  static final String PURPOSE = "jgroups";
  private static final int MAX_REPORTED_SENDERS = 1_000;

  private final LinkSettings settings;
  private final LinkDirectory directory = new LinkDirectory();
  private final LinkFailures failures = new LinkFailures();
  private List<InetSocketAddress> addresses = List.of();
  private volatile JChannel channel;
  private volatile int lossDetectionMs;
  private MessageAuthenticator authenticator;
  private KeyExchange keys;
  private TlsSockets sockets;

  /** The addresses of the members, by name. */
  private volatile Map<String, List<String>> peers;

  private final Set<String> rejectedSenders = ConcurrentHashMap.newKeySet();
  private Consumer<Arrival> arrivalListener;
  private volatile ViewTracker.Members members = ViewTracker.EMPTY;
  private final ViewTracker tracker = new ViewTracker();
  private final Map<String, Long> awaitedSinceMs = new HashMap<>();
  private List<PeerLink> connected = List.of();
  private List<PeerLink> reportedLinks = List.of();

  public JGroupsChannel(LinkSettings settings) {
    this.settings = settings;
    this.peers = settings.peers();
    this.lossDetectionMs = settings.lossDetectionMs();
  }

  @Override
  public void open(Consumer<Arrival> arrivalListener) throws LinkException {
    if (settings.lossDetectionMs() < LinkSettings.MIN_FAILURE_TIMEOUT_MS) {
      throw new LinkException(
          ("loss-detection of %s ms is below the minimum of %s ms: a busy host would be"
                  + " declared lost")
              .formatted(settings.lossDetectionMs(), LinkSettings.MIN_FAILURE_TIMEOUT_MS),
          null);
    }
    addresses = Addresses.parse("address of this node", settings.addresses());
    Set<InetSocketAddress> peers = new LinkedHashSet<>(Set.of(addresses.get(0)));
    Set<InetAddress> hosts = new HashSet<>();
    for (Map.Entry<String, List<String>> peer : settings.peers().entrySet()) {
      List<InetSocketAddress> theirs = resolve(peer);
      Addresses.requireSameNetwork(settings.node(), addresses, peer.getKey(), theirs);
      directory.learn(peer.getKey(), theirs);
      peers.add(theirs.get(0));
      theirs.forEach(address -> hosts.add(address.getAddress()));
    }
    NodeIdentity identity = NodeIdentity.open(settings.key(), settings.node());
    authenticator = new MessageAuthenticator(identity);
    keys = new KeyExchange(identity, authenticator);
    sockets = new TlsSockets(identity, hosts);
    this.arrivalListener = arrivalListener;
    try {
      channel =
          JGroupsStack.channel(
              transport(), peers, settings.peers().keySet(), sockets, lossDetectionMs);
      channel.setName(settings.node());
      channel.addAddressGenerator(() -> NodeAddress.of(settings.node(), addresses));
      channel.setReceiver(this);
      mergeGrace().setExpiryListener(this::reportMembers);
      channel.connect(settings.cluster());
      TimeScheduler timer = channel.getProtocolStack().getTransport().getTimer();
      timer.scheduleWithFixedDelay(
          this::reportLinks, POLL_INTERVAL_MS, POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
      keys.start(
          this::announce,
          sockets::closeRevoked,
          () -> arrivalListener.accept(new Arrival.Removed()));
    } catch (Exception e) { // JGroups declares the generic Exception.
      close();
      throw joinFailure(e);
    }
  }

  @Override
  public void know(Map<String, List<String>> others) {
    channel.getProtocolStack().getTransport().getTimer().execute(() -> updatePeers(others));
  }

  @Override
  public void setFailureTimeout(int ms) {
    lossDetectionMs = ms;
    if (channel != null) {
      JGroupsStack.setFailureTimeout(channel, ms);
    }
  }

  private synchronized void updatePeers(Map<String, List<String>> others) {
    Set<InetSocketAddress> initialHosts = new LinkedHashSet<>(Set.of(addresses.get(0)));
    Set<InetAddress> hosts = new HashSet<>();
    for (Map.Entry<String, List<String>> peer : others.entrySet()) {
      try {
        List<InetSocketAddress> theirs = resolve(peer);
        if (!peer.getValue().equals(peers.get(peer.getKey()))) {
          directory.putAddresses(peer.getKey(), theirs);
        }
        initialHosts.add(theirs.get(0));
        theirs.forEach(address -> hosts.add(address.getAddress()));
      } catch (LinkException e) {
        LOG.warn("Cannot connect to member '{}': {}", peer.getKey(), e.getMessage());
      }
    }
    peers = Map.copyOf(others);
    sockets.setMemberHosts(hosts);
    TCPPING discovery = channel.getProtocolStack().findProtocol(TCPPING.class);
    discovery.setInitialHosts(initialHosts);
    AdaptiveMerge merge = channel.getProtocolStack().findProtocol(AdaptiveMerge.class);
    merge.setMembers(peers.keySet());
    reportLinks();
  }

  private static List<InetSocketAddress> resolve(Map.Entry<String, List<String>> peer)
      throws LinkException {
    return Addresses.parse("address of node '" + peer.getKey() + "'", peer.getValue());
  }

  private BasicTCP transport() {
    return addresses.size() == 1
        ? JGroupsStack.transport(addresses.get(0), failures)
        : JGroupsStack.transport(
            addresses, directory, failures, lossDetectionMs, this::reportLinks);
  }

  private synchronized void reportLinks(List<LinkFailureDetector.Link> links) {
    long offsetMs = System.currentTimeMillis() - PeriodicLinkChecker.nowMs();
    List<PeerLink> named = new ArrayList<>();
    for (LinkFailureDetector.Link link : links) {
      LinkDirectory.Entry peer = directory.find(link.member()).orElse(null);
      if (peer != null) {
        named.add(
            new PeerLink(
                peer.node(),
                link.number(),
                Addresses.text(peer.addresses().get(link.number())),
                link.up(),
                link.changedMs() + offsetMs));
      }
    }
    connected = named;
    reportLinks();
  }

  /** Reports the state of the links to all members, connected or not, if any link has changed. */
  private synchronized void reportLinks() {
    Set<String> seen = members.addresses().keySet();
    awaitedSinceMs.keySet().removeAll(seen);
    List<PeerLink> now = new ArrayList<>(connected);
    now.removeIf(link -> !seen.contains(link.node()));
    for (String peer : peers.keySet()) {
      if (!seen.isEmpty() && !seen.contains(peer)) {
        now.addAll(awaited(peer));
      }
    }
    now.sort(Comparator.comparing(PeerLink::node).thenComparing(PeerLink::number));
    if (!now.equals(reportedLinks)) {
      reportedLinks = now;
      arrivalListener.accept(new Arrival.Links(now));
    }
  }

  private List<PeerLink> awaited(String peer) {
    long sinceMs = awaitedSinceMs.computeIfAbsent(peer, name -> System.currentTimeMillis());
    List<String> configured = peers.get(peer);
    Address known = directory.identity(peer);
    return IntStream.range(0, configured.size())
        .mapToObj(
            link ->
                new PeerLink(
                    peer, link, configured.get(link), false, sinceMs, failures.text(known, link)))
        .toList();
  }

  private LinkException joinFailure(Exception thrown) {
    String own = String.join(", ", settings.addresses());
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof BindException) {
        return new LinkException(
            "cannot listen on '"
                + own
                + "': the address is in use, or does not belong to this host",
            thrown);
      }
    }
    return new LinkException(
        "cannot join the cluster from '" + own + "': " + thrown.getMessage(), thrown);
  }

  @Override
  public void viewAccepted(View view) {
    reportMembers();
  }

  private MergeGrace mergeGrace() {
    return channel.getProtocolStack().findProtocol(MergeGrace.class);
  }

  private void reportMembers() {
    synchronized (tracker) {
      for (ViewTracker.Members seen : tracker.next(mergeGrace().members())) {
        if (!members.addresses().keySet().containsAll(seen.addresses().keySet())) {
          keys.requestAnnouncement();
        }
        members = seen;
        LOG.info("JGroups membership changed; connected nodes: {}", seen.view().members());
        arrivalListener.accept(new Arrival.View(seen.view()));
      }
    }
  }

  @Override
  public void receive(Message message) {
    String sender = NodeAddress.name(message.getSrc());
    try {
      Frame frame =
          Frame.read(ByteBuffer.wrap(message.getArray(), message.getOffset(), message.getLength()));
      if (frame.isAnnouncement()) {
        keys.receive(sender, frame.body());
      } else {
        receive(sender, frame.tag(), frame.body());
      }
    } catch (UnsupportedFormatException e) {
      if (isFirstRejection(sender)) {
        LOG.warn("Dropping messages from '{}': {}", sender, e.getMessage());
      }
    } catch (BufferUnderflowException e) {
      reject(sender);
    }
  }

  /**
   * Authenticates the sender of a message, because TLS proves only that it came from some enrolled
   * node.
   */
  private void receive(String sender, byte[] tag, byte[] body) {
    if (authenticator.isAuthentic(sender, PURPOSE, body, tag)) {
      arrivalListener.accept(new Arrival.Bytes(sender, body));
    } else {
      reject(sender);
    }
  }

  private boolean isFirstRejection(String sender) {
    return rejectedSenders.size() < MAX_REPORTED_SENDERS && rejectedSenders.add(sender);
  }

  private void reject(String sender) {
    keys.requestAnnouncement(); // The sender may have missed a renewal.
    if (isFirstRejection(sender)) {
      LOG.warn(
          "Dropping messages that claim to come from '{}' but are not authenticated with its"
              + " current key",
          sender);
    }
  }

  @Override
  public void send(String member, byte[] body) {
    for (Map.Entry<String, Address> each : members.addresses().entrySet()) {
      if (member == null || member.equals(each.getKey())) {
        sendTo(each.getKey(), each.getValue(), body);
      }
    }
  }

  private void sendTo(String name, Address address, byte[] body) {
    if (name.equals(settings.node())) {
      arrivalListener.accept(new Arrival.Bytes(name, body));
      return;
    }
    authenticator
        .tag(name, PURPOSE, body)
        .ifPresent(tag -> sendFrame(name, address, new Frame(tag, body).bytes()));
  }

  private void announce(byte[] announcement) {
    byte[] frame = Frame.announcement(announcement).bytes();
    Map<String, Address> others = new HashMap<>(members.addresses());
    others.remove(settings.node());
    others.forEach((name, address) -> sendFrame(name, address, frame));
  }

  private void sendFrame(String name, Address address, byte[] frame) {
    try {
      channel.send(new BytesMessage(address, frame));
    } catch (Exception e) { // JGroups declares the generic Exception; delivery is best effort.
      LOG.warn("Dropped a message that could not be sent to node '{}': {}", name, e.getMessage());
    }
  }

  @Override
  public void close() {
    if (channel == null) {
      return;
    }
    keys.close();
    // Sending the leave message blocks if the buffers of a frozen peer are full.
    DaemonThread leaving = DaemonThread.begin(channel::close, "link-leaving");
    leaving.await(lossDetectionMs + LEAVE_TIMEOUT_MS);
    if (leaving.isAlive()) {
      LOG.warn("Timed out sending the leave message; some members may see this node as failed");
    }
  }
}
