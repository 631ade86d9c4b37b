package io.rulemaker.membership.leader.registry;

import io.rulemaker.controller.PossiblyActiveNodes;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.election.Takeover;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.scheduler.model.Holder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members that shut down without leaving a resource running, and need no fencing. Each record
 * of such a stop belongs to one version of the CIB. A member that returns receives no action until
 * a newer version is committed, so a leader with quorum may trust the records of the version that
 * it has inherited.
 */
public final class StoppedMembers {
  private final LocalNode self;
  private final Disk disk;
  private final Quorum quorum;
  private final CommittedCib committed;
  private final Set<String> members = new TreeSet<>();

  /** The members that stopped before this term. They count as down once it has quorum. */
  private final Set<String> inherited = new TreeSet<>();

  /** For each member, the version that lists it as up although a status may show it as stopped. */
  private final Map<String, ConfigurationVersion> uncommitted = new TreeMap<>();

  StoppedMembers(MemberContext member, CommittedCib committed, Takeover start) {
    this.self = member.self();
    this.disk = member.disk();
    this.quorum = member.quorum();
    this.committed = committed;
    List<String> observed =
        start.sources().stream()
            .flatMap(status -> Stream.of(status.root().get(StatusReplica.STOPS, "").split(" ")))
            .toList();
    boolean allStopped = member.witness().confirmsStopAfter(committed.document());
    for (String node : quorum.membersOf(committed.cib()).names()) {
      if (observed.contains(word(node, committed.version()))) {
        uncommitted.put(node, committed.version());
        members.add(node);
      } else if (allStopped && committed.activeNodes().contains(node)) {
        members.add(node);
      }
    }
    members.addAll(PossiblyActiveNodes.stopped(committed.cib()));
    members.remove(self.name());
    Holder.read(committed.cib(), Holder.COMMITTED).forEach(holder -> members.remove(holder.node()));

    members.removeIf(node -> !isReliable());
    inherited.addAll(members);
  }

  /** Returns whether a member that restarts can activate nothing without a commit by a quorum. */
  private boolean isReliable() {
    return self.options(committed.cib()).fencingEnabled()
        && !quorum.isIgnoredBy(committed.cib())
        && !quorum.counter().usesTwoNodeQuorum();
  }

  void recordStop(String node) {
    if (isReliable() && members.add(node)) {
      uncommitted.put(node, ConfigurationVersion.of(disk.latest()));
    }
  }

  /** Records a new follower. A recovering one may have stopped in a term that it has forgotten. */
  void recordJoin(String node, boolean recovering) {
    members.remove(node);
    inherited.remove(node);
    if (recovering && isReliable()) {
      uncommitted.put(node, ConfigurationVersion.of(disk.latest()));
    }
  }

  /** Returns the members that stopped before this term, once. The caller must have quorum. */
  List<String> drainInherited() {
    List<String> nodes = inherited.stream().filter(members::contains).toList();
    inherited.clear();
    return nodes;
  }

  public void handleCommit() {
    uncommitted.values().removeIf(version -> committed.version().compareTo(version) > 0);
    members.removeIf(node -> !quorum.members().names().contains(node) || !isReliable());
  }

  public Set<String> names() {
    return Set.copyOf(members);
  }

  /** Returns the members that must receive no action until a newer CIB is committed. */
  public Set<String> awaitingCommit() {
    return Set.copyOf(uncommitted.keySet());
  }

  /** Returns the value of {@link StatusReplica#STOPS}; null if all stops are committed. */
  public @Nullable String uncommittedStops() {
    return uncommitted.entrySet().stream()
        .filter(stop -> members.contains(stop.getKey()))
        .map(stop -> word(stop.getKey(), stop.getValue()))
        .reduce((left, right) -> left + " " + right)
        .orElse(null);
  }

  private static String word(String node, ConfigurationVersion at) {
    return "%s@%s.%s.%s.%s"
        .formatted(node, at.adminEpoch(), at.writtenIn(), at.epoch(), at.numUpdates());
  }
}
