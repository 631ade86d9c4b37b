package io.rulemaker.simulator;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.fencing.watchdog.WatchdogDevice;
import io.rulemaker.fencing.watchdog.WatchdogFeeder;
import io.rulemaker.fencing.watchdog.WatchdogState;
import io.rulemaker.fencing.watchdog.WatchdogTiming;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.WatchdogOptions;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Simulates a machine's Linux watchdog device and the state file in {@code /run}. Like softdog in a
 * virtual machine, the device cannot reset a frozen host.
 */
public final class SimulatedWatchdog implements WatchdogDevice, WatchdogState.Store {
  /** The device's default timeout after a boot, in ms. */
  private static final long DRIVER_DEFAULT_TIMEOUT_MS = 60_000;

  private final SimulatedMachine machine;

  /** The node's {@code watchdog-timeout}, in ms. */
  private final long configuredMs;

  private LongUnaryOperator driver;
  private long timeoutMs = DRIVER_DEFAULT_TIMEOUT_MS;
  private boolean open;
  private TaskTimer.Timer countdown;
  private WatchdogState state;

  SimulatedWatchdog(SimulatedMachine machine, RandomChoices random) {
    this.machine = machine;
    long fixedMs = random.between(3, 20) * 1_000L;
    this.driver = random.percent(70) ? requestedMs -> requestedMs : requestedMs -> fixedMs;
    this.configuredMs = random.percent(50) ? 5_000 : 2_000;
  }

  /** Makes the device ignore the requested timeout and use the given timeout, in ms. */
  public void forceTimeout(long ms) {
    driver = requestedMs -> ms;
  }

  /** Returns the device's effective timeout once the service has armed it, in ms. */
  public long armedTimeoutMs() {
    return driver.applyAsLong(configuredMs);
  }

  /** Returns the timeout that the service requests with a configuration, in ms. */
  long requestedMs(Element cib, long nowSeconds) {
    ClusterProperties properties = ClusterProperties.of(cib, nowSeconds);
    long clusterMs = new WatchdogOptions(properties::value).deviceTimeoutMs().orElse(configuredMs);
    return clusterMs == 0 ? WatchdogFeeder.DISABLED : clusterMs;
  }

  /** Creates the production watchdog feeder for a new service process. */
  WatchdogFeeder newFeeder(BooleanSupplier idle) {
    LongSupplier clock = machine.cluster().time()::runningMs;
    return new WatchdogFeeder(
        this, configuredMs, this, clock, idle, warning -> machine.log(() -> warning));
  }

  @Override
  public WatchdogTiming open(long requestedMs) {
    open = true;
    timeoutMs = requestedMs == 0 ? timeoutMs : driver.applyAsLong(requestedMs);
    feed();
    return WatchdogTiming.exact(timeoutMs);
  }

  @Override
  public void feed() {
    stopCountdown();
    countdown = machine.power().after(timeoutMs, () -> machine.cluster().reset(machine));
  }

  /**
   * Closes the device without disarming it. Also called when the process dies, because the kernel
   * then closes the device.
   */
  @Override
  public void release() {
    if (open) {
      feed();
      open = false;
    }
  }

  @Override
  public void disarm() {
    stopCountdown();
    open = false;
  }

  void losePower() {
    disarm();
    clear();
    timeoutMs = DRIVER_DEFAULT_TIMEOUT_MS;
  }

  private void stopCountdown() {
    if (countdown != null) {
      countdown.cancel();
    }
  }

  @Override
  public Optional<WatchdogState> load() {
    return Optional.ofNullable(state);
  }

  @Override
  public void save(WatchdogState newState) {
    state = newState;
  }

  @Override
  public void clear() {
    state = null;
  }

  @Override
  public String toString() {
    return "/dev/watchdog";
  }
}
