package io.rulemaker.membership;

import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.scheduler.config.LossDetection;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/**
 * The settings of a member, which do not change while it runs.
 *
 * @param node the node name
 * @param cluster the cluster name
 * @param quorum how votes are counted, and the initial members until a configuration defines them
 * @param addresses the addresses of these members, by name; empty if the bus needs none
 * @param lossDetectionMs the loss detection time in ms unless the CIB sets one; see {@link
 *     LossDetection}. It applies only while the cluster configuration sets no loss detection time.
 * @param minLossDetectionMs the shortest loss detection time that the bus supports, in ms
 * @param zone the time zone that this node records as leader if the configuration has none
 * @param instance distinguishes this run of the service from earlier ones; a UUID in a live cluster
 */
public record MemberSettings(
    String node,
    String cluster,
    QuorumCounter.Settings quorum,
    Map<String, List<String>> addresses,
    long lossDetectionMs,
    long minLossDetectionMs,
    ZoneId zone,
    String instance) {

  /** Creates settings for simulated members, which have no addresses and use UTC. */
  public MemberSettings(
      String node,
      String cluster,
      QuorumCounter.Settings quorum,
      long lossDetectionMs,
      String instance) {

    this(
        node,
        cluster,
        quorum,
        Map.of(),
        lossDetectionMs,
        LossDetection.MIN_MS,
        ZoneId.of("UTC"),
        instance);
  }

  /** Returns the initial members, as listed in the node's own file. */
  public Members members() {
    return Members.first(quorum.members(), addresses, quorum.twoNode());
  }
}
