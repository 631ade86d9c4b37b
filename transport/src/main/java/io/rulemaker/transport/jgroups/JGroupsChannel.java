package io.rulemaker.transport.jgroups;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.LinkSettings;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.TCPPING;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a member to the other members over JGroups, and accepts the sessions of executors. */
public final class JGroupsChannel extends DirectChannel implements Receiver {
  private static final Logger LOG = LoggerFactory.getLogger(JGroupsChannel.class);

  private static final long LEAVE_TIMEOUT_MS = 2_000;

  private final LinkDirectory directory = new LinkDirectory();
  private final LinkFailures failures = new LinkFailures();
  private final ViewTracker tracker = new ViewTracker();
  private volatile JChannel channel;
  private volatile Map<String, Address> members = Map.of();

  public JGroupsChannel(LinkSettings settings) {
    super(settings, /* isMember= */ true);
  }

  @Override
  void start(Map<String, List<InetSocketAddress>> configured) throws LinkException {
    configured.forEach(directory::learn);
    sockets.setMemberHosts(hosts(configured));

    try {
      channel =
          JGroupsStack.channel(
              new RedundantTransport(addresses, directory, failures),
              initialHosts(configured),
              configured.keySet(),
              sockets,
              detector);
      channel.setName(settings.node());
      channel.addAddressGenerator(() -> NodeAddress.of(settings.node(), addresses));
      channel.setReceiver(this);
      mergeGrace().setExpiryListener(this::reportMembers);
      channel.connect(settings.cluster());
      startHeartbeats(addresses);
    } catch (Exception e) { // JGroups declares the generic Exception.
      close();
      throw joinFailure(e);
    }
  }

  private Set<InetSocketAddress> initialHosts(Map<String, List<InetSocketAddress>> configured) {
    Set<InetSocketAddress> firsts = new LinkedHashSet<>(Set.of(addresses.get(0)));
    configured.values().forEach(theirs -> firsts.add(theirs.get(0)));
    return firsts;
  }

  private static Set<InetAddress> hosts(Map<String, List<InetSocketAddress>> configured) {
    return configured.values().stream()
        .flatMap(List::stream)
        .map(InetSocketAddress::getAddress)
        .collect(Collectors.toSet());
  }

  @Override
  public void know(Map<String, List<String>> others) {
    channel.getProtocolStack().getTransport().getTimer().execute(() -> updatePeers(others));
  }

  @Override
  public void setLossDetection(int ms) {
    super.setLossDetection(ms);
    if (channel != null) {
      JGroupsStack.setLossDetection(channel, ms);
    }
  }

  private synchronized void updatePeers(Map<String, List<String>> others) {
    Map<String, List<InetSocketAddress>> resolved = new LinkedHashMap<>();
    for (Map.Entry<String, List<String>> peer : others.entrySet()) {
      try {
        List<InetSocketAddress> theirs = Addresses.ofNode(peer.getKey(), peer.getValue());
        if (!peer.getValue().equals(peers.get(peer.getKey()))) {
          directory.putAddresses(peer.getKey(), theirs);
        }
        resolved.put(peer.getKey(), theirs);
      } catch (LinkException e) {
        LOG.warn("Cannot connect to member '{}': {}", peer.getKey(), e.getMessage());
      }
    }
    peers = Map.copyOf(others);
    sockets.setMemberHosts(hosts(resolved));
    TCPPING discovery = channel.getProtocolStack().findProtocol(TCPPING.class);
    discovery.setInitialHosts(initialHosts(resolved));
    AdaptiveMerge merge = channel.getProtocolStack().findProtocol(AdaptiveMerge.class);
    merge.setMembers(peers.keySet());
    reportLinks();
  }

  @Override
  String failure(String member, int link) {
    return failures.text(directory.identity(member), link);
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
