package io.rulemaker.fencing.watchdog;

import java.io.IOException;
import java.util.Optional;

/**
 * The state of an armed watchdog, persisted so that the next process can read it without opening
 * the device, which would feed it.
 *
 * @param timeoutMs the timeout that the device confirmed; 0 if the timeout is unknown
 * @param feedUntilMs the time at which feeding must stop, on a monotonic clock shared by all
 *     processes on the machine; {@link #NO_DEADLINE} while no other node relies on a reset
 */
public record WatchdogState(long timeoutMs, long feedUntilMs) {
  /** No feeding deadline: the watchdog only guards against a hung service. */
  public static final long NO_DEADLINE = Long.MAX_VALUE;

  /** Persists the state across service restarts, but not across reboots. */
  public interface Store {
    /** Returns the state saved by the previous process, or empty if the watchdog was disarmed. */
    Optional<WatchdogState> load();

    void save(WatchdogState state) throws IOException;

    /** Records that the watchdog is not armed. */
    void clear() throws IOException;
  }
}
