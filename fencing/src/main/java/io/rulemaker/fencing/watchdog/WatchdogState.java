package io.rulemaker.fencing.watchdog;

import java.io.IOException;
import java.util.Optional;

/**
 * What the next process must know about an armed watchdog without opening it, which would feed it.
 *
 * @param timeoutMs the timeout that the device confirmed; 0 if it confirmed none
 * @param feedUntilMs when feeding must stop, on a monotonic clock that all processes of the machine
 *     share; {@link #NO_DEADLINE} while no other node relies on a reset
 */
public record WatchdogState(long timeoutMs, long feedUntilMs) {
  /** The watchdog only guards against a service that hangs. */
  public static final long NO_DEADLINE = Long.MAX_VALUE;

  /** Keeps the state across restarts of the service, but not across reboots. */
  public interface Store {
    /** Returns the state that the previous process left; empty if it left the watchdog disarmed. */
    Optional<WatchdogState> load();

    /** Replaces the state. */
    void save(WatchdogState state) throws IOException;

    /** Records that the watchdog is not armed. */
    void clear() throws IOException;
  }
}
