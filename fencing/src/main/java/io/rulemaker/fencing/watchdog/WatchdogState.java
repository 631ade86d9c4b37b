package io.rulemaker.fencing.watchdog;

import java.io.IOException;
import java.util.Optional;

/**
 * The state of an armed watchdog, persisted so that the next process can read it without opening
 * the device, which would feed it.
 *
 * @param timing the timing that the device confirmed
 * @param promisedMs the timeout that the node promises; 0 while there is no deadline. It is fixed
 *     while the deadline lasts, because the node cannot know when a leader would use a longer one.
 * @param feedUntilMs the time at which feeding must stop, on a monotonic clock shared by all
 *     processes on the machine; {@link #NO_DEADLINE} while no other node relies on a reset
 */
public record WatchdogState(WatchdogTiming timing, long promisedMs, long feedUntilMs) {
  /** No feeding deadline: the watchdog only guards against a hung service. */
  public static final long NO_DEADLINE = Long.MAX_VALUE;

  /** Returns the state of a device on whose reset no other node relies. */
  static WatchdogState withoutDeadline(WatchdogTiming timing) {
    return new WatchdogState(timing, 0, NO_DEADLINE);
  }

  /** Persists the state across service restarts, but not across reboots. */
  public interface Store {
    /** Returns the state saved by the previous process, or empty if the watchdog was disarmed. */
    Optional<WatchdogState> load();

    void save(WatchdogState state) throws IOException;

    /** Records that the watchdog is not armed. */
    void clear() throws IOException;
  }
}
