package io.rulemaker.engine.port;

import io.rulemaker.engine.cib.Element;

/**
 * What a member keeps on disk.
 *
 * @param promised the highest epoch that this member ever promised: it obeys no lower one again,
 *     not even after a restart
 * @param writtenIn the epoch of the leader that wrote the configuration; 0 before the first
 * @param cib the configuration with its version triple, without status; null if there is none yet
 * @param recovering whether the member may have lost promises or changes that it had stored, so
 *     that its vote does not count until it has caught up
 */
public record MemberDocument(long promised, long writtenIn, Element cib, boolean recovering) {
  /** Creates the document of a member that has lost nothing. */
  public MemberDocument(long promised, long writtenIn, Element cib) {
    this(promised, writtenIn, cib, false);
  }

  /** Returns this document with another promise. */
  public MemberDocument withPromise(long epoch) {
    return new MemberDocument(epoch, writtenIn, cib, recovering);
  }

  /** Returns the document to store when this one is restored from a backup. */
  public MemberDocument restored() {
    return new MemberDocument(promised, writtenIn, cib, true);
  }
}
