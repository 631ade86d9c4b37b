package io.rulemaker.cli;

import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.OutputFile;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.https.TimelinePage;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.recording.RecordingException;
import io.rulemaker.scenarios.recording.RecordingReader;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.ReplayPrinter;
import io.rulemaker.scenarios.replay.ReplayResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replays failure scenarios. */
@Command(
    name = "replay",
    mixinStandardHelpOptions = true,
    description = {
      "Replay a failure scenario on a simulated cluster. Compares the cluster's"
          + " behavior with the scenario's expectations. The scheduler and controller are"
          + " real; agents, fence devices and time are simulated.",
      "For a recording written by 'rulemaker record', each decision is recomputed"
          + " from the recorded state and compared with the original. Use --policies to see"
          + " what other policies would have decided.",
      "Exit codes: 0 if all expectations are met, 1 if any is not, 65 if a scenario"
          + " or recording is invalid, 78 if a policy is invalid."
    })
final class ReplayCommand implements Callable<Integer> {
  private static final long PROGRESS_INTERVAL_NANOS = 2_000_000_000L;

  private final Console console;

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Scenario file (.yaml), directory of scenarios, or recording.")
  private List<Path> paths;

  @Option(
      names = {"-q", "--quiet"},
      description = "Show only the outcome of each scenario and any unmet expectations.")
  private boolean quiet;

  @Mixin private Output output;

  @Option(
      names = "--html",
      paramLabel = "OUT",
      description =
          "Write the replay as a single HTML page that shows resource locations over"
              + " time, the actions taken and their reasons.")
  private Path html;

  @Option(
      names = {"--policies", "--policy"},
      paramLabel = "FILE|DIRECTORY",
      description =
          "Replay recordings with these custom policies (.drl) in addition to the"
              + " built-in ones. May be repeated. Scenarios specify their own policies.")
  private List<Path> policies = new ArrayList<>();

  ReplayCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CommandFailure {
    if (html != null) {
      output.requireText();
    }
    output.rejectXml();
    boolean json = !output.isText();
    List<Path> files = new ArrayList<>();
    for (Path path : paths) {
      files.addAll(scenarios(path));
    }
    if (html != null && files.size() > 1) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "--html requires exactly one scenario or recording, but " + files.size() + " were given");
    }
    ReplayJson document = json ? new ReplayJson() : null;
    int passed = 0;
    for (int i = 0; i < files.size(); i++) {
      if (i > 0 && !quiet && !json) {
        console.line("");
      }
      passed += run(files.get(i), i + 1, files.size(), document) ? 1 : 0;
      console.flush();
    }
    if (json) {
      console.line(document.text());
    } else if (files.size() > 1) {
      console.line("");
      console.line(passed + " of " + files.size() + " scenarios passed");
    }
    return passed == files.size() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  private boolean run(Path file, int number, int of, ReplayJson document) throws CommandFailure {
    boolean json = document != null;
    if (RecordingReader.isRecording(file)) {
      if (html != null) {
        return page(file);
      }
      RecordingPrinter show =
          new RecordingPrinter(console, quiet, json ? document.add() : null, !policies.isEmpty());
      return show.run(file, EffectivePolicies.of(List.of(), policies));
    }
    if (!policies.isEmpty()) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "--policies applies only to recordings; add 'policies:' to scenario '"
              + file
              + "' instead");
    }
    ReplayTimeline timeline = html == null ? null : new ReplayTimeline();
    ReplayListener listener =
        timeline != null
            ? timeline
            : json ? document : quiet ? new Progress(number, of) : new ReplayPrinter(this::show);
    try {
      ReplayResult result = Replay.run(ScenarioReader.read(file), listener);
      if (timeline != null) {
        write(result.title(), timeline.timeline());
      }
      if ((quiet || timeline != null) && !json) {
        ReplayPrinter.verdict(result).forEach(console::line);
      }
      return result.passed();
    } catch (ScenarioException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
  }

  private boolean page(Path recording) throws CommandFailure {
    try {
      write(recording.getFileName().toString(), ReplayTimeline.ofRecording(recording));
      return true;
    } catch (RecordingException | IOException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, recording + ": " + e.getMessage(), e);
    }
  }

  private void write(String title, io.rulemaker.controller.report.Timeline timeline)
      throws CommandFailure {
    try {
      OutputFile.write(html, TimelinePage.render(title, timeline));
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.CANNOT_WRITE, "Cannot write '" + html + "': " + e.getMessage(), e);
    }
    console.line("Wrote " + html);
  }

  /** Prints and flushes a line immediately, because a replay can take a long time. */
  private void show(String line) {
    console.line(line);
    console.flush();
  }

  private static List<Path> scenarios(Path path) throws CommandFailure {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    try (Stream<Path> files = Files.walk(path)) {
      List<Path> found =
          files
              .filter(file -> file.toString().endsWith(".yaml"))
              .filter(file -> !file.toString().contains("/target/"))
              .sorted()
              .toList();
      if (found.isEmpty()) {
        throw new CommandFailure(
            ExitCodes.BAD_INPUT, path + ": no scenario (.yaml) found in this directory");
      }
      return found;
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, path + ": cannot read: " + e.getMessage(), e);
    }
  }

  /** Periodically reports the progress of a long replay when running on a terminal. */
  private final class Progress implements ReplayListener {
    private final int number;
    private final int of;
    private long nextNs = System.nanoTime() + PROGRESS_INTERVAL_NANOS;

    Progress(int number, int of) {
      this.number = number;
      this.of = of;
    }

    @Override
    public void step(long timeMs, int step, String title) {
      if (System.console() != null && System.nanoTime() >= nextNs) {
        nextNs = System.nanoTime() + PROGRESS_INTERVAL_NANOS;
        console.error("... scenario " + number + " of " + of + ", step " + step);
      }
    }
  }
}
