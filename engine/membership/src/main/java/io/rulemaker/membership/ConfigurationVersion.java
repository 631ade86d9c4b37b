package io.rulemaker.membership;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.controller.port.MemberDocument;
import java.util.Comparator;

/**
 * A comparable CIB version (L-8). A CIB written by a later leader is newer than one written by an
 * earlier leader, regardless of their change counters, because the later leader has seen everything
 * that a quorum had stored.
 *
 * @param adminEpoch changed only by administrators; compared first
 * @param writtenIn the term of the leader that wrote it
 * @param epoch the number of configuration changes
 * @param numUpdates the number of status changes at the time the CIB was written
 */
public record ConfigurationVersion(long adminEpoch, long writtenIn, long epoch, long numUpdates)
    implements Comparable<ConfigurationVersion> {
  private static final Comparator<ConfigurationVersion> ORDER =
      Comparator.comparingLong(ConfigurationVersion::adminEpoch)
          .thenComparingLong(ConfigurationVersion::writtenIn)
          .thenComparingLong(ConfigurationVersion::epoch)
          .thenComparingLong(ConfigurationVersion::numUpdates);

  /** The lowest possible version. */
  public static final ConfigurationVersion OLDEST = new ConfigurationVersion(0, 0, 0, 0);

  /** Returns the version of a stored CIB. */
  public static ConfigurationVersion of(MemberDocument document) {
    CibVersion version = CibVersion.of(document.cib());
    return new ConfigurationVersion(
        version.adminEpoch(), document.writtenIn(), version.epoch(), version.numUpdates());
  }

  @Override
  public int compareTo(ConfigurationVersion other) {
    return ORDER.compare(this, other);
  }
}
