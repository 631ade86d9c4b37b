package io.rulemaker.node.runtime;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.PolicyRecord;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.alert.Alert;
import io.rulemaker.controller.alert.AlertReader;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.fencing.FencingConfiguration;
import io.rulemaker.fencing.sbd.SbdDevice;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.fence.DeviceResources;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest configuration stored on this node, from which the node reads its fence devices, alerts
 * and integrations. Thread-safe.
 */
public final class CurrentConfiguration {
  private static final Logger LOG = LoggerFactory.getLogger(CurrentConfiguration.class);

  private final String node;
  private final Clock clock;
  private Element cib;
  private FencingConfiguration fencing;
  private Sbd sbd;
  private List<Alert> alerts;
  private List<Integration> integrations;
  private Optional<String> witness;

  public CurrentConfiguration(String node, Clock clock) {
    this.node = node;
    this.clock = clock;
  }

  /** Replaces the configuration; null if there is none. */
  public synchronized void set(Element newest) {
    if (newest != cib) {
      cib = newest;
      fencing = null;
      sbd = null;
      alerts = null;
      integrations = null;
      witness = null;
    }
  }

  /** Returns the address of the witness; null if there is none. */
  public synchronized String witness() {
    if (witness == null) {
      witness =
          cib == null
              ? Optional.empty()
              : ClusterProperties.of(cib, clock.nowSeconds()).text("witness");
    }
    return witness.orElse(null);
  }

  /** Returns whether a witness has a vote. */
  public synchronized boolean hasWitnessVote() {
    return Voters.of(cib, Set.of()).includesWitness();
  }

  /** Returns the recorded status of the user policies. */
  public synchronized PolicyRecord policies() {
    return cib == null ? PolicyRecord.NONE : PolicyRecord.of(cib);
  }

  /** Returns the change that will be reverted unless an operator confirms it. */
  public synchronized Optional<UnconfirmedChange> unconfirmed() {
    return UnconfirmedChange.of(cib);
  }

  /** Returns the fence devices that this node may use. */
  public synchronized FencingConfiguration fencing() {
    if (fencing == null) {
      fencing = FencingConfiguration.of(cib, clock.nowSeconds(), node, LOG::warn);
    }
    return fencing;
  }

  /**
   * The SBD devices that target this node.
   *
   * @param required whether there is at least one such device and fencing is enabled
   */
  public record Sbd(List<SbdDevice> devices, boolean required) {}

  /** Returns the SBD devices that target this node. */
  public synchronized Sbd sbd() {
    if (sbd == null) {
      ClusterSnapshot snapshot =
          cib != null && SbdDevice.isConfigured(cib) ? snapshot("Cannot read SBD devices") : null;
      if (snapshot == null) {
        sbd = new Sbd(List.of(), false);
      } else {
        Cluster cluster = new Scheduler(PolicySet.builtIn()).observe(snapshot);
        List<SbdDevice> devices = SbdDevice.findForTarget(cluster, node);
        sbd = new Sbd(devices, !devices.isEmpty() && cluster.options().fencingEnabled);
      }
    }
    return sbd;
  }

  /** Returns whether fencing is enabled and uses a device that provides unfencing. */
  public synchronized boolean usesStorageFencing() {
    ClusterSnapshot snapshot = snapshot("Cannot read the fence devices");
    if (snapshot == null) {
      return false;
    }
    Cluster cluster = new Scheduler(PolicySet.builtIn()).observe(snapshot);
    return cluster.options().fencingEnabled
        && DeviceResources.enabled(cluster).stream().anyMatch(DeviceResources::providesUnfencing);
  }

  /** Returns the configured alerts. */
  public synchronized List<Alert> alerts() {
    if (alerts == null && (cib == null || !AlertReader.hasAlerts(cib))) {
      alerts = List.of(); // the common case: avoids copying the CIB on the member's thread
    } else if (alerts == null) {
      ClusterSnapshot snapshot = snapshot("Cannot read the alerts");
      alerts = snapshot == null ? List.of() : AlertReader.read(snapshot);
    }
    return alerts;
  }

  /** Returns the configured integrations. */
  public synchronized List<Integration> integrations() {
    if (integrations == null) {
      integrations = Integration.of(cib);
    }
    return integrations;
  }

  /**
   * Returns a snapshot of the CIB in the latest schema; null if there is no CIB or the upgrade
   * fails.
   */
  private ClusterSnapshot snapshot(String otherwise) {
    if (cib == null) {
      return null;
    }
    Element copy = cib.copy();
    try {
      SchemaUpgrade.upgrade(copy, notice -> {});
    } catch (CibException e) {
      LOG.error("{}: {}", otherwise, e.getMessage());
      return null;
    }
    return new ClusterSnapshot(copy, clock.nowSeconds());
  }
}
