package io.rulemaker.simulator;

/**
 * How much longer than usual a fence device takes for every {@code off} and {@code reboot}.
 *
 * @param switchMs the delay before the device acts, in ms
 * @param confirmMs the delay between its action and its confirmation, in ms
 */
public record FenceLatency(long switchMs, long confirmMs) {
  /** The latency of a fast device. */
  public static final FenceLatency NONE = new FenceLatency(0, 0);

  public long totalMs() {
    return switchMs + confirmMs;
  }

  public boolean isSlow() {
    return totalMs() > 0;
  }

  @Override
  public String toString() {
    return switchMs + "ms+" + confirmMs + "ms";
  }
}
