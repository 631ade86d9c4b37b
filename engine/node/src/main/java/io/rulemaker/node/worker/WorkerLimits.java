package io.rulemaker.node.worker;

/**
 * The limits of a worker process.
 *
 * @param timeoutMs the time for one analysis, without starting the process or compiling policies
 */
public record WorkerLimits(int heapMb, long timeoutMs) {

  /** Returns limits with the maximum heap size of this JVM. */
  public static WorkerLimits withTimeout(long timeoutMs) {
    return new WorkerLimits((int) (Runtime.getRuntime().maxMemory() >> 20), timeoutMs);
  }
}
