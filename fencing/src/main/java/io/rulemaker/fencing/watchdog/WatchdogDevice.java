package io.rulemaker.fencing.watchdog;

import java.io.IOException;

/** A device that resets the machine unless it is fed in time, even after the process exits. */
public interface WatchdogDevice {
  /**
   * Opens the device, which arms and feeds it. No other program can use it until {@link #disarm}.
   *
   * @param requestedMs how long the device should tolerate not being fed; 0 to keep its timeout
   * @return the timing that the device confirms, which may differ from the request
   */
  WatchdogTiming open(long requestedMs) throws IOException;

  /** Restarts the countdown of the open device. */
  void feed() throws IOException;

  /** Closes the device and leaves it armed. Closing also feeds the watchdog once. */
  void release() throws IOException;

  /**
   * Stops the countdown and closes the device.
   *
   * @throws IOException if the device cannot be stopped; it then stays open
   */
  void disarm() throws IOException;
}
