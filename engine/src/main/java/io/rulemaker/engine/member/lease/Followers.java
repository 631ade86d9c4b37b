package io.rulemaker.engine.member.lease;

import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberMessage.Alive;
import io.rulemaker.engine.member.MemberMessage.Claim;
import io.rulemaker.engine.member.MemberMessage.Heartbeat;
import io.rulemaker.engine.member.core.Core;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The followers of a leader, and when each answered last. The leader is its own follower. */
public final class Followers {
  /** The time of a request that may be arbitrarily old, so that its answer gives no lease. */
  public static final long LONG_AGO_MS = Long.MIN_VALUE;

  private final Core core;
  private final long epoch;
  private final Supplier<List<String>> fenced;
  private final Map<String, Follower> all = new TreeMap<>();
  private final Map<String, Long> claimedAtMs = new HashMap<>();
  private long lastBeatMs;
  private boolean watchdogsReleased;

  /** Answers to heartbeats sent before this time do not confirm the lease, in ms. */
  private long revalidatedMs = Long.MIN_VALUE;

  private static final class Follower {
    final String instance;

    final long addedMs;

    /** When the leader sent the last request that was answered, by its own clock. */
    long answeredMs;

    /** Whether the controller was told of this follower. */
    boolean introduced;

    Follower(String instance, long addedMs, long answeredMs) {
      this.instance = instance;
      this.addedMs = addedMs;
      this.answeredMs = answeredMs;
    }
  }

  /**
   * Creates a leader's term without followers.
   *
   * @param fenced gives the nodes that are being fenced
   */
  public Followers(Core core, long epoch, Supplier<List<String>> fenced) {
    this.core = core;
    this.fenced = fenced;
    this.epoch = epoch;
    this.lastBeatMs = core.nowMs();
  }

  /**
   * Adds a follower. Its lease does not count from now: its vote may have been delayed, and it may
   * have voted for another leader since.
   *
   * @param askedMs a time before which this leader had not asked for that vote
   */
  public void add(String node, String instance, long askedMs) {
    all.put(node, new Follower(instance, core.nowMs(), askedMs));
  }

  public void remove(String node) {
    all.remove(node);
  }

  public boolean has(String node) {
    return all.containsKey(node);
  }

  /** The instance that follows on a node; null if none does. */
  public String instance(String node) {
    Follower follower = all.get(node);
    return follower == null ? null : follower.instance;
  }

  /** The instances of all followers, the leader included, by node name. */
  public Map<String, String> instances() {
    Map<String, String> instances = new TreeMap<>();
    all.forEach((node, follower) -> instances.put(node, follower.instance));
    return instances;
  }

  /** Notes that the controller was told of a follower. */
  public void introduce(String node) {
    all.get(node).introduced = true;
  }

  /** Whether the controller was told of the instance that follows on this node. */
  public boolean isIntroduced(String node) {
    Follower follower = all.get(node);
    return follower != null && follower.introduced;
  }

  /** The names of all followers, the leader included. */
  public List<String> names() {
    return List.copyOf(all.keySet());
  }

  /** The names of all followers except the leader. */
  public List<String> others() {
    List<String> others = new ArrayList<>(all.keySet());
    others.remove(core.node());
    return others;
  }

  /** Takes a follower's answer to a heartbeat. */
  public void alive(String node, Alive message) {
    Follower follower = all.get(node);
    if (follower != null && follower.instance.equals(message.instance())) {
      follower.answeredMs = Math.max(follower.answeredMs, message.sentMs());
    }
  }

  /** Whether the followers that answered within the lease are a quorum. */
  boolean fresh() {
    List<String> members = answeredSince(Math.max(revalidatedMs, core.nowMs() - core.leaseMs()));
    return core.enough(members)
        || (core.witness.isProven() && core.enough(core.witness.with(members, epoch)));
  }

  /** Whether all followers have answered since {@link #revalidate}. */
  boolean allAnswered() {
    return answeredSince(revalidatedMs).size() == all.size();
  }

  /** Discards the answers received so far, and those to earlier heartbeats. */
  void revalidate() {
    revalidatedMs = core.nowMs();
    core.witness.prove();
  }

  /** Whether a quorum has answered a heartbeat that was sent after a follower joined. */
  public boolean quorumAnsweredSinceJoinOf(String node) {
    return core.enough(core.witness.with(answeredSince(all.get(node).addedMs + 1), epoch));
  }

  private List<String> answeredSince(long sinceMs) {
    List<String> names = new ArrayList<>();
    all.forEach(
        (name, follower) -> {
          if (name.equals(core.node()) || follower.answeredMs >= sinceMs) {
            names.add(name);
          }
        });
    return names;
  }

  /**
   * Returns the followers that have not answered for one and a half leases. Returns none if the
   * leader itself sent no heartbeat for a lease, because its process stood still, or if the lease
   * has just changed: the last answers may date from a longer one.
   */
  public List<String> silent() {
    long sinceMs = core.nowMs() - core.leaseMs() * 3 / 2;
    if (lastBeatMs < core.nowMs() - core.leaseMs() || core.lease.changedMs() > sinceMs) {
      return List.of();
    }
    List<String> silent = new ArrayList<>(all.keySet());
    silent.removeAll(answeredSince(sinceMs));
    silent.removeIf(name -> all.get(name).addedMs >= sinceMs);
    return silent;
  }

  /** Sends a heartbeat to all nodes, and a claim to each member in touch that does not follow. */
  public void beat(boolean quorate, DocumentOrder order) {
    lastBeatMs = core.nowMs();
    core.out.broadcast(sign(quorate, order));
    if (core.disk.promised() > epoch) {
      return; // votes for this epoch would be lost to the re-election that is in progress
    }
    core.witness.ask(epoch);
    for (String node : core.view()) {
      if (!all.containsKey(node)) {
        claim(node, order);
      }
    }
  }

  /** Creates the heartbeat that tells followers who leads. */
  public Heartbeat sign(boolean quorate, DocumentOrder order) {
    long status = core.status.epoch() == epoch ? core.status.number() : 0;
    return new Heartbeat(
        epoch,
        core.nowMs(),
        names(),
        quorate,
        core.votes.sawAll(),
        order,
        status,
        fenced.get(),
        core.leaseMs(),
        watchdogsReleased);
  }

  /**
   * Sets whether heartbeats release the followers from self-fencing; returns whether it changed.
   */
  public boolean releaseWatchdogs(boolean released) {
    boolean changed = released != watchdogsReleased;
    watchdogsReleased = released;
    return changed;
  }

  /** Asks a member to follow, unless it was asked within the last quarter of a lease. */
  public void claim(String node, DocumentOrder order) {
    long last = claimedAtMs.getOrDefault(node, Long.MIN_VALUE / 2);
    if (core.nowMs() - last >= core.leaseMs() / 4 || core.nowMs() < last) {
      claimedAtMs.put(node, core.nowMs());
      core.out.send(node, new Claim(epoch, order, core.status.epoch(), core.status.number()));
    }
  }

  /**
   * Whether this leader has to resign because of another leader's heartbeat. Of two quorate leaders
   * the one with the later epoch stays: some members have left the earlier one.
   */
  public boolean areFewerThan(Heartbeat other, boolean quorate) {
    int others = other.followers().size();
    return quorate || others == all.size() ? other.epoch() > epoch : others > all.size();
  }

  /** Lets a node be asked again at once, because another instance runs there now. */
  public void forgetClaim(String node) {
    claimedAtMs.remove(node);
  }
}
