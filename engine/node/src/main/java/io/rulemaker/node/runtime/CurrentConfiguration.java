package io.rulemaker.node.runtime;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.alert.Alert;
import io.rulemaker.controller.alert.AlertReader;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.fencing.FencingConfiguration;
import io.rulemaker.fencing.sbd.SbdDevice;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.DiskHealth;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.scheduler.fence.DeviceResources;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest configuration stored on this node, with cached values derived from it. Thread-safe.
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
  private ConsoleSettings console;
  private Optional<String> witness;

  public CurrentConfiguration(String node, Clock clock) {
    this.node = node;
    this.clock = clock;
  }

  /** Replaces the configuration. Null means that no configuration is stored. */
  public synchronized void set(Element newest) {
    if (newest != cib) {
      cib = newest;
      fencing = null;
      sbd = null;
      alerts = null;
      integrations = null;
      console = null;
      witness = null;
    }
  }

  /** Returns the stored CIB, which must not be modified; null if there is none. */
  public synchronized Element cib() {
    return cib;
  }

  public synchronized Optional<String> witness() {
    if (witness == null && cib != null) {
      witness = ClusterProperties.of(cib, clock.nowSeconds()).text("witness");
    }
    return cib == null ? Optional.empty() : witness;
  }

  /** Returns {@code shutdown-escalation} in ms; its default if no configuration is stored. */
  public synchronized long shutdownEscalationMs() {
    return cib == null
        ? ClusterProperties.DEFAULT_SHUTDOWN_ESCALATION_MS
        : ClusterProperties.of(cib, clock.nowSeconds()).shutdownEscalationMs();
  }

  /** Returns {@link WatchdogOptions#deviceTimeoutMs}; empty if no configuration is stored. */
  public synchronized OptionalLong watchdogTimeoutMs() {
    return cib == null
        ? OptionalLong.empty()
        : new WatchdogOptions(ClusterProperties.of(cib, clock.nowSeconds())::value)
            .deviceTimeoutMs();
  }

  /** Returns {@link DiskHealth#writeLimitMs}. */
  public synchronized long writeLimitMs(LossDetection timeout) {
    return cib == null
        ? timeout.ms()
        : DiskHealth.writeLimitMs(timeout, ClusterProperties.of(cib, clock.nowSeconds()));
  }

  public synchronized List<PolicySource> policySources() {
    return ConfiguredPolicies.of(cib);
  }

  /** Returns whether the configuration counts a witness as a voter. */
  public synchronized boolean hasWitnessVote() {
    return Voters.of(cib, Set.of()).includesWitness();
  }

  /** Returns the resources that nodes left running; empty if no configuration is stored. */
  public synchronized Set<Holder> holders() {
    return cib == null ? Set.of() : NodeRecords.of(cib).leftRunning();
  }

  /** Returns the CIB's record of disabled policies. */
  public synchronized PolicyRecord policies() {
    return PolicyRecord.of(cib);
  }

  /** Returns the change that will be reverted unless an operator confirms it. */
  public synchronized Optional<UnconfirmedChange> unconfirmed() {
    return UnconfirmedChange.of(cib);
  }

  public synchronized FencingConfiguration fencing() {
    if (fencing == null) {
      fencing = fencingOf(cib);
    }
    return fencing;
  }

  /** Returns this node's fence devices in any CIB, at the current time. */
  public FencingConfiguration fencingOf(Element other) {
    return FencingConfiguration.of(other, clock.nowSeconds(), node, LOG::warn);
  }

  /**
   * The SBD devices that target this node. {@code required} is true if there is at least one device
   * and fencing is enabled.
   */
  public record Sbd(List<SbdDevice> devices, boolean required) {}

  public synchronized Sbd sbd() {
    if (sbd == null) {
      Cluster cluster = cib != null && SbdDevice.isConfigured(cib) ? observe() : null;
      List<SbdDevice> devices =
          cluster == null ? List.of() : SbdDevice.findForTarget(cluster, node);
      sbd = new Sbd(devices, !devices.isEmpty() && cluster.options().fencingEnabled);
    }
    return sbd;
  }

  /** Returns whether fencing is enabled and uses a device that provides unfencing. */
  public synchronized boolean usesStorageFencing() {
    Cluster cluster = observe();
    return cluster != null
        && cluster.options().fencingEnabled
        && DeviceResources.enabled(cluster).stream().anyMatch(DeviceResources::providesUnfencing);
  }

  public synchronized List<Alert> alerts() {
    if (alerts == null) {
      // Most clusters have no alerts, so avoid copying the CIB on the member thread.
      boolean configured = cib != null && AlertReader.hasAlerts(cib);
      alerts = configured ? snapshot().map(AlertReader::read).orElse(List.of()) : List.of();
    }
    return alerts;
  }

  public synchronized List<Integration> integrations() {
    if (integrations == null) {
      integrations = Integration.of(cib);
    }
    return integrations;
  }

  public synchronized ConsoleSettings console() {
    if (console == null) {
      console = ConsoleSettings.of(cib == null ? null : cib.child("configuration"));
    }
    return console;
  }

  /** Returns the scheduler's view of the CIB; null if it is missing or unreadable. */
  private Cluster observe() {
    return snapshot().map(each -> new Scheduler(PolicySet.builtIn()).observe(each)).orElse(null);
  }

  private Optional<ClusterSnapshot> snapshot() {
    try {
      return Optional.ofNullable(cib)
          .map(each -> new ClusterSnapshot(Cibs.upgraded(each), clock.nowSeconds()));
    } catch (AdminException e) {
      LOG.error(
          "Cannot upgrade the configuration to the latest schema; ignoring its alerts, SBD"
              + " devices and storage fencing: {}",
          e.getMessage());
      return Optional.empty();
    }
  }
}
