package io.rulemaker.admin.status;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.fencing.sbd.SbdProblems;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.fence.FencingDigest;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import java.util.Map;
import java.util.TreeMap;

/**
 * Determines when fencing of each node was last verified, either by a device check or by a
 * successful fencing operation.
 */
public final class FenceVerificationHistory {
  /**
   * The transient attribute that records a node's last device check. The value is {@code
   * SECONDS:DIGEST} after a successful check, where the digest is the {@link FencingDigest}, and
   * {@code SECONDS:failed} otherwise.
   */
  public static final String ATTRIBUTE = "fence-proof";

  private FenceVerificationHistory() {}

  /** The time of a device check or fencing operation, and whether it showed that fencing works. */
  private record Evidence(long atSeconds, boolean proves) {}

  /** Returns the value of {@link #ATTRIBUTE} that records the result of a check. */
  public static String value(boolean passed, long nowSeconds, Element cib) {
    return nowSeconds + ":" + (passed ? FencingDigest.of(cib) : "failed");
  }

  /**
   * Returns when the fencing of each node was last verified, in epoch seconds; 0 if it is
   * unverified. A verification becomes invalid if the devices change, or if a later check or
   * fencing operation fails. Guest nodes are omitted. The map is empty if fencing is disabled or
   * has no device, because the leader verifies watchdogs continuously.
   */
  public static Map<String, Long> of(Reply.State state, Cluster cluster) {
    Map<String, Long> verifiedAt = new TreeMap<>();
    if (cluster.options().fencingEnabled && hasDevice(cluster)) {
      String digest = FencingDigest.of(state.cib());
      FenceDeviceCoverage coverage = new FenceDeviceCoverage(cluster);
      for (Node node : cluster.nodes) {
        if (!node.isGuest()) {
          Evidence last = lastEvidence(state, node.name, digest);
          verifiedAt.put(
              node.name, last.proves() && !coverage.isUnfenceable(node) ? last.atSeconds() : 0);
        }
      }
    }
    // Earlier verifications do not count while an SBD problem prevents fencing the node.
    SbdProblems.byNode(state.cib(), cluster).keySet().forEach(node -> verifiedAt.replace(node, 0L));
    return verifiedAt;
  }

  static boolean hasDevice(Cluster cluster) {
    return cluster.resources.stream()
        .flatMap(top -> top.primitives().stream())
        .anyMatch(each -> each.config.fenceDevice() && !each.seen.removed());
  }

  private static Evidence lastEvidence(Reply.State state, String node, String digest) {
    String checked = NodeState.of(state.cib(), node).attributes().get(ATTRIBUTE);
    Evidence last = new Evidence(0, false);
    if (checked != null && checked.matches("\\d{1,12}:.+")) {
      String[] parts = checked.split(":", 2);
      last = new Evidence(Long.parseLong(parts[0]), parts[1].equals(digest));
    }
    for (Reply.Fencing fencing : state.fencings()) {
      boolean ended = fencing.outcome().equals("done") || fencing.outcome().equals("failed");
      boolean done = fencing.outcome().equals("done") && !fencing.fellBack();
      // Ignore successful unfencing: it does not show that the device can fence the node.
      boolean counts = ended && !(done && fencing.action().equals("on"));
      if (counts && fencing.target().equals(node) && fencing.atMs() / 1000 >= last.atSeconds()) {
        last = new Evidence(fencing.atMs() / 1000, done && digest.equals(fencing.deviceDigest()));
      }
    }
    return last;
  }

  /** Formats the age of a verification for display. */
  static String age(long provenAt, long now) {
    long minutes = Math.max(0, now - provenAt) / 60;
    if (provenAt == 0) {
      return "never";
    }
    return minutes < 120
        ? minutes + " min ago"
        : minutes < 2880 ? minutes / 60 + " h ago" : minutes / 1440 + " days ago";
  }
}
