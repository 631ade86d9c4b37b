package io.rulemaker.transport.jgroups;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jgroups.Address;

/**
 * Detects failed links. A link is down when it has been silent for the timeout while another link
 * to the same member has delivered data. A member that is silent on all links is handled by the
 * JGroups failure detector instead. All times are in ms on a monotonic clock.
 */
final class LinkFailureDetector {
  private volatile long silenceMs;
  private final Map<Address, State[]> members = new ConcurrentHashMap<>();
  private long lastCheckMs = Long.MIN_VALUE;

  /** The state of a link to a member, and the time at which that state last changed. */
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
   * Sets the members to watch. {@code counts} maps each member to its number of links, which grows
   * if the member is watched before its addresses are known.
   */
  void watch(Map<Address, Integer> counts, long nowMs) {
    members.keySet().retainAll(counts.keySet());
    counts.forEach(
        (member, count) ->
            members.compute(
                member,
                (m, links) ->
                    links != null && links.length == count ? links : fresh(count, nowMs)));
  }

  private static State[] fresh(int count, long nowMs) {
    return Stream.generate(() -> new State(nowMs)).limit(count).toArray(State[]::new);
  }

  /** Updates all links and returns those that are down. Call several times per timeout. */
  List<Link> checkLinks(long nowMs) {
    if (lastCheckMs != Long.MIN_VALUE && nowMs - lastCheckMs > silenceMs / 2) {
      // This process was paused. Its backlog of packets may be read from one link before the
      // others, so restart the silence timers to avoid reporting a false link failure.
      members.values().stream().flatMap(Stream::of).forEach(state -> state.lastReceivedMs = nowMs);
    }
    lastCheckMs = nowMs;
    members.values().forEach(links -> update(links, nowMs));
    return links().stream().filter(link -> !link.up()).toList();
  }

  private void update(State[] links, long nowMs) {
    long newestMs = Stream.of(links).mapToLong(state -> state.lastReceivedMs).max().orElse(nowMs);
    for (State state : links) {
      boolean up = newestMs - state.lastReceivedMs <= silenceMs;
      if (up != state.up) {
        state.up = up;
        state.changedMs = nowMs;
      }
    }
  }

  /** Returns whether a link was up at the last check; false if the member is not watched. */
  boolean isUp(Address member, int link) {
    State[] links = members.get(member);
    return links != null && link < links.length && links[link].up;
  }

  List<Link> links() {
    List<Link> all = new ArrayList<>();
    members.forEach(
        (member, links) -> {
          for (int i = 0; i < links.length; i++) {
            all.add(new Link(member, i, links[i].up, links[i].changedMs));
          }
        });
    return all;
  }

  /**
   * Returns how long a link may be silent, while another is active, before it is considered down.
   */
  long silenceMs() {
    return silenceMs;
  }

  void setSilence(long ms) {
    silenceMs = ms;
  }
}
