package io.rulemaker.transport.jgroups;

import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.transport.LinkSettings;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.MemberChannel.Arrival;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.KeyExchange;
import io.rulemaker.transport.identity.MessageAuthenticator;
import io.rulemaker.transport.identity.NodeIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What members and executors with direct connections have in common: authenticated frames, key
 * distribution, and the reports of views and links. A broadcast is sent to each node separately,
 * because JGroups does not preserve order between broadcasts and unicast messages.
 */
abstract class DirectChannel implements MemberChannel, ExecutorSession.Owner {
  private static final Logger LOG = LoggerFactory.getLogger(DirectChannel.class);

  static final String PURPOSE = "jgroups";
  private static final String DUPLICATE = "duplicate";
  private static final int MAX_REPORTED_SENDERS = 1_000;
  private static final long LINK_REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

  final LinkSettings settings;
  final FailureDetector detector;
  final ExecutorSessions sessions;
  List<InetSocketAddress> addresses = List.of();
  TlsSockets sockets;

  /** The addresses of the members, by name. */
  volatile Map<String, List<String>> peers;

  /** Orders the reports of views. */
  final Object viewLock = new Object();

  private HeartbeatLoop heartbeats;
  private MessageAuthenticator authenticator;
  private KeyExchange keys;
  private Consumer<Arrival> arrivalListener;
  private final Set<String> rejectedSenders = ConcurrentHashMap.newKeySet();
  private volatile ClusterView reported = new ClusterView(0, List.of());
  private final Map<String, Long> awaitedSinceMs = new HashMap<>();
  private List<PeerLink> reportedLinks = List.of();
  private long linksPolledNs = System.nanoTime();

  DirectChannel(LinkSettings settings, boolean isMember) {
    this.settings = settings;
    this.peers = settings.peers();
    this.detector =
        new FailureDetector(
            settings.lossDetectionMs(),
            miss -> arrivalListener.accept(new Arrival.NearlyLost(miss)),
            this::reportLinks);
    this.sessions = new ExecutorSessions(this, detector, isMember);
  }

  /** Begins to connect. */
  abstract void start() throws LinkException;

  /** Disconnects, even if {@link #start} has failed. */
  abstract void stop();

  /** Returns the connected nodes, including this one; empty before the first view. */
  abstract List<String> view();

  abstract void sendFrame(String node, byte[] frame);

  /** Returns why a member that is not connected cannot be reached on a link. */
  abstract String failure(String member, int link);

  @Override
  public void open(Consumer<Arrival> arrivalListener) throws LinkException {
    if (settings.lossDetectionMs() < LossDetection.MIN_MS) {
      throw new LinkException(
          ("loss-detection of %s ms is below the minimum of %s ms: a busy host would be"
                  + " declared lost")
              .formatted(settings.lossDetectionMs(), LossDetection.MIN_MS),
          null);
    }
    addresses = Addresses.own(settings.node(), settings.addresses(), settings.peers());
    NodeIdentity identity = NodeIdentity.open(settings.key(), settings.node());
    authenticator = new MessageAuthenticator(identity);
    // This also compiles the elliptic curve code before all members begin their handshakes.
    authenticator.deriveMemberSecrets();
    keys = new KeyExchange(identity, authenticator);
    sockets = new TlsSockets(identity, sessions::accept);
    this.arrivalListener = arrivalListener;
    start();
    keys.start(this::announce, this::poll, () -> arrivalListener.accept(new Arrival.Removed()));
  }

  /** Starts the failure detector, given the local UDP address of each link. */
  void startHeartbeats(List<InetSocketAddress> own) throws LinkException {
    try {
      heartbeats = new HeartbeatLoop(detector, own, authenticator);
    } catch (IOException e) {
      throw LinkException.temporary("cannot start the failure detector: " + e.getMessage(), e);
    }
    heartbeats.start();
  }

  private void poll() {
    sockets.closeRevoked();
    if (System.nanoTime() - linksPolledNs >= LINK_REPORT_INTERVAL_NS) {
      linksPolledNs = System.nanoTime();
      reportLinks();
    }
  }

  @Override
  public void setLossDetection(int ms) {
    detector.setLossDetection(ms);
  }

  @Override
  public void presenceChanged() {
    synchronized (viewLock) {
      List<String> nodes = view();
      if (!nodes.isEmpty()) {
        if (!Set.copyOf(reported.members()).containsAll(nodes)) {
          keys.requestAnnouncement();
        }
        reported = new ClusterView(reported.number() + 1, nodes);
        LOG.info("JGroups membership changed; connected nodes: {}", nodes);
        arrivalListener.accept(new Arrival.View(reported));
      }
    }
  }

  /** Reports the state of the links to all members, connected or not, if any link has changed. */
  synchronized void reportLinks() {
    Set<String> seen = Set.copyOf(reported.members());
    awaitedSinceMs.keySet().removeIf(peer -> seen.contains(peer) || !peers.containsKey(peer));
    sockets.forgetRejections(seen);
    List<PeerLink> now = new ArrayList<>(detector.links());
    now.removeIf(link -> !seen.contains(link.node()));
    peers.forEach(
        (peer, configured) -> {
          if (!seen.isEmpty() && !seen.contains(peer)) {
            now.addAll(awaited(peer, configured));
          }
        });
    now.sort(Comparator.comparing(PeerLink::node).thenComparing(PeerLink::number));
    if (!now.equals(reportedLinks)) {
      reportedLinks = now;
      arrivalListener.accept(new Arrival.Links(now));
    }
  }

  private List<PeerLink> awaited(String peer, List<String> configured) {
    long sinceMs = awaitedSinceMs.computeIfAbsent(peer, name -> System.currentTimeMillis());
    return IntStream.range(0, configured.size())
        .mapToObj(
            link ->
                new PeerLink(peer, link, configured.get(link), false, sinceMs, failure(peer, link)))
        .toList();
  }

  @Override
  public void receive(String sender, ByteBuffer bytes) {
    try {
      Frame frame = Frame.read(bytes);
      if (frame.isAnnouncement()) {
        keys.receive(sender, frame.body());
      } else if (authenticator.isAuthentic(sender, PURPOSE, frame.body(), frame.tag())) {
        // JGroups does not verify the sender, and a TLS connection outlives the key that opened it.
        arrivalListener.accept(new Arrival.Bytes(sender, frame.body()));
      } else if (peers.containsKey(sender)
          && authenticator.isAuthentic(sender, DUPLICATE, frame.body(), frame.tag())) {
        arrivalListener.accept(
            new Arrival.Duplicate(
                settings.node(), new String(frame.body(), StandardCharsets.UTF_8)));
      } else {
        reject(sender);
      }
    } catch (UnsupportedFormatException e) {
      if (isFirstRejection(sender)) {
        LOG.warn("Dropping messages from '{}': {}", sender, e.getMessage());
      }
    } catch (BufferUnderflowException e) {
      reject(sender);
    }
  }

  @Override
  public void refusedDuplicate(String node, String address) {
    arrivalListener.accept(new Arrival.Duplicate(node, address));
    byte[] body = Bytes.utf8(address);
    authenticator
        .tag(node, DUPLICATE, body)
        .ifPresent(tag -> sendFrame(node, new Frame(tag, body).bytes()));
  }

  /** A member that has just started may mistake the original, which other members accept. */
  @Override
  public void refusedAsDuplicate() {
    if (reported.members().size() <= 1) {
      arrivalListener.accept(new Arrival.Refused());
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
    for (String node : reported.members()) {
      if (member == null || member.equals(node)) {
        sendTo(node, body);
      }
    }
  }

  private void sendTo(String node, byte[] body) {
    if (node.equals(settings.node())) {
      arrivalListener.accept(new Arrival.Bytes(node, body));
      return;
    }
    authenticator
        .tag(node, PURPOSE, body)
        .ifPresent(tag -> sendFrame(node, new Frame(tag, body).bytes()));
  }

  private void announce(byte[] announcement) {
    byte[] frame = Frame.announcement(announcement).bytes();
    reported.members().stream()
        .filter(node -> !node.equals(settings.node()))
        .forEach(node -> sendFrame(node, frame));
  }

  @Override
  public void close() {
    if (keys != null) {
      keys.close();
      stop();
    }
    if (heartbeats != null) {
      heartbeats.close();
    }
  }
}
