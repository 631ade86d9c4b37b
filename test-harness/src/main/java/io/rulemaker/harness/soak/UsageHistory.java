package io.rulemaker.harness.soak;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The resource usage during a soak test, and whether it levels off. The first third of the test is
 * the warm-up, in which caches and bounded histories fill. A gauge levels off if its median in the
 * last third exceeds that in the middle third by no more than its tolerance.
 */
public final class UsageHistory {
  private static final int COLUMNS = 9;
  private static final Verdict UNKNOWN = new Verdict(false, "UNKNOWN: too few samples");

  private final long durationMs;
  private final Map<Gauge, NavigableMap<Long, Long>> samples = new LinkedHashMap<>();

  /**
   * A measured quantity. Its tolerance is the larger of {@code percent} and {@code slack}.
   *
   * @param name the name, with the unit
   * @param percent the growth that is accepted, relative to the middle third
   * @param slack the growth that is accepted, in the unit of the gauge
   */
  public record Gauge(String name, int percent, long slack) {}

  public UsageHistory(long durationMs) {
    this.durationMs = durationMs;
  }

  /** Records a sample that was taken {@code atMs} after the start. */
  public void record(Gauge gauge, long atMs, long value) {
    samples.computeIfAbsent(gauge, any -> new TreeMap<>()).put(atMs, value);
  }

  /** Prints the median of each gauge in each ninth of the test, and its verdict. */
  public void print(Consumer<String> out) {
    StringBuilder header = new StringBuilder("%-32s".formatted("median in each ninth"));
    for (int column = 1; column <= COLUMNS; column++) {
      header.append("%8s".formatted(column + "/" + COLUMNS));
    }
    out.accept(header + "  middle to last third");
    for (Gauge gauge : samples.keySet()) {
      StringBuilder row = new StringBuilder("%-32s".formatted(gauge.name()));
      for (int column = 0; column < COLUMNS; column++) {
        OptionalLong median = median(gauge, column, COLUMNS);
        row.append("%8s".formatted(median.isPresent() ? median.getAsLong() : "-"));
      }
      out.accept(row + "  " + verdict(gauge).text());
    }
  }

  /** Describes each gauge that keeps growing, or that has too few samples to tell. */
  public List<String> failures() {
    return samples.keySet().stream()
        .filter(gauge -> !verdict(gauge).level())
        .map(
            gauge ->
                verdict(gauge).equals(UNKNOWN)
                    ? "'%s' has too few samples; run a longer test".formatted(gauge.name())
                    : "'%s' does not level off".formatted(gauge.name()))
        .toList();
  }

  private record Verdict(boolean level, String text) {}

  private Verdict verdict(Gauge gauge) {
    OptionalLong middle = median(gauge, 1, 3);
    OptionalLong last = median(gauge, 2, 3);
    if (middle.isEmpty() || last.isEmpty()) {
      return UNKNOWN;
    }
    long growth = last.getAsLong() - middle.getAsLong();
    long tolerance = Math.max(gauge.slack(), middle.getAsLong() * gauge.percent() / 100);
    boolean level = growth <= tolerance;
    return new Verdict(
        level, "%s: %+d, limit %d".formatted(level ? "level" : "GROWS", growth, tolerance));
  }

  /** Returns the median in one of several equal periods. The last one includes any overrun. */
  private OptionalLong median(Gauge gauge, int period, int periods) {
    long fromMs = durationMs * period / periods;
    long toMs = period + 1 == periods ? Long.MAX_VALUE : durationMs * (period + 1) / periods;
    List<Long> values = new ArrayList<>(samples.get(gauge).subMap(fromMs, toMs).values());
    values.sort(null);
    return values.isEmpty() ? OptionalLong.empty() : OptionalLong.of(values.get(values.size() / 2));
  }
}
