package io.rulemaker.controller.port;

import io.rulemaker.cib.Element;

/**
 * The state that a member persists on disk.
 *
 * @param promised the highest epoch that this member has ever promised; it rejects lower epochs,
 *     even after a restart
 * @param writtenIn the epoch of the leader that wrote the configuration; 0 before the first leader
 * @param cib the configuration with its version triple, without status; null if there is none yet
 * @param recovering whether the member may have lost persisted promises or changes; if so, its vote
 *     does not count until it has caught up
 */
public record MemberDocument(long promised, long writtenIn, Element cib, boolean recovering) {
  /** Creates the state of a member that is not recovering. */
  public MemberDocument(long promised, long writtenIn, Element cib) {
    this(promised, writtenIn, cib, false);
  }

  /** Returns a copy with the given promised epoch. */
  public MemberDocument withPromise(long epoch) {
    return new MemberDocument(epoch, writtenIn, cib, recovering);
  }

  /** Returns a copy marked as recovering, to be stored when restoring from a backup. */
  public MemberDocument restored() {
    return new MemberDocument(promised, writtenIn, cib, true);
  }
}
