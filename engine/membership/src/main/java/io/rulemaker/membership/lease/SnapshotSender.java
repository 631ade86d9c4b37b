package io.rulemaker.membership.lease;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.ElementPatch;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.Replicate;
import io.rulemaker.membership.MemberMessage.SnapshotProbe;
import io.rulemaker.membership.core.Outbox;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sends a leader's snapshots with flow control: at most one status, and one copy of each
 * configuration, is in flight to a follower. Heartbeats overtake snapshots, so a follower asks
 * again for one that is merely slow, and further copies would make it slower still.
 *
 * <p>No timeout is involved. A snapshot is in flight until the follower answers a {@link
 * SnapshotProbe} that was sent after it, or reports on the write of that configuration.
 */
public final class SnapshotSender {
  private final Outbox out;
  private final long term;

  /** The number of the status in flight to each follower. */
  private final Map<String, Long> statuses = new TreeMap<>();

  /** The newest configuration in flight to each follower. */
  private final Map<String, SentCib> configurations = new TreeMap<>();

  /** The last configuration that each follower was sent. */
  private final Map<String, FollowerCopy> copies = new TreeMap<>();

  private long lastNumber;

  private record FollowerCopy(Replicate sent, boolean confirmed) {}

  private record SentCib(long number, long replicateNumber) {}

  SnapshotSender(Outbox out, long term) {
    this.out = out;
    this.term = term;
  }

  /** Sends a {@code FullStatus} or an {@code InitialStatus}, unless one is in flight. */
  public void sendStatus(String node, MemberMessage status) {
    if (statuses.putIfAbsent(node, ++lastNumber) == null) {
      out.send(node, status);
      probe(node);
    }
  }

  /**
   * Sends a configuration that the follower has not been sent before. If it has confirmed an exact
   * copy of the last one that it was sent, only the difference is sent.
   */
  public void sendCib(String node, Replicate copy) {
    FollowerCopy last = copies.get(node);
    boolean patches =
        last != null
            && last.confirmed()
            && ElementPatch.isPortable(last.sent().requireCib(), copy.requireCib());
    send(node, copy, patches ? copy.relativeTo(requireNonNull(last).sent()) : copy);
  }

  /** Sends a whole configuration again, unless one is in flight. */
  public void resendCib(String node, Replicate copy) {
    if (!isSendingCib(node)) {
      send(node, copy, copy);
    }
  }

  private void send(String node, Replicate whole, Replicate message) {
    configurations.put(node, new SentCib(++lastNumber, whole.number()));
    copies.put(node, new FollowerCopy(whole, false));
    out.send(node, message);
  }

  /** Records the content hash that a follower reports for its copy of a {@link Replicate}. */
  public void recordCopy(String node, long replicateNumber, int hash) {
    FollowerCopy last = copies.get(node);
    if (last != null && last.sent().number() == replicateNumber) {
      boolean exact = hash != 0 && hash == last.sent().requireCib().contentHash();
      copies.put(node, new FollowerCopy(last.sent(), exact));
    }
  }

  public boolean isSendingCib(String node) {
    return configurations.containsKey(node);
  }

  /** Records that a follower has received the {@link Replicate} with the given number. */
  public void recordCibReceived(String node, long replicateNumber) {
    configurations.computeIfPresent(
        node, (name, sent) -> sent.replicateNumber() == replicateNumber ? null : sent);
  }

  public void handleProbeResponse(String node, long number) {
    statuses.computeIfPresent(node, (name, sent) -> sent <= number ? null : sent);
    configurations.computeIfPresent(node, (name, sent) -> sent.number() <= number ? null : sent);
  }

  /** Probes those of the followers that have a snapshot in flight. Call with each heartbeat. */
  public void probeAll(List<String> followers) {
    copies.keySet().retainAll(followers);
    followers.stream()
        .filter(node -> statuses.containsKey(node) || isSendingCib(node))
        .forEach(this::probe);
  }

  private void probe(String node) {
    out.send(node, new SnapshotProbe(term, lastNumber));
  }

  /** Forgets what was sent to a member before it was admitted again. */
  public void forget(String node) {
    statuses.remove(node);
    configurations.remove(node);
    copies.remove(node);
  }
}
