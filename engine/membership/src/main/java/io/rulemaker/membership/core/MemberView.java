package io.rulemaker.membership.core;

import static java.util.Objects.requireNonNull;

import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.membership.ClusterMetadata;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.Incarnation;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.NodeRecord;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What this member knows about the other nodes: which are connected, which are members, which
 * service instances they run, and the highest term that any of them has used. Members exchange this
 * information in {@code Hello} messages.
 */
public final class MemberView {
  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final KnownMembers known;
  private final Map<String, String> instances = new HashMap<>();

  /** The fenced incarnations in all node records that this member has seen, by node. */
  private final Map<String, Set<String>> fenced = new HashMap<>();

  private List<String> connected = List.of();
  private List<String> members = List.of();
  private List<String> executors = List.of();
  private boolean brokered;
  private boolean isolated;
  private long highestTerm;

  public MemberView(LocalNode self, Outbox out, Disk disk) {
    this.self = self;
    this.out = out;
    this.disk = disk;
    this.known = new KnownMembers(self.settings().members());
    this.highestTerm = disk.promised();
    self.tables().add(instances.keySet());
    self.tables().add(fenced.keySet());
  }

  public void update(List<String> names) {
    connected = names;
    members = names.stream().filter(this::isMember).toList();
    executors = names.stream().filter(name -> !isMember(name)).toList();
  }

  /** Returns the connected members, including this one, longest connected first. */
  public List<String> members() {
    return members;
  }

  /** Returns the connected members other than this one. */
  public List<String> others() {
    return members.stream().filter(name -> !name.equals(self.name())).toList();
  }

  public List<String> executors() {
    return executors;
  }

  /** Returns whether a node is a member rather than an executor, even if it is disconnected. */
  public boolean isMember(String name) {
    return name.equals(self.name()) || known.has(name);
  }

  /** Returns whether the newest known member list names this node. */
  boolean listsSelf() {
    return known.has(self.name());
  }

  /** Returns whether this member is disconnected from the message brokers. */
  public boolean isIsolated() {
    return isolated;
  }

  /** Returns whether message brokers carry all messages. */
  public boolean isBrokered() {
    return brokered;
  }

  public void setBrokerState(ClusterView view) {
    brokered = view.brokered();
    isolated = view.cutOff();
  }

  /** Returns the last known service instance on a node, or null if none is known. */
  public @Nullable String instanceOf(String node) {
    return instances.get(node);
  }

  /** Returns the instance in the stored record of a node; null if there is none. */
  @Nullable String recordedInstanceOf(String node) {
    return ClusterMetadata.read(disk.latest().requireCib(), self.settings())
        .nodes()
        .get(node)
        .instance();
  }

  public void recordInstance(String node, String instance) {
    instances.put(node, instance);
  }

  /** Remembers a fenced incarnation. No later record can undo that, so it need not be committed. */
  public void learnFencing(String node, NodeRecord known) {
    if (known.fenced()) {
      fenced
          .computeIfAbsent(node, any -> new HashSet<>())
          .add(Incarnation.of(requireNonNull(known.instance())));
    }
  }

  /** Returns whether a service instance must exit, because a device has fenced its incarnation. */
  public boolean isFenced(String node, String instance) {
    Set<String> incarnations = fenced.get(node);
    return incarnations != null && incarnations.contains(Incarnation.of(instance));
  }

  /** Returns whether this member's own instance must exit. */
  public boolean isSelfFenced() {
    return isFenced(self.name(), self.instance());
  }

  /** Returns the highest term that this member has voted in or seen. */
  public long highestTerm() {
    return highestTerm;
  }

  /** Records a term, so that this member's later vote requests use a higher term. */
  public void observeTerm(long term) {
    highestTerm = Math.max(highestTerm, term);
  }

  /**
   * Adopts the sender's member list if it is newer, or replies with the local list if the sender's
   * is older.
   */
  public void handleHello(String sender, MemberMessage.Hello hello) {
    recordInstance(sender, hello.instance());
    observeTerm(hello.votedTerm());
    if (known.learn(hello)) {
      announceMembers();
    }
    if (hello.version().compareTo(known.version()) < 0) {
      sendHello(List.of(sender));
    }
  }

  /** Adopts the member list of a CIB, unless a newer one is known. */
  void adopt(Members listed, ConfigurationVersion version) {
    if (known.learn(listed, version)) {
      announceMembers();
    }
  }

  private void announceMembers() {
    update(connected);
    out.add(new MemberOutput.UpdateMembers(known.members()));
    broadcastHello(); // The broadcast also notifies members that were removed.
  }

  public void broadcastHello() {
    out.broadcast(hello());
  }

  public void sendHello(Collection<String> nodes) {
    out.sendAll(nodes, hello());
  }

  private MemberMessage.Hello hello() {
    return new MemberMessage.Hello(
        self.instance(), disk.promised(), known.version(), known.members().text());
  }
}
