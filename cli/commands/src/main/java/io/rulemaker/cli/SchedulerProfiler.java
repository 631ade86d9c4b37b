package io.rulemaker.cli;

import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Measures the scheduling time for each cluster file in a directory (SO-39). */
record SchedulerProfiler(Console console, Path directory, int repetitions) {
  int run() throws CommandFailure, CibException {
    List<Path> clusters = clusters();
    if (clusters.isEmpty()) {
      return ExitCodes.OK;
    }
    OutlineWriter out = new OutlineWriter(console::line);
    out.begin("Timings");
    Scheduler scheduler = new Scheduler(PolicySet.builtIn());
    for (Path file : clusters) {
      double seconds = time(scheduler, file);
      out.item(String.format(Locale.ROOT, "Testing %s ... %.2f secs", file, seconds));
      console.flush();
    }
    out.end();
    return ExitCodes.OK;
  }

  private List<Path> clusters() throws CommandFailure {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> file.getFileName().toString().endsWith(".xml"))
          .filter(file -> !file.getFileName().toString().startsWith("."))
          .sorted((a, b) -> a.toString().compareTo(b.toString()))
          .toList();
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING, "Cannot read the directory to profile: '" + directory + "'", e);
    }
  }

  /**
   * Returns the total CPU time of all repetitions in seconds, excluding the time to read the file.
   */
  private double time(Scheduler scheduler, Path file) throws CibException {
    SimulationRequest request = new SimulationRequest(SimulationRequest.Stage.SCHEDULE, null);
    Element cib = CibReader.read(file);
    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    for (int i = 0; i < repetitions; i++) {
      new Simulation(
              scheduler, request, new SimulationListener() {}, System.currentTimeMillis() / 1000)
          .run(cib.copy());
    }
    return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e9;
  }
}
