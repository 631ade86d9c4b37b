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

/**
 * A leader's followers and the time of each one's last response. The leader counts as its own
 * follower.
 */
public final class Followers {
  /**
   * The send time of a request that may be arbitrarily old, so that its response grants no lease.
   */
  public static final long LONG_AGO_MS = Long.MIN_VALUE;

  private final Core core;
  private final long epoch;
  private final Supplier<List<String>> fenced;
  private final Map<String, Follower> all = new TreeMap<>();
  private final Map<String, Long> voteRequestedAtMs = new HashMap<>();
  private long lastHeartbeatMs;
  private boolean watchdogsReleased;

  /** Responses to heartbeats sent before this time, in ms, do not confirm the lease. */
  private long revalidatedMs = Long.MIN_VALUE;

  private static final class Follower {
    final String instance;

    final long addedMs;

    /** The send time of the last request that the follower answered, on the leader's clock. */
    long answeredMs;

    /** Whether the controller has been informed of this follower. */
    boolean introduced;

    Follower(String instance, long addedMs, long answeredMs) {
      this.instance = instance;
      this.addedMs = addedMs;
      this.answeredMs = answeredMs;
    }
  }

  /**
   * Creates an empty set of followers for a leader's epoch.
   *
   * @param fenced supplies the nodes that are being fenced
   */
  public Followers(Core core, long epoch, Supplier<List<String>> fenced) {
    this.core = core;
    this.fenced = fenced;
    this.epoch = epoch;
    this.lastHeartbeatMs = core.nowMs();
  }

  /**
   * Adds a follower. Its lease does not start now, because its vote may have been delayed and it
   * may have voted for another leader since.
   *
   * @param askedMs a time no later than when this leader requested that vote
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

  /** Returns the follower instance on a node, or null if the node is not a follower. */
  public String instance(String node) {
    Follower follower = all.get(node);
    return follower == null ? null : follower.instance;
  }

  /** Returns the instances of all followers, including the leader, by node name. */
  public Map<String, String> instances() {
    Map<String, String> instances = new TreeMap<>();
    all.forEach((node, follower) -> instances.put(node, follower.instance));
    return instances;
  }

  /** Records that the controller has been informed of a follower. */
  public void introduce(String node) {
    all.get(node).introduced = true;
  }

  /** Returns whether the controller has been informed of the follower instance on a node. */
  public boolean isIntroduced(String node) {
    Follower follower = all.get(node);
    return follower != null && follower.introduced;
  }

  /** Returns the names of all followers, including the leader. */
  public List<String> names() {
    return List.copyOf(all.keySet());
  }

  /** Returns the names of all followers except the leader. */
  public List<String> others() {
    List<String> others = new ArrayList<>(all.keySet());
    others.remove(core.node());
    return others;
  }

  /** Handles a follower's heartbeat response. */
  public void alive(String node, Alive message) {
    Follower follower = all.get(node);
    if (follower != null && follower.instance.equals(message.instance())) {
      follower.answeredMs = Math.max(follower.answeredMs, message.sentMs());
    }
  }

  /** Returns whether the followers that responded within the lease form a quorum. */
  boolean fresh() {
    List<String> members = respondedSince(Math.max(revalidatedMs, core.nowMs() - core.leaseMs()));
    return core.enough(members)
        || (core.witness.isReconfirmed() && core.enough(core.witness.with(members, epoch)));
  }

  /**
   * Invalidates the responses to all heartbeats sent so far, including responses that have yet to
   * arrive.
   */
  void revalidate() {
    revalidatedMs = core.nowMs();
    core.witness.prove();
  }

  /**
   * Returns whether a quorum has responded to a heartbeat that was sent after a follower joined.
   */
  public boolean hasQuorumRespondedSinceJoin(String node) {
    return core.enough(core.witness.with(respondedSince(all.get(node).addedMs + 1), epoch));
  }

  private List<String> respondedSince(long sinceMs) {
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
   * Returns the followers that have not responded for one and a half leases. Returns none if the
   * leader itself sent no heartbeat for a lease because its process was paused, or if the lease has
   * just changed, since the last responses may date from a longer one.
   */
  public List<String> silent() {
    long sinceMs = core.nowMs() - core.leaseMs() * 3 / 2;
    if (lastHeartbeatMs < core.nowMs() - core.leaseMs() || core.lease.changedMs() > sinceMs) {
      return List.of();
    }
    List<String> silent = new ArrayList<>(all.keySet());
    silent.removeAll(respondedSince(sinceMs));
    silent.removeIf(name -> all.get(name).addedMs >= sinceMs);
    return silent;
  }

  /**
   * Broadcasts a heartbeat, and sends a vote request to each connected member that is not a
   * follower.
   */
  public void beat(boolean quorate, DocumentOrder order) {
    lastHeartbeatMs = core.nowMs();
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

  /** Creates this leader's heartbeat message. */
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

  /** Sends a vote request to a member, at most once per quarter of a lease. */
  public void claim(String node, DocumentOrder order) {
    long last = voteRequestedAtMs.getOrDefault(node, Long.MIN_VALUE / 2);
    if (core.nowMs() - last >= core.leaseMs() / 4 || core.nowMs() < last) {
      voteRequestedAtMs.put(node, core.nowMs());
      core.out.send(node, new Claim(epoch, order, core.status.epoch(), core.status.number()));
    }
  }

  /**
   * Returns whether this leader must step down because of another leader's heartbeat. Of two
   * leaders with quorum, the one with the later epoch wins, since some members have left the
   * earlier one. Without quorum, the one with more followers wins, and the epoch breaks a tie.
   */
  public boolean isOutrankedBy(Heartbeat other, boolean quorate) {
    int others = other.followers().size();
    return quorate || others == all.size() ? other.epoch() > epoch : others > all.size();
  }

  /** Resets the vote request rate limit for a node, because a new instance is running there. */
  public void resetVoteRequestLimit(String node) {
    voteRequestedAtMs.remove(node);
  }
}
