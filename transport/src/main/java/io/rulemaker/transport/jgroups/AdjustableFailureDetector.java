package io.rulemaker.transport.jgroups;

import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_ALL3;

/** The heartbeat failure detector of JGroups, with a timeout that can change while it runs. */
final class AdjustableFailureDetector extends FD_ALL3 {
  /** Heartbeats per timeout: more of them cost processor time. */
  private static final int BEATS = 4;

  AdjustableFailureDetector(long silenceMs) {
    setId(ClassConfigurator.getProtocolId(FD_ALL3.class));
    setSilence(silenceMs);
  }

  /** Sets after how many ms of silence a member is suspected. */
  synchronized void setSilence(long silenceMs) {
    // The detector counts missed intervals per member, so their number must stay the same.
    interval = silenceMs / BEATS;
    timeout = interval * BEATS;
    if (isHeartbeatSenderRunning()) {
      stopHeartbeatSender();
      stopTimeoutChecker();
      startHeartbeatSender();
      startTimeoutChecker();
    }
  }
}
