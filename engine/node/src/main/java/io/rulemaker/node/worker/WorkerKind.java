package io.rulemaker.node.worker;

import io.rulemaker.common.process.ConfinedJvm;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The workers of a node. Each has its own process, so that none of them waits for another. */
public enum WorkerKind {
  /** Computes the leader's decisions. It keeps running while idle. */
  DECISIONS(-10, "--other", 8),

  /** Runs the analyses that a client is waiting for. */
  REQUESTS(0, "--other", 16),

  /** Runs a failure analysis that a client is waiting for. */
  FAILURES(0, "--other", 16),

  /** Runs background analyses when the CPU is otherwise idle. */
  BACKGROUND(19, "--idle", 16);

  /**
   * The shell script that sets the nice value of the worker's session (autogroup) and the worker's
   * scheduling policy. The worker has its own session, so that terminal signals for the node
   * service do not reach it. The session's nice value is never negative: the kernel divides CPU
   * time between sessions first, so the worker could otherwise starve the node service.
   */
  private static final String WRAPPER =
      "{ echo %d > /proc/self/autogroup; } 2> /dev/null; exec chrt %s 0 \"$0\" \"$@\"";

  /**
   * The nice value of the process. If the node service runs as root, a new process inherits the
   * nice value of {@link #DECISIONS}, so only the difference is applied.
   */
  private final int niceness;

  private final String policy;
  private final int heapToResultRatio;

  WorkerKind(int niceness, String policy, int heapToResultRatio) {
    this.niceness = niceness;
    this.policy = policy;
    this.heapToResultRatio = heapToResultRatio;
  }

  ConfinedJvm jvm(int heapMb) {
    ConfinedJvm jvm =
        new ConfinedJvm(WorkerMain.class, heapMb)
            .wrapper("setsid", "sh", "-c", WRAPPER.formatted(Math.max(0, niceness), policy))
            .startTimeoutMs(startTimeoutMs())
            .niceness(niceness - DECISIONS.niceness);
    // The optimizing JIT compiler would use more CPU time than a worker's analyses.
    jvm.options("-XX:TieredStopAtLevel=1", "-XX:AsyncDeflationInterval=60000");
    return this == DECISIONS
        ? jvm.options("-Xms16m", "-XX:MinHeapFreeRatio=10", "-XX:MaxHeapFreeRatio=30")
        : jvm.options("-Xms32m");
  }

  /** Returns the time limit for starting a process, which is longer at a low CPU priority. */
  long startTimeoutMs() {
    return TimeUnit.MINUTES.toMillis(this == DECISIONS ? 2 : 10);
  }

  /**
   * Returns how long an idle process is kept, except that of {@link #DECISIONS}. An operator's
   * commands come minutes apart, and only the first of them should wait for a process to start.
   */
  long idleMs() {
    return this == REQUESTS ? TimeUnit.MINUTES.toMillis(10) : TimeUnit.SECONDS.toMillis(30);
  }

  /** Returns the size of the largest result that the service can safely hold and parse. */
  int maxResultBytes() {
    return (int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / heapToResultRatio);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
