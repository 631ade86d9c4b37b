package io.rulemaker.transport.jgroups;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.Address;

/**
 * Detects failed links. A link is down when it has been silent for the timeout while another link
 * to the same member has delivered data. A member that is silent on all links is left to the
 * failure detector. All times are in ms on a monotonic clock.
 */
final class LinkFailureDetector {
  private volatile long silenceMs;
  private final Map<Address, State[]> members = new ConcurrentHashMap<>();
  private long lastCheckMs = Long.MIN_VALUE;

  /**
   * A link to a member.
   *
   * @param changedMs when the link went down or up
   */
  record Link(Address member, int number, boolean up, long changedMs) {}

  private static final class State {
    private volatile long lastReceivedMs;
    private volatile boolean up = true;
    private volatile long changedMs;

    State(long nowMs) {
      lastReceivedMs = nowMs;
      changedMs = nowMs;
    }
  }

  /**
   * Creates a monitor with no members.
   *
   * @param silenceMs how long a link may be silent, while another link to the member is active,
   *     before it is considered down
   */
  LinkFailureDetector(long silenceMs) {
    this.silenceMs = silenceMs;
  }

  /** Records that a packet arrived or a connection was established. Thread-safe. */
  void recordArrival(Address member, int link, long nowMs) {
    State[] links = members.get(member);
    if (links != null && link < links.length) {
      links[link].lastReceivedMs = nowMs;
    }
  }

  /**
   * Replaces the members whose links are watched.
   *
   * @param counts the number of links to each member
   */
  void watch(Map<Address, Integer> counts, long nowMs) {
    members.keySet().retainAll(counts.keySet());
    counts.forEach((member, count) -> members.computeIfAbsent(member, m -> fresh(count, nowMs)));
  }

  private static State[] fresh(int count, long nowMs) {
    State[] links = new State[count];
    for (int i = 0; i < count; i++) {
      links[i] = new State(nowMs);
    }
    return links;
  }

  /**
   * Updates the state of all links. Must be called several times per {@code silenceMs}.
   *
   * @return all links that are down, including those that already were
   */
  List<Link> checkLinks(long nowMs) {
    if (lastCheckMs != Long.MIN_VALUE && nowMs - lastCheckMs > silenceMs / 2) {
      // This process was paused. Packets that arrived meanwhile may be read from one link before
      // another, so silence does not indicate a link failure yet.
      members
          .values()
          .forEach(links -> List.of(links).forEach(state -> state.lastReceivedMs = nowMs));
    }
    lastCheckMs = nowMs;
    List<Link> silent = new ArrayList<>();
    members.forEach((member, links) -> judge(member, links, nowMs, silent));
    return silent;
  }

  private void judge(Address member, State[] links, long nowMs, List<Link> silent) {
    long newestMs = Long.MIN_VALUE;
    for (State state : links) {
      newestMs = Math.max(newestMs, state.lastReceivedMs);
    }
    for (int i = 0; i < links.length; i++) {
      State state = links[i];
      boolean up = newestMs - state.lastReceivedMs <= silenceMs;
      if (up != state.up) {
        state.up = up;
        state.changedMs = nowMs;
      }
      if (!up) {
        silent.add(new Link(member, i, false, state.changedMs));
      }
    }
  }

  /** Returns whether a link was up at the last check; false if the member is not watched. */
  boolean isUp(Address member, int link) {
    State[] links = members.get(member);
    return links != null && link < links.length && links[link].up;
  }

  /** Returns all links to these members. */
  List<Link> links(Collection<Address> of) {
    List<Link> all = new ArrayList<>();
    for (Address member : of) {
      State[] links = members.getOrDefault(member, new State[0]);
      for (int i = 0; i < links.length; i++) {
        all.add(new Link(member, i, links[i].up, links[i].changedMs));
      }
    }
    return all;
  }

  /** Returns the watched members. */
  Collection<Address> watched() {
    return List.copyOf(members.keySet());
  }

  void setSilence(long ms) {
    silenceMs = ms;
  }
}
