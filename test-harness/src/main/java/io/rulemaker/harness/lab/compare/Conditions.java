package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.bench.ProcFiles;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LocalCommandRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;

/**
 * The conditions under which a series was measured. A series that was measured in several parts
 * lists all of their dates and commits, and has their highest load.
 *
 * @param date the day, in UTC
 * @param commit the measured commit, with a {@code +} if its code was modified
 * @param machine the processors, the memory and the Java version
 * @param loadAverage the load average before the series, to which the previous series contributes
 * @param otherCpuPercent the CPU usage of the machine without the lab, in percent of one core: the
 *     higher of two samples, taken before and after the series
 */
record Conditions(
    String date, String commit, String machine, double loadAverage, long otherCpuPercent) {
  private static final int MAX_QUIET_CPU_PERCENT = 20;
  private static final int SAMPLE_SECONDS = 2;

  /** Determines the conditions before a series. */
  static Conditions before(Path checkout) throws LabException {
    return new Conditions(
        LocalDate.now(ZoneOffset.UTC).toString(),
        commit(checkout),
        describeMachine(),
        Double.parseDouble(read("loadavg").split(" ")[0]),
        sampleCpuPercent());
  }

  /** Adds a CPU sample, which must be taken after the lab has been removed. */
  Conditions after() throws LabException {
    long percent = Math.max(otherCpuPercent, sampleCpuPercent());
    return new Conditions(date, commit, machine, loadAverage, percent);
  }

  /** Fails unless runs under these conditions can be added to a recorded series. */
  void requireSameMachine(Conditions recorded) throws LabException {
    if (!machine.equals(recorded.machine)) {
      throw new LabException(
          "Cannot add runs from %s to a series from %s. Omit --append to replace the series."
              .formatted(machine, recorded.machine));
    }
  }

  /** Combines the conditions of two parts of a series. It is busy if either part was. */
  Conditions followedBy(Conditions later) {
    return new Conditions(
        appendIfChanged(date, later.date),
        appendIfChanged(commit, later.commit),
        machine,
        Math.max(loadAverage, later.loadAverage),
        Math.max(otherCpuPercent, later.otherCpuPercent));
  }

  private static String appendIfChanged(String list, String value) {
    return list.endsWith(value) ? list : list + ", " + value;
  }

  /** Returns whether other processes competed with the lab for the CPUs. */
  boolean busy() {
    return otherCpuPercent > MAX_QUIET_CPU_PERCENT;
  }

  private static String commit(Path checkout) throws LabException {
    String script =
        "cd \"$0\" && git rev-parse --short HEAD 2> /dev/null || { echo unknown; exit; };"
            + " git diff --quiet HEAD -- . ':!docs' || echo +";
    return LocalCommandRunner.run("sh", "-c", script, checkout.toString()).replace("\n", "");
  }

  private static String describeMachine() throws LabException {
    return "%d cores (%s), %d GiB, JDK %s"
        .formatted(
            Runtime.getRuntime().availableProcessors(),
            ProcFiles.field(Path.of("/proc/cpuinfo"), "model name").orElse("unknown model"),
            Math.round(ProcFiles.kibibytes(Path.of("/proc/meminfo"), "MemTotal") / 1048576.0),
            System.getProperty("java.version"));
  }

  private static long sampleCpuPercent() throws LabException {
    long before = busyTicks();
    Lab.pause(SAMPLE_SECONDS * 1000L);
    return (busyTicks() - before) / SAMPLE_SECONDS; // A tick is 1% of a second.
  }

  /** Returns the sum of the user, nice and system time of all CPUs. */
  private static long busyTicks() throws LabException {
    return Arrays.stream(read("stat").split("\\s+"), 1, 4).mapToLong(Long::parseLong).sum();
  }

  private static String read(String name) throws LabException {
    Path file = Path.of("/proc", name);
    return LabIo.get("read " + file, () -> Files.readString(file));
  }
}
