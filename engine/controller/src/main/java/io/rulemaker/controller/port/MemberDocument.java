package io.rulemaker.controller.port;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.Element;
import org.jspecify.annotations.Nullable;

/**
 * The state that a member persists on disk.
 *
 * @param promised the highest term that this member has voted in or accepted; the member rejects
 *     lower terms, even after a restart
 * @param writtenIn the term of the leader that wrote the configuration; 0 before the first leader
 * @param cib the CIB without its status section; null if there is none yet
 * @param recovering whether the member may have lost persisted promises or changes; if true, its
 *     vote does not count until it has caught up
 */
public record MemberDocument(
    long promised, long writtenIn, @Nullable Element cib, boolean recovering) {
  /** Creates the state of a member that is not recovering. */
  public MemberDocument(long promised, long writtenIn, @Nullable Element cib) {
    this(promised, writtenIn, cib, false);
  }

  public MemberDocument withPromise(long term) {
    return new MemberDocument(term, writtenIn, cib, recovering);
  }

  /** Returns a copy marked as recovering, to be stored when restoring from a backup. */
  public MemberDocument restored() {
    return new MemberDocument(promised, writtenIn, cib, true);
  }

  /** Returns the CIB of a running member, which always has one. */
  public Element requireCib() {
    return requireNonNull(cib, "cib");
  }
}
