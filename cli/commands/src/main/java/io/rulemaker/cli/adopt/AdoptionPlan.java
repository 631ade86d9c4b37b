package io.rulemaker.cli.adopt;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.fencing.sbd.SbdDevice;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.TimeoutCheck;
import io.rulemaker.scheduler.config.WatchdogOptions;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The settings with which an existing cluster will run under Rulemaker, and the issues that block
 * its adoption.
 */
public final class AdoptionPlan {
  private static final int MIN_WATCHDOG_S = 2;
  private static final int MAX_WATCHDOG_S = 600;

  private final Findings findings = new Findings();
  private final Map<String, String> watchdog = new LinkedHashMap<>();
  private final PreviousClusterSettings former;
  private final LossDetection lossDetection;
  private final boolean runsBooth;

  /**
   * Creates the plan from a cluster's CIB and its Corosync or Heartbeat settings.
   *
   * @param membership {@code corosync.conf} or {@code ha.cf}
   * @param sbd the environment file of sbd; null if there is none
   * @param hasWitness whether the cluster will have a witness
   * @param isMissing tests whether an agent is not installed on this host
   * @param watchdogRisk returns why watchdog fencing is unsafe on this host
   * @throws AdminException if a file is unreadable or invalid
   */
  public AdoptionPlan(
      Element cib,
      Path membership,
      Path sbd,
      boolean hasWitness,
      Predicate<AgentId> isMissing,
      Supplier<Optional<String>> watchdogRisk) {
    Element configuration = cib.getOrCreateChild("configuration");
    Map<String, String> namesById = new HashMap<>();
    for (Element node : configuration.getOrCreateChild("nodes").children("node")) {
      namesById.put(node.id(), node.get("uname"));
    }
    former = PreviousClusterSettings.read(membership, namesById, findings);
    if (former.hasQuorumDevice() && !hasWitness) {
      findings.block(
          "the quorum device (corosync-qdevice) has no vote in Rulemaker: run 'systemctl enable --now"
              + " rulemaker-witness' on its host, and add --witness HOST to this command");
    }
    lossDetection = tolerating(former.toleratedMs());
    if (former.watchdog() != null) {
      watchdog.put("watchdog", former.watchdog());
    }
    AdoptionBlockers.find(configuration, isMissing, findings);
    AdoptionBlockers.findUnfenceable(cib, SbdDevice.split(SbdSettings.read(sbd).disks()), findings);
    TimeoutCheck.errors(cib, LossDetection.MIN_MS).forEach(findings::block);
    adoptSbd(cib, sbd);
    if (new WatchdogOptions(ClusterProperties.of(cib, 0)::value).isEnabled()) {
      watchdogRisk
          .get()
          .ifPresent(risk -> findings.block("watchdog fencing is unsafe on this host: " + risk));
    }
    HostSettings.LOCAL.differences().forEach(findings::note);
    runsBooth =
        AgentUse.of(configuration).stream()
            .anyMatch(use -> use.agent().type().matches("booth(-site|@.*)"));
    BoothTickets.risks(cib).forEach(findings::block);
    if (runsBooth) {
      findings.note(
          "--switch creates /usr/local/sbin/crm_ticket, through which booth reaches Rulemaker");
    }
  }

  private LossDetection tolerating(long toleratedMs) {
    LossDetection timeout = LossDetection.tolerating(toleratedMs);
    if (timeout.toleratedMs() < toleratedMs) {
      findings.block(
          "the tolerated silence of %dms is out of range: lower the timeouts to at most %dms in total"
              .formatted(toleratedMs, timeout.toleratedMs()));
    }
    return timeout;
  }

  private void adoptSbd(Element cib, Path file) {
    ClusterProperties properties = ClusterProperties.of(cib, 0);
    WatchdogOptions options = new WatchdogOptions(properties::value);
    boolean usesDisks = SbdDevice.isConfigured(cib);
    boolean isRunning = properties.flag("have-watchdog", false);
    if (!usesDisks && !isRunning && !options.isEnabled()) {
      return;
    }
    SbdSettings sbd = SbdSettings.read(file);
    if (!sbd.disks().isEmpty()) {
      findings.note("rulemaker-sbd.service will run sbd with the settings in " + file);
      if (options.isEnabled()) {
        findings.block(
            WatchdogOptions.PROPERTY
                + " cannot be used while sbd owns the watchdog: set it to 0, so that the SBD fence"
                + " device is used alone");
      }
    } else if (usesDisks) {
      findings.block("an SBD fence device needs the sbd daemon: set SBD_DEVICE in its settings");
    } else {
      adoptWatchdog(sbd, options);
      if (isRunning && !options.isEnabled() && former.quorum().containsKey("two_node")) {
        findings.block(
            "with two_node, diskless sbd resets a host when its peer is switched: run 'systemctl"
                + " disable sbd', and restart Corosync on one host at a time");
      }
    }
  }

  /** Carries over the watchdog settings; the node service replaces diskless sbd. */
  private void adoptWatchdog(SbdSettings sbd, WatchdogOptions options) {
    String text = sbd.watchdogSeconds();
    int seconds = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
    if (seconds < MIN_WATCHDOG_S
        || seconds > MAX_WATCHDOG_S
        || sbd.watchdog().equals("/dev/null")) {
      findings.block(
          "watchdog '%s' with timeout '%s' cannot be used: expected a device, and %d to %d s"
              .formatted(sbd.watchdog(), text, MIN_WATCHDOG_S, MAX_WATCHDOG_S));
      return;
    }
    watchdog.put("watchdog", sbd.watchdog());
    watchdog.put("watchdog-timeout", seconds + "s");
    long waitMs = lossDetection.watchdogWaitMs(seconds * 1_000L, /* witnessPair= */ false);
    if (options.isEnabled() && waitMs > options.minWaitMs()) {
      findings.note(
          "watchdog fencing will wait %d s, which is derived from %s and the watchdog timeout, or longer with a hardware watchdog"
              .formatted(Durations.toSeconds(waitMs), LossDetection.PROPERTY));
    }
    if (options.isEnabled() && former.quorum().containsKey("two_node")) {
      findings.block(
          "watchdogs cannot fence with two_node, because both nodes keep quorum: use a fence device"
              + " and set "
              + WatchdogOptions.PROPERTY
              + " to 0, or add a witness (docs/tutorials/two-servers.md)");
    }
  }

  /** Returns the name, members and quorum options of the cluster. */
  public PreviousClusterSettings former() {
    return former;
  }

  /** Returns the value for the cluster property {@link LossDetection#PROPERTY}. */
  public LossDetection lossDetection() {
    return lossDetection;
  }

  /** Returns the options of {@code node.yaml} for the watchdog and for booth; may be empty. */
  public Map<String, String> nodeOptions() {
    Map<String, String> options = new LinkedHashMap<>(watchdog);
    if (runsBooth) {
      options.put("socket-group", "haclient"); // boothd calls crm_ticket as the user hacluster.
    }
    return options;
  }

  /** Creates the adoption report, given the actions that Rulemaker would take after adoption. */
  public AdoptionReport report(List<String> actions) {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put(LossDetection.PROPERTY, lossDetection.toString());
    settings.putAll(former.quorum());
    settings.putAll(nodeOptions());
    HostSettings.LOCAL
        .variables()
        .keySet()
        .forEach(
            name -> settings.put(name, "copied from Pacemaker's environment file by --switch"));
    return new AdoptionReport(
        former.name(),
        former.members(),
        settings,
        findings.differences,
        findings.blockers,
        actions);
  }
}
