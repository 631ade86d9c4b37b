package io.rulemaker.fencing.watchdog;

import java.io.IOException;

/** A device that resets the machine unless it is fed in time, even after the process exits. */
public interface WatchdogDevice {
  /**
   * Opens the device, which arms and feeds it.
   *
   * @param requestedMs the timeout to set; 0 to keep the current one
   * @return the timeout that the device confirms, in ms, which may differ from the requested one; 0
   *     if the device cannot be relied on to reset the machine within a known time
   */
  long open(long requestedMs) throws IOException;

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
