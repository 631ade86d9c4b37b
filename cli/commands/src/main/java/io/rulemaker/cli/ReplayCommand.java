package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.OutputFile;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.node.https.TimelinePage;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.recording.RecordingReader;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.ReplayPrinter;
import io.rulemaker.scenarios.replay.ReplayResult;
import io.rulemaker.scenarios.replay.ScenarioInput;
import io.rulemaker.scenarios.replay.StepSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replays failure scenarios. */
@Command(
    name = "replay",
    description = {
      "Replay a failure scenario on a simulated cluster. Compares the cluster's behavior with the"
          + " scenario's expectations. The scheduler and controller are real; agents, fence devices"
          + " and time are simulated.",
      "For a recording written by 'rulemaker record', each decision is recomputed from the recorded"
          + " state and compared with the original. Use --policies to see what other policies would"
          + " have decided."
    },
    exitCodeList = {
      "0:all expectations are met",
      "1:an expectation is not met, or a policy is disabled or rejected",
      "65:a scenario or recording is invalid",
      "78:a policy is invalid"
    })
final class ReplayCommand implements Callable<Integer> {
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
          "Write the result, a timeline and the reasons for each decision to this HTML file."
              + " For a recording, the page shows only the recorded timeline.")
  private Path html;

  @Option(
      names = "--junit",
      paramLabel = "OUT",
      description = "Write the results to this file as JUnit XML.")
  private Path junit;

  @Option(
      names = {"--policies", "--policy"},
      paramLabel = "FILE|DIRECTORY",
      description =
          "Add a custom policy file (.drl) or a directory of them, replacing any policy with the"
              + " same file name. May be repeated.")
  private List<Path> policies = new ArrayList<>();

  @Mixin private WatchOption watch;

  /** The latest result of each file, so that {@code --watch} repeats only the affected replays. */
  private final Map<Path, Replayed> results = new HashMap<>();

  private record Replayed(WatchedInputs inputs, int exitCode, ObjectNode json, Element testCase) {}

  @Override
  public Integer call() {
    output.rejectXml();
    files(); // Invalid arguments end the command, even with --watch.
    return watch.run(this::replayAll);
  }

  private List<Path> files() {
    List<Path> files = paths.stream().flatMap(path -> scenarios(path).stream()).toList();
    if (html != null && files.size() > 1) {
      throw INVALID_ARGUMENT.exception(
          "--html requires exactly one scenario or recording, but %s were given.", files.size());
    }

    return files;
  }

  /** Replays the files that have no current result, and returns the highest exit code of all. */
  private int replayAll(WatchedInputs inputs) {
    inputs.addValue(this::files);
    List<Path> files = files();
    results.keySet().retainAll(Set.copyOf(files));
    results.values().removeIf(result -> result.inputs().haveChanged());
    Batch batch = new Batch(output.console);
    List<Path> due = files.stream().distinct().filter(file -> !results.containsKey(file)).toList();
    batch.run(due, file -> new FileReplay(file, batch, files.size() > 1).run());
    List<Replayed> all = files.stream().map(results::get).toList();
    all.forEach(result -> inputs.addAll(result.inputs()));
    if (files.size() > 1) {
      long passed = all.stream().filter(result -> result.exitCode() == ExitCodes.OK).count();
      output.progress((quiet ? "\n" : "") + passed + " of " + files.size() + " scenarios passed");
    }
    JUnitReport.write(junit, "rulemaker replay", all.stream().map(Replayed::testCase).toList());
    output.show(all.stream().map(Replayed::json).toList());
    return all.stream().mapToInt(Replayed::exitCode).max().orElseThrow();
  }

  /** The replay of one file. An error is reported and fails only this file. */
  private final class FileReplay {
    private final Path file;
    private final Batch batch;
    private final boolean oneOfSeveral;
    private final WatchedInputs inputs = new WatchedInputs();
    private final ObjectNode json = JsonNodeFactory.instance.objectNode();

    /** The output that waits for the preceding files. */
    private final List<String> lines = new ArrayList<>();

    FileReplay(Path file, Batch batch, boolean oneOfSeveral) {
      this.file = file;
      this.batch = batch;
      this.oneOfSeveral = oneOfSeveral;
    }

    /** Replays a scenario on any thread, and returns the code that reports its result. */
    Runnable run() {
      inputs.add(file);
      policies.forEach(inputs::add);
      try {
        if (RecordingReader.isRecording(file)) {
          return this::reportRecording;
        }
        ReplayResult result = replayScenario();
        return () -> {
          lines.forEach(output::progress);
          result.fileWarnings().forEach(batch::warn);
          result.configurationErrors().forEach(batch::warn);
          finish(JUnitReport.ofScenario(result));
        };
      } catch (ScenarioException | RuntimeException e) {
        return () -> fail(e);
      }
    }

    private void reportRecording() {
      try {
        finish(replayRecording(file, json));
      } catch (ScenarioException | RuntimeException e) {
        fail(e);
      }
    }

    private ReplayResult replayScenario() throws ScenarioException {
      Scenario scenario = ScenarioInput.read(file, inputs::add);
      Preloader.await();
      PolicySet active =
          batch.policies(
              PolicySource.replace(
                  ScenarioInput.sources(scenario), EffectivePolicies.read(policies)));
      StepSource steps = StepSource.of(scenario.steps());
      Consumer<String> print = oneOfSeveral ? lines::add : output::progress;
      ReplayResult result;
      if (html != null) {
        ReplayTimeline timeline = new ReplayTimeline(json);
        result = Replay.run(scenario, active, steps, timeline);
        writePage(result.title(), timeline.timeline(), json, json);
      } else if (output.isText()) {
        result =
            Replay.run(
                scenario, active, steps, quiet ? ReplayListener.SILENT : new ReplayPrinter(print));
      } else {
        result = Replay.run(scenario, active, steps, new ReplayJson(json));
      }
      if (quiet || html != null) {
        ReplayPrinter.verdict(result).forEach(print);
      }
      return result;
    }

    private void fail(Exception error) {
      lines.forEach(output::progress);
      int exitCode = batch.report(error);
      json.put("file", file.toString()).put("passed", false).put("error", error.getMessage());
      if (oneOfSeveral) {
        output.progress("FAILED  " + file + "  (cannot be replayed)");
      }
      finish(JUnitReport.ofError(file, error.getMessage()), exitCode);
    }

    private void finish(Element testCase) {
      finish(testCase, testCase.child("failure") == null ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND);
    }

    private void finish(Element testCase, int exitCode) {
      if (oneOfSeveral && !quiet) {
        output.progress("");
      }
      results.put(file, new Replayed(inputs, exitCode, json, testCase));
    }
  }

  private Element replayRecording(Path file, ObjectNode json) throws ScenarioException {

    Preloader.await();
    try {
      boolean same = new RecordingPrinter(output, quiet || html != null, json).run(file, policies);
      if (html != null) {
        writePage(file.getFileName().toString(), ReplayTimeline.ofRecording(file), null, json);
      }
      return JUnitReport.ofRecording(file, same);
    } catch (IOException e) {
      throw AdminException.cannotRead(file, e);
    }
  }

  private void writePage(String title, Timeline timeline, JsonNode steps, ObjectNode json) {
    try {
      OutputFile.write(html, TimelinePage.render(title, timeline, steps));
    } catch (IOException e) {
      throw AdminException.cannotWrite(html, e);
    }
    json.put("html", html.toString());
    output.progress("Wrote " + html);
  }

  private static List<Path> scenarios(Path path) {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    List<Path> found =
        ProjectFiles.in(path).stream()
            .filter(file -> ProjectFiles.contentOf(file) == ProjectFiles.Content.SCENARIO)
            .toList();
    if (found.isEmpty()) {
      throw INVALID_INPUT.exception("No scenario (.yaml) found in '%s'.", path);
    }
    return found;
  }
}
