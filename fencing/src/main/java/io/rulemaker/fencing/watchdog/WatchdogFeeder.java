package io.rulemaker.fencing.watchdog;

import static io.rulemaker.fencing.watchdog.WatchdogState.NO_DEADLINE;
import static io.rulemaker.scheduler.config.LossDetection.WATCHDOG_CLOSE_MARGIN_MS;
import static io.rulemaker.scheduler.config.LossDetection.WATCHDOG_FEED_INTERVAL_MS;

import io.rulemaker.controller.port.SelfFencing;
import io.rulemaker.controller.port.SelfFencing.Mode;
import io.rulemaker.controller.port.SelfFencing.Standing;
import io.rulemaker.scheduler.config.LossDetection;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides when a node arms, feeds and disarms its watchdog (L-32).
 *
 * <ul>
 *   <li>The device is armed only when the node joins the cluster, and disarmed when the service
 *       exits with no resources running. A failed or slow startup therefore cannot cause a reboot
 *       loop.
 *   <li>If the cluster relies on self-fencing, feeding stops at a deadline. The deadline is
 *       extended while the node is in contact with a quorate leader or runs no resources. An
 *       accepted activation counts as running one, and a node without such contact accepts none.
 *   <li>Closing the device feeds it once more. The other members must allow for that in any case,
 *       because a killed process closes it too. It is therefore closed just before it expires,
 *       which gives an election more time without delaying a failover.
 *   <li>The deadline is persisted across process restarts, and the device is not opened once it has
 *       passed. Opening feeds the device, so a service in a restart loop would otherwise postpone
 *       the reset forever.
 *   <li>An armed device is disarmed, or gets another timeout, only while no other node relies on
 *       its reset.
 * </ul>
 *
 * <p>The caller provides the timer. Thread-safe.
 */
public final class WatchdogFeeder {
  /** The requested timeout of a node that must not arm its watchdog. */
  public static final long DISABLED = -1;

  private final WatchdogDevice device;
  private final WatchdogState.Store store;
  private final LongSupplier clock;
  private final BooleanSupplier idle;
  private final Consumer<String> warnings;

  /** The timeout and feeding deadline of the armed watchdog, or null while it is not armed. */
  private WatchdogState state;

  private long requestedMs;

  /** The request that was last applied to the armed device. */
  private long appliedMs;

  private long lastFeedMs;

  private boolean joined;
  private boolean open;
  private boolean stopped;
  private boolean required;
  private boolean fenced;
  private boolean activating;
  private String lastWarning;

  /**
   * Takes over the watchdog state from the previous process, without accessing the device.
   *
   * @param requestedMs the initial value of {@link #request}
   * @param clock a monotonic clock, in ms, that is shared by all processes on the machine
   * @param idle returns whether this node runs no resource that another node could start
   * @param warnings receives messages for the operator
   */
  public WatchdogFeeder(
      WatchdogDevice device,
      long requestedMs,
      WatchdogState.Store store,
      LongSupplier clock,
      BooleanSupplier idle,
      Consumer<String> warnings) {
    this.device = device;
    this.requestedMs = requestedMs;
    this.store = store;
    this.clock = clock;
    this.idle = idle;
    this.warnings = warnings;
    this.state = store.load().orElse(null);
    this.appliedMs = state == null ? DISABLED : state.timing().timeoutMs();
    this.lastFeedMs = clock.getAsLong();
  }

  /**
   * Sets the timeout with which to arm the device, in ms: 0 to keep the driver's, or {@link
   * #DISABLED}. The next {@link #tick} at which it is safe applies it.
   */
  public synchronized void request(long timeoutMs) {
    requestedMs = timeoutMs;
    lastWarning = null;
  }

  /**
   * Returns the timeout that was requested of the armed device, in ms; empty if it is not armed.
   */
  public synchronized OptionalLong appliedTimeoutMs() {
    return state == null ? OptionalLong.empty() : OptionalLong.of(appliedMs);
  }

  /** Returns why the device could not be armed, or cannot fence this node although it is armed. */
  public synchronized Optional<String> problem() {
    if (state == null) {
      return Optional.ofNullable(lastWarning);
    }
    return state.timing().isKnown() ? Optional.empty() : Optional.of(unreliable());
  }

  /** Records that the node has joined the cluster. The next {@link #tick} arms the device. */
  public synchronized void join() {
    joined = true;
  }

  /**
   * Returns the watchdog timeout that the device confirmed, in ms, or 0 if the device is not armed
   * or confirmed no timeout.
   */
  public synchronized long confirmedTimeoutMs() {
    return state == null ? 0 : state.timing().timeoutMs();
  }

  /** Returns {@link WatchdogTiming#resetMs}, or 0 if the device is not armed. */
  public synchronized long resetMs() {
    return state == null ? 0 : state.timing().resetMs();
  }

  /**
   * Returns the timeout that this node may promise, in ms; see {@link WatchdogTiming#promiseMs}. It
   * is 0 until there is a feeding deadline, so no stall can postpone a deadline on which another
   * node relies.
   */
  public synchronized long promisedTimeoutMs() {
    return state == null ? 0 : state.promisedMs();
  }

  /**
   * Arms, feeds or disarms the device as the self-fencing state requires. Call this every {@link
   * LossDetection#WATCHDOG_FEED_INTERVAL_MS} on the member's thread, so that a hung member causes a
   * reset.
   *
   * @param current evaluates the state. It is called after the clock is read, so that a stall
   *     between the two cannot postpone the deadline.
   * @param queuedMs how long this call has waited for that thread. The grace period counts from
   *     before the wait, because the inputs that arrived since have not been processed.
   */
  public synchronized void tick(Supplier<SelfFencing> current, long queuedMs) {
    if (stopped) {
      return;
    }
    long nowMs = clock.getAsLong();
    SelfFencing selfFencing = current.get();
    required = selfFencing.mode() == Mode.REQUIRED;
    activating = selfFencing.activating();
    boolean safe =
        selfFencing.standing() == Standing.COUNTED_ON
            || (selfFencing.standing() == Standing.ALONE && isIdle());

    try {
      if (!joined && isIdle()) {
        disarm();
        return;
      }
      if (joined && (state == null || selfFencing.mode() == Mode.OFF)) {
        applyRequest();
      }
      if (state != null) {
        feedUntilDeadline(selfFencing, safe, nowMs, queuedMs);
      }
    } catch (IOException e) {
      warn("Cannot use watchdog " + device + ": " + e.getMessage());
    }
  }

  private boolean isIdle() {
    return !activating && idle.getAsBoolean();
  }

  private void applyRequest() throws IOException {
    if (state != null && appliedMs == requestedMs) {
      return;
    }
    if (requestedMs != DISABLED) {
      release(); // The timeout is set when the device is opened.
      arm();
    } else if (state != null) {
      appliedMs = DISABLED; // A device that cannot be stopped is fed again from the next tick on.
      disarm();
    }
  }

  private void arm() throws IOException {
    // Persist the state before arming, so that a restarted process cannot miss an armed device.
    store.save(WatchdogState.withoutDeadline(WatchdogTiming.UNKNOWN));
    WatchdogTiming timing;
    try {
      timing = device.open(requestedMs);
    } catch (IOException e) {
      if (state == null) {
        store.clear(); // The next process must not take over a device that was never armed.
      }
      throw e;
    }
    open = true;
    appliedMs = requestedMs;
    state = WatchdogState.withoutDeadline(timing);
    if (!timing.isKnown()) {
      warn(unreliable());
    } else if (requestedMs != 0 && timing.timeoutMs() != requestedMs) {
      warn(
          ("Watchdog %s has a timeout of %d ms, not the requested %d ms; watchdog fencing waits"
                  + " for the actual timeout")
              .formatted(device, timing.timeoutMs(), requestedMs));
    }
  }

  private String unreliable() {
    return "Watchdog %s does not report its timeout, stops when the service dies, or is set to take no action."
            .formatted(device)
        + " It cannot fence this node; use another driver, such as softdog";
  }

  private void feedUntilDeadline(SelfFencing selfFencing, boolean safe, long nowMs, long queuedMs)
      throws IOException {
    state = withDeadline(selfFencing, safe, nowMs - queuedMs);

    if (nowMs <= state.feedUntilMs()) {
      if (!open) {
        reopen(selfFencing.timeout());
      }
      device.feed();
      lastFeedMs = nowMs;
      if (clock.getAsLong() - WATCHDOG_FEED_INTERVAL_MS > state.feedUntilMs()) {
        release(); // The write was late, so a later close would postpone the reset too far.
      }
      store.save(state);
      lastWarning = null;
    } else if (nowMs >= closeAtMs()) {
      warn(
          (selfFencing.standing() == Standing.FENCED
                  ? "This node is being fenced"
                  : "This node runs resources without a quorate leader")
              + ": the watchdog will reset the machine");
      release();
    }
  }

  /** A stall that spans the deadline suppresses the last feeds, so the countdown ends earlier. */
  private long closeAtMs() {
    long countdownStartMs = Math.min(state.feedUntilMs(), lastFeedMs + WATCHDOG_FEED_INTERVAL_MS);
    return countdownStartMs + state.timing().timeoutMs() - WATCHDOG_CLOSE_MARGIN_MS;
  }

  private WatchdogState withDeadline(SelfFencing selfFencing, boolean safe, long checkedMs) {
    WatchdogTiming timing = state.timing();
    boolean promised = state.feedUntilMs() != NO_DEADLINE;
    boolean mustSelfFence =
        selfFencing.mode() == Mode.REQUIRED || (selfFencing.mode() == Mode.ENDING && promised);
    if (!mustSelfFence || !timing.isKnown()) {
      return WatchdogState.withoutDeadline(timing);
    }
    long promisedMs = promised ? state.promisedMs() : timing.promiseMs(selfFencing.timeout());
    long afterGraceMs = checkedMs + timing.graceMs(selfFencing.timeout(), promisedMs);
    return new WatchdogState(
        timing, promisedMs, safe ? afterGraceMs : unsafeDeadline(selfFencing, afterGraceMs));
  }

  private long unsafeDeadline(SelfFencing selfFencing, long afterGraceMs) {
    long untilMs = Math.min(state.feedUntilMs(), afterGraceMs);
    boolean extend =
        selfFencing.standing() == Standing.ALONE && selfFencing.aloneMs() < afterGraceMs - untilMs;
    return extend ? afterGraceMs - selfFencing.aloneMs() : untilMs;
  }

  /**
   * Records that the cluster considers this node fenced. If self-fencing is required, the watchdog
   * then stays armed on exit, even if no resources are running. The node needs the reset in order
   * to rejoin, because its cluster service is not restarted automatically after fencing.
   */
  public synchronized void fenced() {
    fenced = required;
  }

  /**
   * Stops feeding because the service is exiting. If resources may still be running, the device
   * stays armed, unless the shutdown is graceful and no other node relies on the reset.
   *
   * @param clean whether all managed resources have stopped
   * @param released whether no resource is left running, or a quorum has stored which ones
   */
  public synchronized void stop(boolean clean, boolean released) {
    stopped = true;
    boolean promised = state != null && state.feedUntilMs() != NO_DEADLINE;
    try {
      if (released || (clean && !promised) || (!fenced && isIdle())) {
        disarm();
      } else if (state != null) {
        String reason = fenced ? "This node was fenced" : "Resources may still run here";
        warn(reason + ": watchdog " + device + " stays armed");
        release();
      }
    } catch (IOException e) {
      warn("Cannot close watchdog " + device + ", so it may reset the machine: " + e.getMessage());
    }
  }

  private void disarm() throws IOException {
    if (state != null) {
      if (!open) {
        device.open(state.timing().timeoutMs());
        open = true;
      }
      device.disarm();
      open = false;
      state = null;
      store.clear();
    }
  }

  /**
   * Opens the device with the timeout that was already reported to the cluster, even if another
   * timeout has been requested since. A device that fails to confirm it does not end the promise.
   */
  private void reopen(LossDetection detection) throws IOException {
    WatchdogTiming timing = device.open(state.timing().timeoutMs());
    open = true;
    if (timing.isKnown() && !timing.equals(state.timing())) {
      long promisedMs = state.feedUntilMs() == NO_DEADLINE ? 0 : timing.promiseMs(detection);
      state = new WatchdogState(timing, promisedMs, state.feedUntilMs());
    }
  }

  private void release() throws IOException {
    if (open) {
      open = false;
      device.release();
    }
  }

  private void warn(String text) {
    if (!text.equals(lastWarning)) {
      lastWarning = text;
      warnings.accept(text);
    }
  }
}
