package io.rulemaker.cib;

import java.util.Comparator;

/**
 * The three-part version of a CIB (L-8). The CIB with the higher version takes precedence.
 *
 * @param adminEpoch changed only by administrators
 * @param epoch counts configuration changes
 * @param numUpdates counts status changes since the last configuration change
 */
public record CibVersion(long adminEpoch, long epoch, long numUpdates)
    implements Comparable<CibVersion> {
  /** The root attribute that records when the configuration was last written. */
  public static final String WRITTEN = "cib-last-written";

  private static final Comparator<CibVersion> ORDER =
      Comparator.comparingLong(CibVersion::adminEpoch)
          .thenComparingLong(CibVersion::epoch)
          .thenComparingLong(CibVersion::numUpdates);

  /** Returns the version of a CIB. Missing or invalid numbers count as 0. */
  public static CibVersion of(Element cib) {
    return new CibVersion(
        number(cib, "admin_epoch"), number(cib, "epoch"), number(cib, "num_updates"));
  }

  /** Returns the version after a configuration change, which resets the count of status updates. */
  public CibVersion afterConfigurationChange() {
    return afterConfigurationChange(adminEpoch);
  }

  /** Returns the version after a configuration change that requests a minimum admin epoch. */
  public CibVersion afterConfigurationChange(long minAdminEpoch) {
    return new CibVersion(Math.max(adminEpoch, minAdminEpoch), epoch + 1, 0);
  }

  /** Returns the version after a status change. */
  public CibVersion afterStatusChange() {
    return new CibVersion(adminEpoch, epoch, numUpdates + 1);
  }

  /** Writes this version into a CIB. */
  public void writeTo(Element cib) {
    cib.set("admin_epoch", Long.toString(adminEpoch));
    cib.set("epoch", Long.toString(epoch));
    cib.set("num_updates", Long.toString(numUpdates));
  }

  @Override
  public int compareTo(CibVersion other) {
    return ORDER.compare(this, other);
  }

  /** Returns the configuration version, {@code ADMIN_EPOCH.EPOCH}, which ignores status updates. */
  public String configuration() {
    return adminEpoch + "." + epoch;
  }

  @Override
  public String toString() {
    return adminEpoch + "." + epoch + "." + numUpdates;
  }

  private static long number(Element cib, String attribute) {
    try {
      return Long.parseLong(cib.get(attribute, "0").trim());
    } catch (NumberFormatException e) {
      return 0; // An invalid number in a hand-edited CIB counts as the oldest version.
    }
  }
}
