package io.rulemaker.node.worker;

/**
 * The limits of a worker process.
 *
 * @param timeoutMs the time limit for one analysis, excluding process startup and policy
 *     compilation
 */
public record WorkerLimits(int heapMb, long timeoutMs) {

  /** Returns limits with the maximum heap size of this JVM. */
  public static WorkerLimits withTimeout(long timeoutMs) {
    return new WorkerLimits((int) (Runtime.getRuntime().maxMemory() >> 20), timeoutMs);
  }
}
