package io.rulemaker.transport.jgroups;

import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.VERIFY_SUSPECT2;

/**
 * Reports a suspected member as soon as its verification has timed out. JGroups polls for that at
 * an interval that is fixed at startup, which delays every failover, and by far more than the loss
 * detection time once that has been lowered.
 */
final class SuspectVerifier extends VERIFY_SUSPECT2 {
  SuspectVerifier() {
    setId(ClassConfigurator.getProtocolId(VERIFY_SUSPECT2.class));
  }

  @Override
  public synchronized void start() {
    running = true; // The superclass would also start polling.
  }

  @Override
  protected synchronized void addSuspects(Collection<Address> members) {
    super.addSuspects(members);
    scheduleCheck();
  }

  private void scheduleCheck() {
    timer.schedule(this::check, timeout + 1, TimeUnit.MILLISECONDS);
  }

  private void check() {
    run();
    synchronized (this) {
      // The deadlines use the wall clock, so one may still be ahead after a clock step.
      if (!suspects.isEmpty()) {
        scheduleCheck();
      }
    }
  }
}
