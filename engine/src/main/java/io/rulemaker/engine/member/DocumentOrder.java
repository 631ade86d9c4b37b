package io.rulemaker.engine.member;

import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.port.MemberDocument;
import java.util.Comparator;

/**
 * The version of a configuration, ordered by age (L-8). A document of a later leader is newer than
 * one of an earlier leader, whatever their counters say: the later leader knew what a quorum had.
 *
 * @param adminEpoch changed by administrators only
 * @param writtenIn the epoch of the leader that wrote it
 * @param epoch counts changes of the configuration
 * @param numUpdates counts changes of the status before it was written
 */
public record DocumentOrder(long adminEpoch, long writtenIn, long epoch, long numUpdates)
    implements Comparable<DocumentOrder> {
  private static final Comparator<DocumentOrder> ORDER =
      Comparator.comparingLong(DocumentOrder::adminEpoch)
          .thenComparingLong(DocumentOrder::writtenIn)
          .thenComparingLong(DocumentOrder::epoch)
          .thenComparingLong(DocumentOrder::numUpdates);

  /** A version that no document is older than. */
  public static final DocumentOrder OLDEST = new DocumentOrder(0, 0, 0, 0);

  /** The version of a document. */
  public static DocumentOrder of(MemberDocument document) {
    CibVersion version = CibVersion.of(document.cib());
    return new DocumentOrder(
        version.adminEpoch(), document.writtenIn(), version.epoch(), version.numUpdates());
  }

  @Override
  public int compareTo(DocumentOrder other) {
    return ORDER.compare(this, other);
  }
}
