package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import java.util.Random;

/**
 * Continuously writes an increasing number, the marker, to a cluster property through random hosts.
 * If the final marker is lower than the last acknowledged value, a change was lost.
 */
final class ConfigurationMarkerWriter implements AutoCloseable {
  private final Lab lab;
  private final ClusterStack stack;
  private final Random random;
  private final Thread thread;
  private volatile boolean closed;
  private volatile long acknowledged;
  private volatile int accepted;

  ConfigurationMarkerWriter(Lab lab, ClusterStack stack, long first, Random random) {
    this.lab = lab;
    this.stack = stack;
    this.random = random;
    thread = new Thread(() -> write(first), "mark-writer");
    thread.start();
  }

  private void write(long first) {
    for (long value = first; !closed; value++) {
      LabHost host = lab.plan().hosts().get(random.nextInt(lab.plan().hosts().size()));
      try {
        if (stack.writeMarker(lab, host.name(), String.valueOf(value))) {
          acknowledged = value;
          accepted++;
        }
      } catch (LabException e) {
        // The host is powered off; try another one.
      }
    }
  }

  /** Returns the last value whose change was acknowledged; 0 if none was. */
  long acknowledged() {
    return acknowledged;
  }

  int accepted() {
    return accepted;
  }

  @Override
  public void close() throws LabException {
    closed = true;
    LabIo.run("stop writing markers", thread::join);
  }
}
