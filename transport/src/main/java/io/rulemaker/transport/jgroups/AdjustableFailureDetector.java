package io.rulemaker.transport.jgroups;

import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_ALL3;

/** The heartbeat failure detector of JGroups, with a timeout that can change while it runs. */
final class AdjustableFailureDetector extends FD_ALL3 {
  /** The number of heartbeats per timeout period; a higher number costs more CPU time. */
  private static final int HEARTBEATS_PER_TIMEOUT = 4;

  AdjustableFailureDetector(long silenceMs) {
    setId(ClassConfigurator.getProtocolId(FD_ALL3.class));
    setSilence(silenceMs);
  }

  /** Sets how long a member may be silent before it is suspected, in ms. */
  synchronized void setSilence(long silenceMs) {
    // JGroups counts missed intervals, so the number of intervals per timeout must stay constant
    // when the timeout changes.
    interval = silenceMs / HEARTBEATS_PER_TIMEOUT;
    timeout = interval * HEARTBEATS_PER_TIMEOUT;
    if (isHeartbeatSenderRunning()) {
      stopHeartbeatSender();
      stopTimeoutChecker();
      startHeartbeatSender();
      startTimeoutChecker();
    }
  }
}
