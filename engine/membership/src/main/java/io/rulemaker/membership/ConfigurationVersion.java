package io.rulemaker.membership;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.controller.port.MemberDocument;
import java.util.Comparator;

/**
 * A comparable CIB version (L-8). A CIB written by a later leader is newer than one written by an
 * earlier leader, regardless of their change counters, because the later leader has seen everything
 * that a quorum had stored.
 *
 * @param adminEpoch the {@code admin_epoch} with which the CIB entered the cluster; compared first
 * @param writtenIn the term of the leader that wrote it
 * @param epoch the number of configuration changes
 * @param numUpdates the number of status changes at the time the CIB was written
 */
public record ConfigurationVersion(long adminEpoch, long writtenIn, long epoch, long numUpdates)
    implements Comparable<ConfigurationVersion> {
  private static final String INITIAL_ADMIN_EPOCH = "initial-admin-epoch";

  private static final Comparator<ConfigurationVersion> ORDER =
      Comparator.comparingLong(ConfigurationVersion::adminEpoch)
          .thenComparingLong(ConfigurationVersion::writtenIn)
          .thenComparingLong(ConfigurationVersion::epoch)
          .thenComparingLong(ConfigurationVersion::numUpdates);

  /** The lowest possible version. */
  public static final ConfigurationVersion OLDEST = new ConfigurationVersion(0, 0, 0, 0);

  /** Returns the version of a stored CIB. */
  public static ConfigurationVersion of(MemberDocument document) {
    CibVersion version = CibVersion.of(document.requireCib());
    long adminEpoch =
        Integers.parse(document.requireCib().get(INITIAL_ADMIN_EPOCH)).orElse(version.adminEpoch());
    return new ConfigurationVersion(
        adminEpoch, document.writtenIn(), version.epoch(), version.numUpdates());
  }

  /**
   * Records the {@code admin_epoch} of a CIB before a client raises it for the first time. The new
   * value must not take part in comparisons: a write that never reached a quorum would supersede
   * the committed writes of later leaders.
   */
  public static void keepInitialAdminEpoch(Element cib) {
    if (!cib.has(INITIAL_ADMIN_EPOCH)) {
      cib.set(INITIAL_ADMIN_EPOCH, Long.toString(CibVersion.of(cib).adminEpoch()));
    }
  }

  @Override
  public int compareTo(ConfigurationVersion other) {
    return ORDER.compare(this, other);
  }
}
