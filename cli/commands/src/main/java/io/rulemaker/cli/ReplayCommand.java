package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.CommandErrorHandling;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.OutputFile;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.node.https.TimelinePage;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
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
    List<Replayed> all = new ArrayList<>();
    for (Path file : files) {
      Replayed result = results.computeIfAbsent(file, each -> replay(each, files.size() > 1));
      inputs.addAll(result.inputs());
      all.add(result);
    }
    if (files.size() > 1) {
      long passed = all.stream().filter(result -> result.exitCode() == ExitCodes.OK).count();
      output.progress((quiet ? "\n" : "") + passed + " of " + files.size() + " scenarios passed");
    }
    JUnitReport.write(junit, "rulemaker replay", all.stream().map(Replayed::testCase).toList());
    output.show(all.stream().map(Replayed::json).toList());
    return all.stream().mapToInt(Replayed::exitCode).max().orElseThrow();
  }

  /** Replays one file. An error is reported and fails only this file. */
  private Replayed replay(Path file, boolean oneOfSeveral) {
    WatchedInputs inputs = new WatchedInputs();
    inputs.add(file);
    policies.forEach(inputs::add);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    Element testCase;
    int exitCode;
    try {
      testCase =
          RecordingReader.isRecording(file)
              ? replayRecording(file, json)
              : replayScenario(file, inputs, json);
      exitCode = testCase.child("failure") == null ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
    } catch (ScenarioException | RuntimeException e) {
      exitCode = CommandErrorHandling.report(e, output.console);
      testCase = JUnitReport.ofError(file, e.getMessage());
      json.put("file", file.toString()).put("passed", false).put("error", e.getMessage());
      if (oneOfSeveral) {
        output.progress("FAILED  " + file + "  (cannot be replayed)");
      }
    }
    if (oneOfSeveral && !quiet) {
      output.progress("");
    }
    return new Replayed(inputs, exitCode, json, testCase);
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

  private Element replayScenario(Path file, WatchedInputs inputs, ObjectNode json)
      throws ScenarioException {
    Scenario scenario = ScenarioReader.read(file, inputs::add);
    Preloader.await();
    PolicySet active = EffectivePolicies.of(ScenarioInput.sources(scenario), policies);
    StepSource steps = StepSource.of(scenario.steps());
    ReplayResult result;
    if (html != null) {
      ReplayTimeline timeline = new ReplayTimeline(json);
      result = Replay.run(scenario, active, steps, timeline);
      writePage(result.title(), timeline.timeline(), json, json);
    } else if (output.isText()) {
      ReplayListener printer =
          quiet ? new ReplayListener() {} : new ReplayPrinter(output::progress);
      result = Replay.run(scenario, active, steps, printer);
    } else {
      result = Replay.run(scenario, active, steps, new ReplayJson(json));
    }
    if (quiet || html != null) {
      ReplayPrinter.verdict(result).forEach(output::progress);
    }
    return JUnitReport.ofScenario(result);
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
