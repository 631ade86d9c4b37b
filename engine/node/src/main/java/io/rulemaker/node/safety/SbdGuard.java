package io.rulemaker.node.safety;

import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.fencing.sbd.SbdDaemon;
import io.rulemaker.fencing.sbd.SbdDevice;
import io.rulemaker.fencing.sbd.SbdReport;
import io.rulemaker.fencing.sbd.SbdVerifier;
import io.rulemaker.node.runtime.AttributePublisher;
import io.rulemaker.node.runtime.CurrentConfiguration;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.node.runtime.Poller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that this node runs resources only while SBD can fence it. Publishes the state of the sbd
 * daemon and rejects starts until the daemon is verified. If a verified daemon exits, resets the
 * machine, because the other nodes may still assume that SBD can fence this node.
 */
public final class SbdGuard implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SbdGuard.class);
  private static final long VERIFY_INTERVAL_MS = 1_000;
  private static final long SUPERVISE_INTERVAL_MS = 250;

  private final CurrentConfiguration current;
  private final AttributePublisher publisher;
  private final Path marker;
  private final ProcessRunner processes = new ProcessRunner(VERIFY_INTERVAL_MS, 1);
  private final SbdVerifier verifier = new SbdVerifier(processes);

  /**
   * A dedicated thread for verification, so that a hung disk does not delay the member's timers.
   */
  private final NodeTimers thread = new NodeTimers(1, "sbd");

  private List<SbdDevice> checkedDevices;
  private SbdReport report;

  private final Poller checker =
      new Poller(thread, VERIFY_INTERVAL_MS, this::verify, this::isInUse);

  /** Null before the start. */
  private volatile Poller supervisor;

  /** The verified daemon that the other nodes rely on, or null if there is none. */
  private volatile SbdDaemon trusted;

  private volatile boolean resetting;

  /**
   * Creates the guard.
   *
   * @param marker a file that exists while the cluster relies on the daemon; if the daemon exits
   *     during that time, rulemaker-sbd.service resets the machine, even if this service is not
   *     running
   */
  public SbdGuard(CurrentConfiguration current, AttributePublisher publisher, Path marker) {
    this.current = current;
    this.publisher = publisher;
    this.marker = marker;
  }

  /**
   * Fails if sbd uses the same watchdog device as this service, because a watchdog can have only
   * one owner. Does nothing if {@code watchdog} is null.
   */
  public static void requireSeparateWatchdog(Path watchdog) throws CommandFailure {
    if (watchdog != null
        && SbdDaemon.find().filter(sbd -> sbd.usesWatchdog(watchdog)).isPresent()) {
      throw new CommandFailure(
          ExitCodes.BAD_CONFIGURATION,
          ("Watchdog %s is in use by the sbd daemon. Remove 'watchdog' from node.yaml,"
                  + " or specify another device.")
              .formatted(watchdog));
    }
  }

  public void start(NodeTimers timers) {
    supervisor = new Poller(timers, SUPERVISE_INTERVAL_MS, this::supervise, () -> trusted != null);
    checker.wake();
    publisher.start(timers);
  }

  public void onConfigurationChanged() {
    if (supervisor != null) {
      checker.wake();
    }
  }

  private boolean isInUse() {
    return trusted != null || !current.sbd().devices().isEmpty();
  }

  /** Returns a runner that fails starts and promotions while SBD could not fence this node. */
  public AgentRunner guardedRunner(AgentRunner agents) {
    return (request, whenDone) -> {
      if (!request.type().activatesLocally() || !current.sbd().required()) {
        agents.perform(request, whenDone);
        return;
      }
      thread.after(
          0,
          () -> {
            if (verify() instanceof SbdReport.Unprotected unprotected) {
              String reason = "SBD cannot fence this node: " + unprotected.reason();
              whenDone.accept(
                  OperationResult.failed(ExitCode.NOT_INSTALLED, ExecutionStatus.DONE, reason));
            } else {
              agents.perform(request, whenDone);
            }
          });
    };
  }

  /** Publishes and returns the state of the daemon; null if no SBD device targets this node. */
  private SbdReport verify() {
    List<SbdDevice> devices = current.sbd().devices();
    supervise();
    if (resetting) {
      report = SbdVerifier.NOT_RUNNING;
    } else if (devices.isEmpty()) {
      report = null;
      if (!devices.equals(checkedDevices)) {
        release();
      }
    } else if (!(report instanceof SbdReport.Watching) || !devices.equals(checkedDevices)) {
      // One successful check suffices: the daemon resets the machine if it later loses the disks.
      report = SbdDaemon.find().map(sbd -> verify(sbd, devices)).orElse(SbdVerifier.NOT_RUNNING);
    }
    checkedDevices = devices;
    if (publisher.set(report == null ? null : report.encode())) {
      if (report instanceof SbdReport.Unprotected unprotected) {
        LOG.error("SBD cannot fence this node: {}", unprotected.reason());
      } else if (report != null) {
        LOG.info("Verified that the sbd daemon can fence this node: {}", report.encode());
      }
    }
    return report;
  }

  private SbdReport verify(SbdDaemon daemon, List<SbdDevice> devices) {
    SbdReport result = null;
    for (SbdDevice device : devices) {
      result = verifier.verify(device, daemon);
      if (result instanceof SbdReport.Unprotected) {
        return result;
      }
    }
    try {
      Files.write(marker, new byte[0]);
    } catch (IOException e) {
      return new SbdReport.Unprotected("cannot create " + marker + ": " + e);
    }
    trusted = daemon;
    supervisor.wake();
    return result;
  }

  private synchronized void supervise() {
    SbdDaemon daemon = trusted;
    if (daemon == null || resetting || daemon.isRunning()) {
      return;
    }
    resetting = true;
    LOG.error("The sbd daemon exited; watchdog {} will reset this machine", daemon.watchdog());
    try {
      // A daemon that exits gracefully disarms the watchdog. Any byte except 'V' arms it again.
      Files.write(daemon.watchdog(), new byte[] {0}, StandardOpenOption.WRITE);
    } catch (IOException e) {
      LOG.error(
          "Cannot arm watchdog {}; reset this machine manually, because other nodes may"
              + " assume that SBD has fenced it: {}",
          daemon.watchdog(),
          e.toString());
    }
  }

  /**
   * Allows the sbd daemon to exit without resetting the machine. Called when the cluster no longer
   * relies on SBD to fence this node.
   */
  public void release() {
    trusted = null;
    try {
      Files.deleteIfExists(marker);
    } catch (IOException e) {
      LOG.error("Cannot delete {}; stopping sbd will reset this machine: {}", marker, e.toString());
    }
  }

  @Override
  public void close() {
    thread.close();
    processes.close();
  }
}
