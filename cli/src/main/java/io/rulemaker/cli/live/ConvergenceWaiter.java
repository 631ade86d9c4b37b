package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.member.Reply;

/** Waits until the cluster has converged and has no pending actions. */
record ConvergenceWaiter(LiveSession session, int timeoutSeconds) {
  private static final long PAUSE_MS = 100;

  /**
   * Waits until the cluster has converged on the given configuration version or a later one.
   *
   * @return the cluster state at that point
   */
  Reply.State after(CibVersion version) throws CommandFailure {
    long deadline = System.nanoTime() + timeoutSeconds * 1_000_000_000L;
    boolean before = false;
    while (true) {
      Reply.State state = session.state();
      boolean settled =
          state.leader() != null
              && state.settled()
              && CibVersion.of(state.cib()).compareTo(version) >= 0;
      // Require two idle polls in a row: a member can appear idle between an event and the
      // resulting actions.
      if (settled && before) {
        return state;
      }
      before = settled;
      if (System.nanoTime() > deadline) {
        throw new CommandFailure(
            ExitCodes.TIMEOUT,
            "the cluster is still at work after ["
                + timeoutSeconds
                + "] s: 'rulemaker status' shows at what");
      }
      pause(PAUSE_MS);
    }
  }

  /** Sleeps between polls of the cluster. */
  static void pause(long ms) throws CommandFailure {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(ExitCodes.TIMEOUT, "interrupted while waiting", e);
    }
  }
}
