package io.rulemaker.fencing.sbd;

import io.rulemaker.cib.Element;
import io.rulemaker.fencing.sbd.SbdReport.Unprotected;
import io.rulemaker.fencing.sbd.SbdReport.Watching;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the online nodes that a configured SBD device cannot fence. */
public final class SbdProblems {
  /**
   * The factor by which the fencing timeout must exceed {@code msgwait}, to give the agent time to
   * start and write to the disks.
   */
  private static final double TIMEOUT_MARGIN = 1.2;

  private SbdProblems() {}

  /** Returns a description of each problem and its fix, by node name. */
  public static Map<String, String> byNode(Element cib, Cluster cluster) {
    Map<String, String> problems = new TreeMap<>();
    if (!SbdDevice.isConfigured(cib)) {
      return problems;
    }
    for (Node node : cluster.nodes) {
      if (node.online() && !node.isGuest()) {
        for (SbdDevice device : SbdDevice.findForTarget(cluster, node.name)) {
          problem(device, SbdReport.of(cib, node.name).orElse(null))
              .ifPresent(problem -> problems.putIfAbsent(node.name, problem));
        }
      }
    }
    return problems;
  }

  private static Optional<String> problem(SbdDevice device, SbdReport report) {
    if (report instanceof Unprotected unprotected) {
      return Optional.of(unprotected.reason());
    }
    if (!(report instanceof Watching watching)) {
      return Optional.of("the state of its sbd daemon is not known yet");
    }
    long neededSeconds = (long) Math.ceil(TIMEOUT_MARGIN * watching.msgwaitSeconds());
    if (device.timeoutMs() >= 1000 * neededSeconds) {
      return Optional.empty();
    }
    return Optional.of(
        "%s (%d s) is too short for msgwait (%d s) of device '%s'; set it to at least %d s"
            .formatted(
                device.timeoutOption(),
                device.timeoutMs() / 1000,
                watching.msgwaitSeconds(),
                device.id(),
                neededSeconds));
  }
}
