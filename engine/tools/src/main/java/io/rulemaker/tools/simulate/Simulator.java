package io.rulemaker.tools.simulate;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.analysis.simulate.SimulationRequest.Stage;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The front end of {@code crm_simulate} and {@code rulemaker simulate}: runs what their options
 * request (SO-38). The two commands supply the input and select the output format.
 *
 * @param time the effective time as entered by the user; may be null
 */
public record Simulator(
    SimulateOptions.StageOptions stages,
    SimulateOptions.DisplayOptions shown,
    SimulateOptions.Changes changes,
    SimulateOptions.Files files,
    String time) {

  /** The CPU time of all repetitions for one file, excluding the time to read it. */
  public record Timing(String file, double cpuSeconds) {}

  /**
   * Creates the requested simulation.
   *
   * @param clockSeconds the wall clock time in epoch seconds
   */
  public Simulation simulation(
      PolicySet policies, long clockSeconds, SimulationListener... listeners) {
    SchedulerSession session = new SchedulerSession(new Scheduler(policies).forSanitizedInput());
    SimulationRequest request =
        new SimulationRequest(stage(), time, changes.injections(), changes.failures);
    return new Simulation(session, request, List.of(listeners), clockSeconds);
  }

  private Stage stage() {
    if (stages.simulate || stages.inPlace || !changes.failures.isEmpty()) {
      return Stage.SIMULATE;
    }
    boolean needsDecision =
        stages.run || shown.scores || shown.utilization || files.graph != null || files.dot != null;
    return needsDecision ? Stage.SCHEDULE : Stage.STATUS;
  }

  /** Returns the listener that saves the requested files. */
  public OutputFiles outputs(OutputFiles.Writer writer) {
    return new OutputFiles(files, shown.verbose.length > 0, writer);
  }

  /**
   * Measures the scheduling time for each cluster file in the directory to profile (SO-39).
   *
   * @param lines receives the report as it is produced
   * @throws CibException if a file is not a valid CIB
   */
  public List<Timing> profile(
      PolicySet policies, Path workingDirectory, Comparator<Path> order, Consumer<String> lines)
      throws CibException {
    Scheduler scheduler = new Scheduler(policies).forSanitizedInput();
    List<Timing> timings = new ArrayList<>();
    for (Path file : inputs(workingDirectory.resolve(stages.profile), order)) {
      if (timings.isEmpty()) {
        lines.accept("Timings:");
      }
      String name = stages.profile + "/" + file.getFileName();
      double seconds = cpuSeconds(scheduler, CibReader.read(file));
      timings.add(new Timing(name, seconds));
      lines.accept(String.format(Locale.ROOT, "  * Testing %s ... %.2f secs", name, seconds));
    }
    return timings;
  }

  /** Returns the cluster files in a directory. */
  private static List<Path> inputs(Path directory, Comparator<Path> order) {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> file.getFileName().toString().matches("[^.].*\\.xml"))
          .sorted(order)
          .toList();
    } catch (IOException e) {
      throw NOT_FOUND.exception(e, "Cannot read the directory to profile: '%s'", directory);
    }
  }

  private double cpuSeconds(Scheduler scheduler, Element cib) throws CibException {
    SimulationRequest request = new SimulationRequest(Stage.SCHEDULE, null);
    SimulationListener silent = new SimulationListener() {};
    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    for (int i = 0; i < stages.repeat; i++) {
      new Simulation(scheduler, request, silent, Cibs.nowSeconds()).run(cib.copy());
    }
    return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e9;
  }
}
