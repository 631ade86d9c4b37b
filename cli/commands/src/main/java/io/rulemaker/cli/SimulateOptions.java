package io.rulemaker.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code simulate} (SO-38), grouped by topic. */
final class SimulateOptions {
  private SimulateOptions() {}

  static final class Input {
    @Option(
        names = {"-x", "--xml-file"},
        paramLabel = "FILE",
        description = "Read the cluster from this CIB or crmsh file, which may be compressed.")
    Path file;

    @Option(
        names = {"-p", "--xml-pipe"},
        description = "Read the CIB from standard input (the default).")
    boolean pipe;

    @Option(
        names = {"-L", "--live-check", "--live"},
        description =
            "Read the CIB from the running cluster, or from the file in $CIB_file if that is set.")
    boolean live;

    @Option(
        names = {"-t", "--set-datetime"},
        paramLabel = "DATETIME",
        description = "Simulate at this ISO 8601 time (default: the time in the CIB, or now).")
    String time;

    @Option(
        names = "--policy",
        paramLabel = "FILE|DIRECTORY",
        description = "Add a custom policy file (.drl) or a directory of them. May be repeated.")
    List<Path> policies = new ArrayList<>();
  }

  static final class StageOptions {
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
    boolean inPlace;

    @Option(
        names = {"-P", "--profile"},
        paramLabel = "DIR",
        description = "Measure the scheduling time for each *.xml file in a directory.")
    Path profile;

    @Option(
        names = {"-N", "--repeat"},
        paramLabel = "COUNT",
        defaultValue = "1",
        description = "With --profile, schedule each file this many times (default: 1).")
    int repeat;
  }

  static final class DisplayOptions {
    @Option(
        names = {"-s", "--show-scores"},
        description = "Show the placement score of each resource on each node.")
    boolean scores;

    @Option(
        names = {"-U", "--show-utilization"},
        description = "Show node capacities and resource utilization.")
    boolean utilization;

    @Option(
        names = {"-A", "--show-attrs"},
        description = "Show node attributes.")
    boolean attributes;

    @Option(
        names = {"-c", "--show-failcounts"},
        description = "Show fail counts and failed actions.")
    boolean failCounts;

    @Option(
        names = {"-j", "--pending"},
        hidden = true,
        description = "Accepted for compatibility; pending operations are always shown.")
    boolean pending;

    @Option(
        names = {"-Q", "--quiet"},
        description = "Show only the output of --show-scores and --show-utilization.")
    boolean quiet;

    @Option(
        names = {"-V", "--verbose"},
        description =
            "With --save-dotfile, include action IDs. Specify twice to also print stack traces of"
                + " errors.")
    boolean[] verbose = {};
  }

  /** Options that inject changes before scheduling and failures during the transition. */
  static final class Changes {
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
  }

  static final class Files {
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
