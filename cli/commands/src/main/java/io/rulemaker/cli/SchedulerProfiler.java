package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Output;
import io.rulemaker.scheduler.Scheduler;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Measures the scheduling time for each cluster file in a directory (SO-39). */
record SchedulerProfiler(Output output, Path directory, int repetitions) {
  private record Timing(String file, double cpuSeconds) {}

  void run(Scheduler scheduler) throws CibException {
    List<Timing> timings = new ArrayList<>();
    for (Path file : clusters()) {
      if (timings.isEmpty()) {
        output.progress("Timings:");
      }
      double seconds = time(scheduler, file);
      timings.add(new Timing(file.toString(), seconds));
      output.progress(String.format(Locale.ROOT, "  * Testing %s ... %.2f secs", file, seconds));
    }
    output.show(timings);
  }

  private List<Path> clusters() {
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
  private double time(Scheduler scheduler, Path file) throws CibException {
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
