package io.rulemaker.harness.lab.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The results of a {@link CommandsBenchmark}. */
@NullMarked
final class CommandTimes {
  private static final int WORST_RATIOS = 5;

  private final List<Time> times = new ArrayList<>();

  private record Time(String task, int resources, long ownMs, OptionalLong peerMs) {
    double ratio() {
      return (double) ownMs / Math.max(1, peerMs.orElseThrow());
    }

    String cell() {
      return ownMs + (peerMs.isPresent() ? " (" + peerMs.getAsLong() + ")" : "");
    }
  }

  /** Adds the output of {@code time-commands.py}. Call in the order of increasing size. */
  void add(int resources, String output) {
    for (String line : output.lines().toList()) {
      String[] fields = (line + "\t").split("\t", -1);
      OptionalLong peerMs =
          fields[2].isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(fields[2]));
      times.add(new Time(fields[0], resources, Long.parseLong(fields[1]), peerMs));
    }
  }

  /**
   * Returns a Markdown table, the worst ratios, and the tasks that grow faster than the cluster.
   */
  String report() {
    Map<String, List<Time>> byTask =
        times.stream()
            .collect(Collectors.groupingBy(Time::task, LinkedHashMap::new, Collectors.toList()));
    List<String> sizes =
        times.stream().map(it -> it.resources() + " resources").distinct().toList();
    List<String> lines = new ArrayList<>();
    lines.add("| task, in ms (peer) | " + String.join(" | ", sizes) + " |");
    lines.add("|---".repeat(sizes.size() + 1) + "|");
    byTask.forEach(
        (task, row) ->
            lines.add(
                row.stream()
                    .map(Time::cell)
                    .collect(Collectors.joining(" | ", "| " + task + " | ", " |"))));
    lines.add("");
    times.stream()
        .filter(time -> time.peerMs().isPresent())
        .sorted(Comparator.comparingDouble(Time::ratio).reversed())
        .limit(WORST_RATIOS)
        .map(
            time ->
                String.format(
                    Locale.ROOT,
                    "%s, %d resources: %.1f times the peer's time",
                    time.task(),
                    time.resources(),
                    time.ratio()))
        .forEach(lines::add);
    byTask.values().stream()
        .filter(CommandTimes::isSuperlinear)
        .forEach(row -> lines.add(row.get(0).task() + " grows faster than the cluster"));
    return String.join("\n", lines);
  }

  private static boolean isSuperlinear(List<Time> row) {
    Time last = row.get(row.size() - 1);
    Time before = row.get(Math.max(0, row.size() - 2));
    return before.ownMs() > 0
        && last.ownMs() * before.resources() > before.ownMs() * last.resources();
  }
}
