package io.rulemaker.transport.jgroups;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.LinkSettings;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.TCPPING;
import org.jgroups.util.TimeScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a member to the other members over JGroups, and accepts the sessions of executors. */
public final class JGroupsChannel extends DirectChannel implements Receiver {
  private static final Logger LOG = LoggerFactory.getLogger(JGroupsChannel.class);

  private static final long LEAVE_TIMEOUT_MS = 2_000;
  private static final long RESOLVE_INTERVAL_MS = 5_000;

  private final LinkDirectory directory = new LinkDirectory();
  private final LinkFailures failures = new LinkFailures();
  private final ViewTracker tracker = new ViewTracker();

  /** Orders the lookups, which can block and so must not hold the lock of the link reports. */
  private final Object resolveLock = new Object();

  /** The last known addresses of each member, which omit links whose names have never resolved. */
  private final Map<String, List<InetSocketAddress>> resolved = new ConcurrentHashMap<>();

  /** The addresses as configured at the last lookup. */
  private Map<String, List<String>> lookedUp = Map.of();

  private volatile JChannel channel;
  private volatile Map<String, Address> members = Map.of();

  public JGroupsChannel(LinkSettings settings) {
    super(settings, /* isMember= */ true);
  }

  @Override
  void start() throws LinkException {
    resolvePeers(peers);

    try {
      channel =
          JGroupsStack.channel(
              new RedundantTransport(addresses, directory, failures),
              initialHosts(),
              peers.keySet(),
              sockets,
              detector);
      channel.setName(settings.node());
      channel.addAddressGenerator(() -> NodeAddress.of(settings.node(), addresses));
      channel.setReceiver(this);
      channel.getProtocolStack().<MemberMonitor>findProtocol(MemberMonitor.class).duplicates = this;
      mergeGrace().setExpiryListener(this::reportMembers);
      channel.connect(settings.cluster());
      startHeartbeats(addresses);
      timer()
          .scheduleWithFixedDelay(
              this::findMissingPeers,
              RESOLVE_INTERVAL_MS,
              RESOLVE_INTERVAL_MS,
              TimeUnit.MILLISECONDS);
    } catch (Exception e) { // JGroups declares the generic Exception.
      close();
      throw joinFailure(e);
    }
  }

  private Set<InetSocketAddress> initialHosts() {
    Set<InetSocketAddress> firsts = new LinkedHashSet<>(Set.of(addresses.get(0)));
    resolved.values().forEach(theirs -> firsts.add(theirs.get(0)));
    return firsts;
  }

  private Set<InetAddress> hosts() {
    return resolved.values().stream()
        .flatMap(List::stream)
        .map(InetSocketAddress::getAddress)
        .collect(Collectors.toSet());
  }

  @Override
  public void know(Map<String, List<String>> others) {
    peers = Map.copyOf(others);
    timer()
        .execute(
            () -> {
              updateDiscovery();

              reportLinks();
            });
  }

  private TimeScheduler timer() {
    return channel.getProtocolStack().getTransport().getTimer();
  }

  @Override
  public void setLossDetection(int ms) {
    super.setLossDetection(ms);
    if (channel != null) {
      JGroupsStack.setLossDetection(channel, ms);
    }
  }

  private void findMissingPeers() {
    if (peers.keySet().stream().anyMatch(this::needsLookup)) {
      updateDiscovery();
    }
  }

  /** A name may resolve only later, or to another address when its host returns. */
  private boolean needsLookup(String peer) {
    return !members.containsKey(peer)
        || resolvedLinks(peer) < peers.getOrDefault(peer, List.of()).size();
  }

  private int resolvedLinks(String peer) {
    return resolved.getOrDefault(peer, List.of()).size();
  }

  private void updateDiscovery() {
    synchronized (resolveLock) {
      Map<String, List<String>> configured = peers;
      if (!configured.equals(lookedUp)) {
        channel
            .getProtocolStack()
            .<AdaptiveMerge>findProtocol(AdaptiveMerge.class)
            .setMembers(configured.keySet());
      }
      if (resolvePeers(configured)) {
        channel
            .getProtocolStack()
            .<TCPPING>findProtocol(TCPPING.class)
            .setInitialHosts(initialHosts());
      }
    }
  }

  /** Looks up the addresses of the members, and returns whether any has changed. */
  private boolean resolvePeers(Map<String, List<String>> configured) {
    Map<String, List<InetSocketAddress>> before = Map.copyOf(resolved);
    resolved.keySet().removeIf(peer -> !lookedUp.get(peer).equals(configured.get(peer)));
    lookedUp = configured;
    configured.forEach(
        (peer, texts) -> {
          List<InetSocketAddress> theirs =
              needsLookup(peer) ? Addresses.resolvable(texts) : List.of();
          if (theirs.size() >= Math.max(1, resolvedLinks(peer))
              && !theirs.equals(resolved.put(peer, theirs))) {
            directory.putAddresses(peer, theirs);
          }
        });
    sockets.setMemberHosts(hosts());
    return !resolved.equals(before);
  }

  @Override
  String failure(String member, int link) {
    List<InetSocketAddress> theirs = resolved.getOrDefault(member, List.of());
    return link >= theirs.size()
        ? LinkFailures.UNRESOLVED
        : failures.text(
            directory.identity(member), link, sockets.rejection(member, theirs.get(link)));
  }

  private LinkException joinFailure(Exception thrown) {
    String own = String.join(", ", settings.addresses());
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof BindException) {
        return Addresses.cannotListen(settings.addresses(), thrown);
      }
    }
    return LinkException.temporary(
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
    synchronized (viewLock) {
      for (Map<String, Address> seen : tracker.next(mergeGrace().members())) {
        members = seen;
        presenceChanged();
      }
    }
  }

  @Override
  List<String> view() {
    return members.isEmpty()
        ? List.of()
        : Stream.concat(members.keySet().stream(), sessions.present().stream()).distinct().toList();
  }

  @Override
  public void receive(Message message) {
    receive(
        NodeAddress.name(message.getSrc()),
        ByteBuffer.wrap(message.getArray(), message.getOffset(), message.getLength()));
  }

  @Override
  void sendFrame(String node, byte[] frame) {
    Address address = members.get(node);
    if (address == null) {
      sessions.send(node, frame);
      return;
    }
    try {
      channel.send(new BytesMessage(address, frame));
    } catch (Exception e) { // JGroups declares the generic Exception; delivery is best effort.
      LOG.warn("Dropped a message that could not be sent to node '{}': {}", node, e.getMessage());
    }
  }

  @Override
  void stop() {
    sessions.close();
    if (channel == null) {
      return;
    }
    // Sending the leave message blocks if the buffers of a frozen peer are full.
    DaemonThread leaving = DaemonThread.begin(channel::close, "link-leaving");
    leaving.await(detector.timeout().ms() + LEAVE_TIMEOUT_MS);
    if (leaving.isAlive()) {
      LOG.warn("Timed out sending the leave message; some members may see this node as failed");
    }
  }
}
