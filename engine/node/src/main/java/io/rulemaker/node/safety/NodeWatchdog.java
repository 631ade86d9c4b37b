package io.rulemaker.node.safety;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.fencing.watchdog.LinuxWatchdog;
import io.rulemaker.fencing.watchdog.WatchdogFeeder;
import io.rulemaker.fencing.watchdog.WatchdogStateFile;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.host.HostCommand;
import io.rulemaker.node.runtime.AttributePublisher;
import io.rulemaker.node.runtime.CurrentConfiguration;
import io.rulemaker.node.runtime.MemberLoop;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.WatchdogOptions;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link WatchdogFeeder} on the member thread after all queued inputs, so that the
 * watchdog is no longer fed if that thread hangs. The cluster property {@value
 * WatchdogOptions#DEVICE_PROPERTY} decides whether the device is armed; without it, node.yaml does.
 */
public final class NodeWatchdog {
  private static final Logger LOG = LoggerFactory.getLogger(NodeWatchdog.class);
  private static final long RETRY_INTERVAL_MS = 10_000;
  private static final long ASSESS_INTERVAL_MS = 60_000;

  private final NodeConfig config;
  private final CurrentConfiguration current;
  private final MemberLoop loop;
  private final AttributePublisher risks;

  /** Prepares the device, which is too slow for the member thread. */
  private final NodeTimers background;

  private final AtomicBoolean joined = new AtomicBoolean();
  private final LinuxWatchdog device;
  private final WatchdogFeeder feeder;
  private long requestedMs = WatchdogFeeder.DISABLED;

  /** The request for which the risks were last published. */
  private long assessedMs = WatchdogFeeder.DISABLED;

  /** Why the configured watchdog could not be prepared; null if there is no such problem. */
  private String failure;

  /** Whether the device is or was enabled, by this process or by the previous one. */
  private volatile boolean used;

  /** Null before the start, and once the watchdog is being fed. */
  private NodeTimers feedTimers;

  private volatile boolean released;
  private long reportedMs;
  private long promisedMs;

  /**
   * Prepares the device, if the stored configuration or node.yaml enables it, without arming it.
   *
   * @param idle returns whether this node runs no resource that could fail over to another node
   * @throws CommandFailure if node.yaml names a device that is missing, or the state is corrupt
   */
  public NodeWatchdog(
      NodeConfig config,
      CurrentConfiguration current,
      MemberLoop loop,
      NodeTimers background,
      BooleanSupplier idle)
      throws CommandFailure {
    this.config = config;
    this.current = current;
    this.loop = loop;
    this.risks = new AttributePublisher(config.node(), WatchdogOptions.RISK_ATTRIBUTE, loop);
    this.background = background;
    this.device =
        new LinuxWatchdog(
            Objects.requireNonNullElse(config.watchdog(), LinuxWatchdog.DEFAULT_PATH));
    try {
      if (config.watchdog() != null) {
        device.check();
      }
      this.feeder =
          new WatchdogFeeder(
              device,
              requestedMs,
              new WatchdogStateFile(config.runtimePath("watchdog")),
              // On Linux this is CLOCK_MONOTONIC, which all processes share.
              () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
              idle,
              LOG::warn);
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.TEMPORARY, e.getMessage(), e);
    }
    used = feeder.appliedTimeoutMs().isPresent();
    reconcile();
  }

  /**
   * Starts feeding the watchdog periodically. Before {@link #join} is called, the watchdog is fed
   * only if it is already armed.
   */
  public void start(NodeTimers timers) {
    loop.later(this::tick);
    synchronized (this) {
      feedTimers = timers;
      beginFeedingIfUsed();
    }
    background.every(RETRY_INTERVAL_MS, this::update);
    if (!config.role().isExecutor()) {
      risks.start(background);
      background.after(0, this::publishRisks);
      background.every(ASSESS_INTERVAL_MS, this::publishRisks);
    }
  }

  /**
   * The device is armed despite any risk, because the cluster may have no other means of fencing.
   */
  private synchronized void publishRisks() {
    assessedMs = requestedMs;
    List<String> found =
        requestedMs == WatchdogFeeder.DISABLED ? List.of() : WatchdogRisks.of(device);
    String text = String.join(". Also, ", found);
    if (risks.set(found.isEmpty() ? null : text) && !found.isEmpty()) {
      LOG.warn("Watchdog fencing is unsafe on this node: {}", text);
    }
  }

  /** A node that uses no watchdog has no timer for it. */
  private synchronized void beginFeedingIfUsed() {
    if (used && feedTimers != null) {
      feedTimers.every(LossDetection.WATCHDOG_FEED_INTERVAL_MS, () -> loop.later(this::tick));
      feedTimers = null;
    }
  }

  /** Arms an enabled watchdog before the member processes any later input. Idempotent. */
  public void join() {
    if (joined.compareAndSet(false, true)) {
      feeder.join();
      loop.later(this::tick);
    }
  }

  /** Applies a change of the cluster property in the background. */
  public void onConfigurationChanged() {
    background.after(0, this::update);
  }

  private synchronized void update() {
    reconcile();
    if (assessedMs != requestedMs && !config.role().isExecutor()) {
      publishRisks();
    }
  }

  private synchronized void reconcile() {
    long wantedMs = wantedTimeoutMs();
    try {
      if (wantedMs != requestedMs) {
        if (wantedMs != WatchdogFeeder.DISABLED) {
          prepare();
        }
        if (feeder.appliedTimeoutMs().orElse(wantedMs) != wantedMs) {
          LOG.info(
              "The new watchdog setting applies once the cluster does not rely on the watchdog");
        }
        requestedMs = wantedMs;
        feeder.request(wantedMs);
        used = true;
        beginFeedingIfUsed();
      }
      failure = null;
    } catch (IOException e) {
      if (!e.getMessage().equals(failure)) {
        LOG.error("Cannot arm the watchdog, so it cannot fence this node: {}", e.getMessage());
      }
      failure = e.getMessage();
    }
  }

  private long wantedTimeoutMs() {
    OptionalLong clusterMs = current.watchdogTimeoutMs();
    if (clusterMs.isPresent()) {
      return clusterMs.getAsLong() == 0 ? WatchdogFeeder.DISABLED : clusterMs.getAsLong();
    }
    return config.watchdog() == null ? WatchdogFeeder.DISABLED : config.watchdogTimeoutMs();
  }

  private void prepare() throws IOException {
    if (needsSoftdog()) {
      // Some kernels default to a watchdog that cannot be disarmed.
      modprobe("modprobe", "softdog", "nowayout=0");
    }
    device.check();
  }

  /** Returns whether the host has no watchdog, and node.yaml does not name one either. */
  private boolean needsSoftdog() {
    return config.watchdog() == null && !device.exists();
  }

  private static void modprobe(String... command) throws IOException {
    try {
      HostCommand.run(command);
    } catch (IOException e) {
      throw new IOException(
          "%s does not exist, and softdog cannot be loaded (%s); install that kernel module, or"
                  .formatted(LinuxWatchdog.DEFAULT_PATH, e.getMessage())
              + " load the driver of a hardware watchdog",
          e);
    }
  }

  /** Returns the state of the watchdog, without changing the host. May block for seconds. */
  public synchronized Reply.WatchdogStatus status() {
    List<String> found = WatchdogRisks.of(device);
    // Whether systemd or this service gets the device after a reboot would be a race.
    Optional<String> conflict = WatchdogRisks.systemdConflict(device);
    synchronized (feeder) { // Read all values from the same tick.
      OptionalLong appliedMs = feeder.appliedTimeoutMs();
      if (appliedMs.isPresent()) {
        return new Reply.WatchdogStatus(
            true,
            appliedMs.getAsLong(),
            feeder.confirmedTimeoutMs(),
            feeder.resetMs(),
            conflict.or(feeder::problem).orElse(""),
            found);
      }
    }
    Optional<String> problem =
        conflict.or(() -> Optional.ofNullable(failure)).or(this::obstacle).or(feeder::problem);
    return Reply.WatchdogStatus.disarmed(problem.orElse(""), found);
  }

  /** Returns why the device could not be armed, as far as that is known without opening it. */
  private Optional<String> obstacle() {
    try {
      if (needsSoftdog()) {
        modprobe("modprobe", "--dry-run", "softdog");
        return Optional.empty();
      }
      device.check();
    } catch (IOException e) {
      return Optional.of(e.getMessage());
    }
    return device
        .otherUser()
        .map(
            user ->
                "%s is in use by process %d (%s); stop that use, or name another device as"
                        .formatted(device, user.pid(), user.info().command().orElse("unknown"))
                    + " 'watchdog' in node.yaml");
  }

  private void tick(long queuedMs) {
    feeder.tick(loop::selfFencing, queuedMs);
    long confirmedTimeoutMs = feeder.confirmedTimeoutMs();
    if (confirmedTimeoutMs != reportedMs) {
      reportedMs = confirmedTimeoutMs;
      if (confirmedTimeoutMs > 0) {
        LOG.info(
            "The watchdog is armed with a timeout of {} ms, and resets the host within {} ms",
            confirmedTimeoutMs,
            feeder.resetMs());
      } else if (feeder.appliedTimeoutMs().isEmpty()) {
        LOG.info("The watchdog is disarmed");
      }
    }
    if (feeder.promisedTimeoutMs() != promisedMs) {
      promisedMs = feeder.promisedTimeoutMs();
      loop.step(new MemberInput.WatchdogArmed(promisedMs));
    }
  }

  /** Records that this node was fenced; see {@link WatchdogFeeder#fenced}. */
  public void fenced() {
    feeder.fenced();
  }

  /** Allows {@link #stop} to disarm the watchdog although resources may still be running. */
  public void release() {
    released = true;
  }

  /** Stops feeding the watchdog because the service is exiting; see {@link WatchdogFeeder#stop}. */
  public void stop(boolean clean) {
    feeder.stop(clean, released);
  }
}
