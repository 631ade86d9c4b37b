package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.scheduler.config.PowerOffDetection;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.RandomChoices;
import java.util.Locale;

/**
 * Restricts the clusters that a simulation generates. The seed determines everything else.
 *
 * @param witness whether every cluster has two members and a witness
 * @param executors whether every cluster has executors
 * @param bus the bus of every cluster; null for either
 * @param fenceSpeed the speed of every fence device; null for either
 * @param watchdogs whether every cluster enables watchdog fencing
 * @param powerQueries whether devices may be asked about silent nodes
 */
public record ClusterShape(
    boolean witness,
    boolean executors,
    Bus bus,
    FenceSpeed fenceSpeed,
    boolean watchdogs,
    boolean powerQueries) {
  static final ClusterShape ANY =
      new ClusterShape(/* witness= */ false, /* executors= */ false, null);
  static final ClusterShape WITH_WITNESS =
      new ClusterShape(/* witness= */ true, /* executors= */ false, null);

  static final ClusterShape WITH_FAST_FENCING =
      new ClusterShape(
          /* witness= */ false,
          /* executors= */ false,
          null,
          FenceSpeed.FAST,
          /* watchdogs= */ false,
          /* powerQueries= */ false);

  static final ClusterShape WITH_WATCHDOGS =
      new ClusterShape(
          /* witness= */ false,
          /* executors= */ false,
          null,
          null,
          /* watchdogs= */ true,
          /* powerQueries= */ true);

  static final ClusterShape WITHOUT_POWER_QUERIES =
      new ClusterShape(
          /* witness= */ false,
          /* executors= */ false,
          null,
          null,
          /* watchdogs= */ false,
          /* powerQueries= */ false);

  /** Creates a shape with fence devices of either speed. */
  public ClusterShape(boolean witness, boolean executors, Bus bus) {
    this(witness, executors, bus, null, /* watchdogs= */ false, /* powerQueries= */ true);
  }

  /** Whether fence devices have a lasting latency. */
  public enum FenceSpeed {
    FAST,
    SLOW;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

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

  /** Chooses the speed of the device. A restriction does not change the later random choices. */
  boolean hasSlowFenceDevice(int percent, RandomChoices random) {
    boolean chosen = random.percent(percent);
    return fenceSpeed == null ? chosen : fenceSpeed == FenceSpeed.SLOW;
  }

  /** Lets the device of half of the seeds report whether a silent node is off. */
  void drawPowerQueries(long seed, Element cib) {
    ConfigurationTree tree = new ConfigurationTree(cib.child("configuration"));
    for (Element device : tree.resources()) {
      if (powerQueries && seed % 4 < 2 && CibQueries.isFenceDevice(device)) {
        NameValueBlocks.set(
            tree, device, "instance_attributes", "queries", PowerOffDetection.PARAMETER, "true");
      }
    }
  }

  /** Returns the options of {@code try faults} for this shape, each preceded by a space. */
  String options() {
    return (witness ? " --witness" : "")
        + (executors ? " --executors" : "")
        + (watchdogs ? " --watchdogs" : "")
        + (powerQueries ? "" : " --no-power-queries")
        + (bus == null ? "" : " --bus " + bus)
        + (fenceSpeed == null ? "" : " --fence-speed " + fenceSpeed);
  }
}
