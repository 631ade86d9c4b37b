package io.rulemaker.harness.sim;

import io.rulemaker.simulator.RandomChoices;
import java.util.Locale;

/**
 * Restricts the clusters that a simulation generates. The seed determines everything else.
 *
 * @param witness whether every cluster has two members and a witness
 * @param executors whether every cluster has executors
 * @param bus the bus of every cluster; null for either
 */
public record ClusterShape(boolean witness, boolean executors, Bus bus) {
  static final ClusterShape ANY =
      new ClusterShape(/* witness= */ false, /* executors= */ false, null);
  static final ClusterShape WITH_WITNESS =
      new ClusterShape(/* witness= */ true, /* executors= */ false, null);

  /** The transport whose behavior is simulated. */
  public enum Bus {
    JGROUPS,
    KAFKA;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Chooses the bus. A restriction does not change the later random choices. */
  boolean usesKafka(RandomChoices random) {
    boolean chosen = random.percent(20);
    return bus == null ? chosen : bus == Bus.KAFKA;
  }

  /** Returns the options of {@code try faults} for this shape, each preceded by a space. */
  String options() {
    return (witness ? " --witness" : "")
        + (executors ? " --executors" : "")
        + (bus == null ? "" : " --bus " + bus);
  }
}
