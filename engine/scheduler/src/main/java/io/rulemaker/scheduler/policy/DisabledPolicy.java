package io.rulemaker.scheduler.policy;

import io.rulemaker.rules.PolicySource;

/**
 * A policy file that is not evaluated because it failed. Its last bans stay in effect.
 *
 * @param digest the digest of the text that failed; empty if the next decision should retry the
 *     file
 * @param local whether the file is on the leader's disk, rather than in the configuration
 * @param reason the failure, as one line for the operator
 */
public record DisabledPolicy(String file, String digest, boolean local, String reason) {
  public DisabledPolicy {
    reason = PolicyRecord.oneLine(reason);
  }

  /** Returns whether this entry disables the given version of a file. */
  public boolean disables(PolicySource source) {
    return file.equals(source.file()) && digest.equals(source.digest());
  }

  /** Returns the failure and its consequence. */
  public String summary() {
    return "Policy " + file + " is disabled, and its last bans stay in effect: " + reason;
  }

  /** Returns the ways to resolve the failure, as a sentence. */
  public String remedy() {
    String change =
        local
            ? "Correct or delete the file"
            : "Load a corrected file, run 'rulemaker configure undo --policies' or 'rulemaker"
                + " policy remove "
                + file
                + "'";
    return change + ", or fix the cause and run 'rulemaker policy enable " + file + "'.";
  }

  /** Returns the failure, its consequence and the remedy in one line. */
  public String message() {
    return summary() + ". " + remedy();
  }
}
