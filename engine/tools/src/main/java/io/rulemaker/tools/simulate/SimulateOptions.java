package io.rulemaker.tools.simulate;

import io.rulemaker.analysis.report.Section;
import io.rulemaker.analysis.simulate.Injection;
import io.rulemaker.analysis.simulate.Injections;
import io.rulemaker.analysis.simulate.SimulationPrinter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options that {@code crm_simulate} and {@code rulemaker simulate} share (SO-38). */
public final class SimulateOptions {
  private SimulateOptions() {}

  /** Options that select how far the simulation runs. */
  public static final class StageOptions {
    @Option(
        names = {"-R", "--run"},
        description = "Run the scheduler and show the planned actions.")
    boolean run;

    @Option(
        names = {"-S", "--simulate"},
        description = "Like --run, but also simulate the actions and show the resulting status.")
    boolean simulate;

    @Option(
        names = {"-X", "--in-place"},
        description = "Like --simulate, but also write the result back to the input file.")
    public boolean inPlace;

    @Option(
        names = {"-P", "--profile"},
        paramLabel = "DIR",
        description = "Measure the scheduling time for each *.xml file in a directory.")
    public Path profile;

    @Option(
        names = {"-N", "--repeat"},
        paramLabel = "COUNT",
        defaultValue = "1",
        description = "With --profile, schedule each file this many times (default: 1).")
    public int repeat;
  }

  /** Options that select what is printed. */
  public static final class DisplayOptions {
    @Option(
        names = {"-s", "--show-scores"},
        description = "Show the placement score of each resource on each node.")
    public boolean scores;

    @Option(
        names = {"-U", "--show-utilization"},
        description = "Show node capacities and resource utilization.")
    public boolean utilization;

    @Option(
        names = {"-A", "--show-attrs"},
        description = "Show node attributes.")
    public boolean attributes;

    @Option(
        names = {"-c", "--show-failcounts"},
        description = "Show fail counts and failed actions.")
    public boolean failCounts;

    @Option(
        names = {"-j", "--pending"},
        hidden = true,
        description = "Accepted for compatibility; pending operations are always shown.")
    boolean pending;

    @Option(
        names = {"-Q", "--quiet"},
        description = "Show only the output of --show-scores and --show-utilization.")
    public boolean quiet;

    @Option(
        names = {"-V", "--verbose"},
        description =
            "With --save-dotfile, include action IDs. Specify twice to also print stack traces of"
                + " errors.")
    public boolean[] verbose = {};

    /** Returns what the options select for printing. */
    public SimulationPrinter.Options printed() {
      Set<Section> sections = EnumSet.noneOf(Section.class);
      if (attributes) {
        sections.add(Section.ATTRIBUTES);
      }
      if (failCounts) {
        sections.addAll(List.of(Section.FAILCOUNTS, Section.FAILURES));
      }
      return new SimulationPrinter.Options(quiet, scores, utilization, sections);
    }
  }

  /** Options that inject changes before scheduling and failures during the transition. */
  public static final class Changes {
    @Option(
        names = {"-q", "--quorum"},
        paramLabel = "BOOL",
        description =
            "Set whether the simulated cluster has quorum (true or false). As in"
                + " crm_simulate, this takes effect only if you also inject another change.")
    String quorum;

    @Option(
        names = {"-w", "--watchdog"},
        paramLabel = "BOOL",
        description = "Set whether the simulated cluster has a watchdog (true or false).")
    String watchdog;

    @Option(
        names = {"-u", "--node-up"},
        paramLabel = "NODE",
        description = "Simulate NODE coming online.")
    List<String> nodesUp = new ArrayList<>();

    @Option(
        names = {"-d", "--node-down"},
        paramLabel = "NODE",
        description = "Simulate a clean shutdown of NODE.")
    List<String> nodesDown = new ArrayList<>();

    @Option(
        names = {"-f", "--node-fail"},
        paramLabel = "NODE",
        description = "Simulate a failure of NODE.")
    List<String> nodesFailed = new ArrayList<>();

    @Option(
        names = {"-i", "--op-inject"},
        paramLabel = "RSC_TASK_MS@NODE=RC",
        description =
            "Add an operation result to the status before scheduling. MS is the interval and RC"
                + " the exit code, as in db_monitor_10000@n1=7.")
    List<String> operations = new ArrayList<>();

    @Option(
        names = {"-F", "--op-fail"},
        paramLabel = "RSC_TASK_MS@NODE=RC",
        description =
            "Make an operation fail with exit code RC when it is simulated, as in"
                + " db_start_0@n1=1. MS is the operation's interval.")
    List<String> failures = new ArrayList<>();

    @Option(
        names = {"-g", "--ticket-grant"},
        paramLabel = "TICKET",
        description = "Simulate granting this ticket.")
    List<String> ticketsGranted = new ArrayList<>();

    @Option(
        names = {"-r", "--ticket-revoke"},
        paramLabel = "TICKET",
        description = "Simulate revoking this ticket.")
    List<String> ticketsRevoked = new ArrayList<>();

    @Option(
        names = {"-b", "--ticket-standby"},
        paramLabel = "TICKET",
        description = "Simulate putting this ticket in standby.")
    List<String> ticketsStandby = new ArrayList<>();

    @Option(
        names = {"-e", "--ticket-activate"},
        paramLabel = "TICKET",
        description = "Simulate taking this ticket out of standby.")
    List<String> ticketsActivated = new ArrayList<>();

    Injections injections() {
      Injections all = new Injections();
      Optional.ofNullable(quorum).ifPresent(all.of(Injection.QUORUM)::add);
      Optional.ofNullable(watchdog).ifPresent(all.of(Injection.WATCHDOG)::add);
      all.of(Injection.NODE_UP).addAll(nodesUp);
      all.of(Injection.NODE_DOWN).addAll(nodesDown);
      all.of(Injection.NODE_FAIL).addAll(nodesFailed);
      all.of(Injection.TICKET_GRANT).addAll(ticketsGranted);
      all.of(Injection.TICKET_REVOKE).addAll(ticketsRevoked);
      all.of(Injection.TICKET_STANDBY).addAll(ticketsStandby);
      all.of(Injection.TICKET_ACTIVATE).addAll(ticketsActivated);
      all.of(Injection.OPERATION).addAll(operations);
      return all;
    }
  }

  /** Options that name the files to save. */
  public static final class Files {
    @Option(
        names = {"-I", "--save-input"},
        paramLabel = "FILE",
        description = "Save the CIB before scheduling, including injected changes.")
    Path savedInput;

    @Option(
        names = {"-O", "--save-output"},
        paramLabel = "FILE",
        description = "Save the resulting CIB after the simulation.")
    Path savedOutput;

    @Option(
        names = {"-G", "--save-graph"},
        paramLabel = "FILE",
        description = "Save the transition graph (the planned actions and their order) as XML.")
    Path graph;

    @Option(
        names = {"-D", "--save-dotfile"},
        paramLabel = "FILE",
        description = "Save the transition graph in Graphviz dot format.")
    Path dot;

    @Option(
        names = {"-a", "--all-actions"},
        description = "With --save-dotfile, also include actions that do not need to run.")
    boolean allActions;
  }
}
