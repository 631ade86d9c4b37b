package io.rulemaker.membership.core;

import org.jspecify.annotations.Nullable;

/**
 * Which of two members fences first if they lose contact. The leader chooses it and announces it in
 * its heartbeats. Until the follower has answered one of those, it may hold either choice, so the
 * leader waits longer than the follower would with both. The two therefore never have the same
 * turn.
 */
public final class PreferredSurvivor {
  private @Nullable String node;
  private long chosenMs;
  private boolean agreed = true;

  /** Returns the member that fences first; null if no leader has chosen one. */
  public @Nullable String node() {
    return node;
  }

  /** Adopts the choice of this member's leader. */
  public void follow(@Nullable String chosen) {
    node = chosen;
    agreed = true;
  }

  /** Makes a choice as the leader. */
  public void choose(String chosen, long nowMs) {
    if (!chosen.equals(node)) {
      node = chosen;
      chosenMs = nowMs;
      agreed = false;
    }
  }

  /** Returns the time from which heartbeats have the current choice for certain, in ms. */
  public long announcedMs() {
    return chosenMs + 1;
  }

  /** Records that the follower has answered a heartbeat with the current choice. */
  public void recordAgreement() {
    agreed = true;
  }

  /** Returns for how many fencings a member waits before it fences its peer. */
  public int turnOf(String member, String peer) {
    boolean first = member.equals(node) || (!peer.equals(node) && member.compareTo(peer) < 0);
    return !agreed ? 2 : first ? 0 : 1;
  }
}
