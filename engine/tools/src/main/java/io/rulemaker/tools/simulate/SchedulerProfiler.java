package io.rulemaker.tools.simulate;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.Scheduler;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Measures the scheduling time for the cluster files in a directory (SO-39). */
public record SchedulerProfiler(Scheduler scheduler, int repetitions) {

  /** Returns the line that reports a measurement. */
  public static String line(String file, double cpuSeconds) {
    return String.format(Locale.ROOT, "  * Testing %s ... %.2f secs", file, cpuSeconds);
  }

  /** Returns the cluster files in a directory, sorted by name. */
  public static List<Path> inputs(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> file.getFileName().toString().matches("[^.].*\\.xml"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw NOT_FOUND.exception(e, "Cannot read the directory to profile: '%s'", directory);
    }
  }

  /** Returns the CPU time of all repetitions in seconds, excluding the time to read the file. */
  public double cpuSeconds(Path file) throws CibException {
    SimulationRequest request = new SimulationRequest(SimulationRequest.Stage.SCHEDULE, null);
    SimulationListener silent = new SimulationListener() {};
    Element cib = CibReader.read(file);
    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    for (int i = 0; i < repetitions; i++) {
      new Simulation(scheduler, request, silent, Cibs.nowSeconds()).run(cib.copy());
    }
    return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e9;
  }
}
