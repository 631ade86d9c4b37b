package io.rulemaker.fencing.watchdog;

/** The kernel drivers whose behavior is known beyond what they report. */
enum WatchdogDriver {
  SOFTDOG(1),

  /** {@code ipmi_watchdog}, which reports no options, but keeps counting after a close. */
  IPMI(1),

  /** Some devices, such as Intel's TCO timer, reset only when they expire for the second time. */
  OTHER(2);

  private final int timeoutsUntilReset;

  WatchdogDriver(int timeoutsUntilReset) {
    this.timeoutsUntilReset = timeoutsUntilReset;
  }

  /** Returns the driver with the given {@code watchdog_info.identity}. */
  static WatchdogDriver of(String identity) {
    return switch (identity) {
      case "Software Watchdog" -> SOFTDOG;
      case "IPMI" -> IPMI;
      default -> OTHER;
    };
  }

  /** Returns the timing of a device of this driver. A pretimeout may panic the host. */
  WatchdogTiming timing(int timeoutSeconds, int pretimeoutSeconds) {
    return timeoutSeconds <= pretimeoutSeconds
        ? WatchdogTiming.UNKNOWN
        : new WatchdogTiming(
            1000L * (timeoutSeconds - pretimeoutSeconds),
            1000L * timeoutSeconds * timeoutsUntilReset);
  }
}
