package io.rulemaker.membership.lease;

import static java.util.Objects.requireNonNull;

import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage.HeartbeatResponse;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.LocalNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A leader's followers, including itself, and the time of each one's last response. Executors
 * follow without a vote, so they appear only in lookups by name and in {@link #executors}.
 */
public final class Followers {
  /**
   * A placeholder for an unknown send time. A response to such a request does not extend the lease.
   */
  public static final long LONG_AGO_MS = Long.MIN_VALUE;

  private final LocalNode self;
  private final Map<String, Follower> members = new TreeMap<>();
  private final Map<String, Follower> executors = new TreeMap<>();

  private static final class Follower {
    final String instance;

    final long addedMs;

    /** The send time of the last request that the follower answered, on the leader's clock. */
    long answeredMs;

    /** The send time of the follower's last response, on its own clock. */
    long respondedMs;

    /** See {@link HeartbeatResponse#received}. */
    long received;

    /** Whether the controller has been informed of this follower. */
    boolean introduced;

    Follower(String instance, long addedMs, long answeredMs) {
      this.instance = instance;
      this.addedMs = addedMs;
      this.answeredMs = answeredMs;
    }
  }

  /** Creates a list that contains only the leader. */
  public Followers(LocalNode self) {
    this.self = self;
    members.put(self.name(), new Follower(self.instance(), self.nowMs(), self.nowMs()));
  }

  /**
   * Adds a follower. The lease starts when the vote was requested, not when it arrived: the vote
   * may have been delayed, and the follower may have voted for another leader since.
   *
   * @param requestedMs a time no later than when this leader requested that vote
   */
  public void add(String node, VoteResponse vote, long requestedMs) {
    members.put(node, new Follower(vote.instance(), self.nowMs(), requestedMs));
    members.get(node).respondedMs = vote.respondedMs();
  }

  public void addExecutor(String node, String instance) {
    executors.put(node, new Follower(instance, self.nowMs(), LONG_AGO_MS));
  }

  private @Nullable Follower find(String node) {
    return members.getOrDefault(node, executors.get(node));
  }

  public void remove(String node) {
    Invariant.check(!node.equals(self.name()), "a leader remains its own follower");
    members.remove(node);
    executors.remove(node);
  }

  public boolean has(String node) {
    return find(node) != null;
  }

  /** Returns whether a particular service instance is a follower. */
  public boolean has(String node, String instance) {
    return instance.equals(instance(node));
  }

  /** Returns the service instance of a follower, or null if the node is not a follower. */
  public @Nullable String instance(String node) {
    Follower follower = find(node);
    return follower == null ? null : follower.instance;
  }

  /** Returns the service instance of a node that must be a follower. */
  public String requireInstance(String node) {
    return requireNonNull(instance(node), node);
  }

  /** Returns the instances of the members among the followers, by node name. */
  public Map<String, String> instances() {
    Map<String, String> instances = new TreeMap<>();
    members.forEach((node, follower) -> instances.put(node, follower.instance));
    return instances;
  }

  /** Records that the controller has been informed of a follower. */
  public void markIntroduced(String node) {
    requireNonNull(find(node)).introduced = true;
  }

  /** Returns whether the controller has been informed of a follower's current service instance. */
  public boolean isIntroduced(String node) {
    Follower follower = find(node);
    return follower != null && follower.introduced;
  }

  /** Returns the members among the followers. */
  public List<String> names() {
    return List.copyOf(members.keySet());
  }

  /** Returns the executors among the followers. */
  public List<String> executors() {
    return List.copyOf(executors.keySet());
  }

  /** Returns the members among the followers, except the leader. */
  public List<String> others() {
    List<String> others = new ArrayList<>(members.keySet());
    others.remove(self.name());
    return others;
  }

  public void recordResponse(String node, HeartbeatResponse response) {
    Follower follower = find(node);
    if (follower != null && follower.instance.equals(response.instance())) {
      follower.answeredMs = Math.max(follower.answeredMs, response.sentMs());
      follower.respondedMs = Math.max(follower.respondedMs, response.respondedMs());
      follower.received = response.received();
    }
  }

  /** Returns whether a follower's current instance has received a configuration of this term. */
  public boolean hasReceived(String node, long number) {
    return node.equals(self.name()) || requireNonNull(find(node)).received >= number;
  }

  /** Returns when each other member last responded, in ms on its own clock, by service instance. */
  Map<String, Long> responseTimesMs() {
    Map<String, Long> times = new TreeMap<>();
    others().stream().map(members::get).forEach(each -> times.put(each.instance, each.respondedMs));
    return times;
  }

  List<String> respondedAfterJoinOf(String node) {
    return respondedSince(requireNonNull(find(node)).addedMs + 1);
  }

  /** Returns the leader and the followers that answered a request sent at or after this time. */
  public List<String> respondedSince(long sinceMs) {
    List<String> names = new ArrayList<>();
    members.forEach(
        (name, follower) -> {
          if (name.equals(self.name()) || follower.answeredMs >= sinceMs) {
            names.add(name);
          }
        });
    return names;
  }

  /**
   * Returns the followers that joined before {@code sinceMs} and have not answered any request sent
   * since then.
   */
  public List<String> silentSince(long sinceMs) {
    List<String> silent = new ArrayList<>(members.keySet());
    silent.removeAll(respondedSince(sinceMs));
    silent.removeIf(name -> requireNonNull(find(name)).addedMs >= sinceMs);
    return silent;
  }
}
