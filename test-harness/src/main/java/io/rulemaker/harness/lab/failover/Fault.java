package io.rulemaker.harness.lab.failover;

import io.rulemaker.harness.lab.Guests;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import java.util.Locale;
import java.util.Random;

/** A fault to inject into the member that runs the service. */
public enum Fault {
  /** The member loses power. */
  POWER_LOSS,
  /** The members cannot reach each other; both still reach the clients, storage and witness. */
  PARTITION,
  /** The link goes down three times, each time for 0.5 to 2 times the loss detection time. */
  FLAPPING_LINK,
  /** The cluster service is stopped by SIGSTOP, while its resources keep running. */
  FROZEN_SERVICE;

  private static final int FLAP_COUNT = 3;

  /** Returns whether the fault lasts until the cluster has fenced a node. */
  boolean isPersistent() {
    return this != FLAPPING_LINK;
  }

  void inject(Lab lab, String active, String standby, Random random) throws LabException {
    switch (this) {
      case POWER_LOSS -> lab.powerOff(active);
      case PARTITION -> lab.network().cut(active, standby);
      case FLAPPING_LINK -> flap(lab, active, random);
      case FROZEN_SERVICE -> lab.faults().freezeService(active);
    }
  }

  private static void flap(Lab lab, String host, Random random) throws LabException {
    long detectionMs = Guests.FAILURE_DETECTION_TIMEOUT.toMillis();
    for (int i = 0; i < FLAP_COUNT; i++) {
      lab.network().unplug(host);
      Lab.pause(random.nextLong(detectionMs / 2, 2 * detectionMs));
      lab.network().plug(host);
      Lab.pause(random.nextLong(detectionMs / 4, detectionMs));
    }
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
