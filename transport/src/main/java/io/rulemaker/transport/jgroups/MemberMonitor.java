package io.rulemaker.transport.jgroups;

import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FailureDetection.HeartbeatHeader;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.UUID;

/** Lets the {@link FailureDetector} watch the members of the view, and excludes the lost ones. */
final class MemberMonitor extends Protocol {
  private static final byte[] REQUEST = {1};
  private static final byte[] RESPONSE = {};
  private static final byte[] REFUSAL = {2};

  /** How many of its idle peers a member probes in each round, at least. */
  private static final int PROBES_PER_ROUND = 4;

  final FailureDetector detector;
  volatile DuplicateListener duplicates = new DuplicateListener() {};
  private final RedundantTransport transport;
  private final MergeGrace grace;
  private final Map<Address, Member> members = new ConcurrentHashMap<>();
  private volatile List<Address> view = List.of();

  MemberMonitor(FailureDetector detector, RedundantTransport transport, MergeGrace grace) {
    this.detector = detector;
    this.transport = transport;
    this.grace = grace;
    // JGroups looks up message headers by protocol ID.
    setId(ClassConfigurator.getProtocolId(FD_ALL3.class));
    transport.setMonitor(this);
  }

  private final class Member implements FailureDetector.Peer {
    private final Address address;
    private final String name;
    private final Address identity;
    private final FailureDetector.Watch watch;

    Member(Address address) {
      this.address = address;
      this.name = NodeAddress.name(address);
      List<InetSocketAddress> links =
          NodeAddress.addresses(address).stream().limit(transport.linkCount()).toList();
      this.identity = links.isEmpty() ? address : LinkDirectory.identity(links);
      long pairId = instanceId(address) ^ instanceId(local_addr);
      this.watch = detector.watch(name, pairId, links.stream().map(Addresses::text).toList(), this);
      for (int link = 0; link < links.size(); link++) {
        watch.setDestination(link, links.get(link));
      }
    }

    @Override
    public void requestHeartbeat() {
      sendHeartbeat(address, REQUEST);
    }

    @Override
    public void reconnect(int link) {
      transport.discard(identity, link);
      requestHeartbeat();
    }

    @Override
    public void lost() {
      excludeLostMembers();
    }
  }

  private static long instanceId(Address address) {
    return ((UUID) address).getLeastSignificantBits();
  }

  /** Only the first member of the remaining view excludes others, as its (new) coordinator. */
  private void excludeLostMembers() {
    List<Address> current = view;
    List<Address> lost = current.stream().filter(this::isLost).toList();
    grace.expire(lost);
    if (!lost.isEmpty()
        && current.stream().takeWhile(it -> !it.equals(local_addr)).allMatch(lost::contains)) {
      up_prot.up(new Event(Event.SUSPECT, lost));
    }
  }

  private boolean isLost(Address address) {
    Member member = members.get(address);
    return member != null && member.watch.isLost();
  }

  @Override
  public Object down(Event event) {
    Object result = down_prot.down(event);
    if (event.getType() == Event.VIEW_CHANGE) {
      watchOnly(event.<View>getArg().getMembers());
    }
    return result;
  }

  @Override
  public void stop() {
    watchOnly(List.of());
  }

  private synchronized void watchOnly(List<Address> current) {
    view = List.copyOf(current);
    for (Address known : Set.copyOf(members.keySet())) {
      if (!current.contains(known)) {
        members.remove(known).watch.close();
      }
    }
    current.stream()
        .filter(address -> !address.equals(local_addr))
        .forEach(address -> members.computeIfAbsent(address, Member::new));
  }

  /** Applies an action to the watch of each member with the given physical address. */
  void forWatches(Address identity, Consumer<FailureDetector.Watch> action) {
    for (Member member : members.values()) {
      if (member.identity.equals(identity)) {
        action.accept(member.watch);
      }
    }
  }

  @Override
  public Object up(Message message) {
    return !admit(message.getSrc()) || consumeHeartbeat(message) ? null : up_prot.up(message);
  }

  @Override
  public void up(MessageBatch batch) {
    if (!admit(batch.sender())) {
      return;
    }
    batch.removeIf(this::consumeHeartbeat, /* match_all= */ true);
    if (!batch.isEmpty()) {
      up_prot.up(batch);
    }
  }

  /**
   * Records a message. Returns false if it comes from another address than the instance of its node
   * in the view, which only a timeout or a graceful leave makes replaceable.
   */
  private boolean admit(Address sender) {
    String name = NodeAddress.name(sender);
    for (Member member : members.values()) {
      if (member.address.equals(sender)) {
        member.watch.messageReceived();
      } else if (member.name.equals(name) && isElsewhere(sender, member.address)) {
        List<InetSocketAddress> links = NodeAddress.addresses(sender);
        String address = Addresses.text(links.get(0));
        if (member.watch.outlives(address)) {
          sendHeartbeat(LinkDirectory.identity(links), REFUSAL);
          duplicates.refusedDuplicate(name, address);
        }
        return false;
      } else if (member.name.equals(name)) {
        // A restarted coordinator cannot join until its previous instance is excluded.
        member.watch.otherInstanceSeen();
      }
    }
    return sender.equals(local_addr) || !name.equals(NodeAddress.name(local_addr));
  }

  private boolean isElsewhere(Address rival, Address known) {
    List<InetSocketAddress> links = NodeAddress.addresses(rival);
    return !members.containsKey(rival)
        && !links.isEmpty()
        && Collections.disjoint(links, NodeAddress.addresses(known));
  }

  private boolean consumeHeartbeat(Message message) {
    boolean heartbeat = message.getHeader(id) != null;
    Member sender = members.get(message.getSrc());
    if (sender != null) {
      sender.watch.setStride(heartbeat ? idleStride(sender.address) : 1);
    }
    if (!heartbeat) {
      return false;
    }
    if (message.getLength() > 0 && message.getArray()[message.getOffset()] == REFUSAL[0]) {
      duplicates.refusedAsDuplicate();
    } else if (message.getLength() > 0 && sender != null) {
      // A member that was excluded gets no response, and so learns that its view is outdated.
      sendHeartbeat(message.getSrc(), RESPONSE);
    }
    return true;
  }

  /**
   * Returns the stride for a peer that sends only heartbeats, so that their total number grows
   * linearly with the cluster. The detection of a single loss always involves the coordinator.
   */
  private int idleStride(Address peer) {
    List<Address> current = view;
    boolean coordinator = current.indexOf(peer) == 0 || current.indexOf(local_addr) == 0;
    return coordinator ? 1 : Math.max(1, current.size() / PROBES_PER_ROUND);
  }

  private void sendHeartbeat(Address member, byte[] kind) {
    down_prot.down(
        new BytesMessage(member, kind)
            .setFlag(Message.Flag.OOB)
            .setFlag(Message.TransientFlag.DONT_BLOCK)
            .putHeader(id, new HeartbeatHeader()));
  }
}
