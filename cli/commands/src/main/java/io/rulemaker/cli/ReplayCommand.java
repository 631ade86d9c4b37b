package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.OutputFile;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.node.https.TimelinePage;
import io.rulemaker.scenarios.Scenario;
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
  private static final long PROGRESS_INTERVAL_NANOS = 2_000_000_000L;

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

  private final JUnitReport report = new JUnitReport();

  @Option(
      names = {"--policies", "--policy"},
      paramLabel = "FILE|DIRECTORY",
      description =
          "Replay recordings with these custom policies (.drl) in addition to the built-in ones."
              + " May be repeated. Scenarios specify their own policies.")
  private List<Path> policies = new ArrayList<>();

  @Override
  public Integer call() throws ScenarioException {
    output.rejectXml();
    List<Path> files = paths.stream().flatMap(path -> scenarios(path).stream()).toList();
    if (html != null && files.size() > 1) {
      throw INVALID_ARGUMENT.exception(
          "--html requires exactly one scenario or recording, but %s were given.", files.size());
    }
    ArrayNode replays = JsonNodeFactory.instance.arrayNode();
    int passed = 0;
    for (int i = 0; i < files.size(); i++) {
      if (i > 0 && !quiet) {
        output.progress("");
      }
      passed +=
          replay(files.get(i), replays.addObject(), new Progress(i + 1, files.size())) ? 1 : 0;
    }
    if (files.size() > 1) {
      output.progress("\n" + passed + " of " + files.size() + " scenarios passed");
    }
    writeReport();
    output.show(replays);
    return passed == files.size() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  private boolean replay(Path file, ObjectNode json, Progress progress) throws ScenarioException {
    try {
      if (!RecordingReader.isRecording(file)) {
        return replayScenario(file, json, progress);
      }
      boolean passed = replayRecording(file, json);
      report.addRecording(file, passed);
      return passed;
    } catch (ScenarioException | AdminException e) {
      // Write the JUnit report even on error. Otherwise a CI server would show a stale report.
      report.addError(file, e.getMessage());
      writeReport();
      throw e;
    }
  }

  private void writeReport() {
    try {
      if (junit != null) {
        OutputFile.write(junit, report.xml());
      }
    } catch (IOException e) {
      throw AdminException.cannotWrite(junit, e);
    }
  }

  private boolean replayRecording(Path file, ObjectNode json) {
    try {
      boolean same = new RecordingPrinter(output, quiet || html != null, json).run(file, policies);
      if (html != null) {
        writePage(file.getFileName().toString(), ReplayTimeline.ofRecording(file), null, json);
      }
      return same;
    } catch (RecordingException e) {
      throw INVALID_INPUT.exception(e);
    } catch (IOException e) {
      throw AdminException.cannotRead(file, e);
    }
  }

  private boolean replayScenario(Path file, ObjectNode json, Progress progress)
      throws ScenarioException {
    if (!policies.isEmpty()) {
      throw INVALID_ARGUMENT.exception(
          "--policies applies only to recordings; add 'policies:' to scenario '%s' instead.", file);
    }
    Scenario scenario = ScenarioReader.read(file);
    ReplayResult result;
    if (html != null) {
      ReplayTimeline timeline = new ReplayTimeline(json);
      result = Replay.run(scenario, timeline);
      writePage(result.title(), timeline.timeline(), json, json);
    } else if (output.isText()) {
      result = Replay.run(scenario, quiet ? progress : new ReplayPrinter(output::progress));
    } else {
      result = Replay.run(scenario, new ReplayJson(json));
    }
    if (quiet || html != null) {
      ReplayPrinter.verdict(result).forEach(output::progress);
    }
    report.addScenario(result);
    return result.passed();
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
    try (Stream<Path> files = Files.walk(path)) {
      List<Path> found =
          files
              .filter(file -> file.toString().endsWith(".yaml"))
              .filter(file -> !file.toString().contains("/target/"))
              .sorted()
              .toList();
      if (found.isEmpty()) {
        throw INVALID_INPUT.exception("No scenario (.yaml) found in '%s'.", path);
      }
      return found;
    } catch (IOException e) {
      throw AdminException.cannotRead(path, e);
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
        output.console.error("... scenario " + number + " of " + of + ", step " + step);
      }
    }
  }
}
