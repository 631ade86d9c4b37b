package io.rulemaker.scenarios;

import static io.rulemaker.scenarios.ActionReader.ms;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.rulemaker.cib.value.Dates;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.Scenario.Quorum;
import io.rulemaker.scenarios.Scenario.Step;
import io.rulemaker.scenarios.StepAction.Configure;
import io.rulemaker.scenarios.StepAction.During;
import io.rulemaker.scenarios.StepAction.UsePolicies;
import io.rulemaker.scenarios.WrittenInvariants.Position;
import io.rulemaker.simulator.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads scenario files. The format is described in {@code scenarios/README.md}. Paths in a scenario
 * are relative to its file.
 */
public final class ScenarioReader {
  private record Written(
      String title,
      String cluster,
      List<String> policies,
      Map<String, String> inlinePolicies,
      List<String> nodes,
      Quorum quorum,
      String start,
      WrittenTiming timing,
      WrittenInvariants invariants,
      List<WrittenStep> steps) {
    /** Returns the names of the files and directories that the scenario refers to. */
    Stream<String> references() {
      return Stream.concat(policyFiles(), configurationFiles());
    }

    Stream<String> policyFiles() {
      return Stream.concat(
          policies.stream(),
          actions()
              .flatMap(
                  each -> each instanceof UsePolicies use ? use.files().stream() : Stream.empty()));
    }

    Stream<String> configurationFiles() {
      Stream<String> changes =
          actions()
              .flatMap(
                  each ->
                      each instanceof Configure change
                          ? Stream.of(change.document())
                          : Stream.empty());
      return Stream.concat(Stream.ofNullable(cluster), changes).filter(each -> !isDocument(each));
    }

    private Stream<StepAction> actions() {
      return steps.stream().flatMap(step -> step.actions().stream()).flatMap(Written::withEvents);
    }

    private static Stream<StepAction> withEvents(StepAction action) {
      return action instanceof During during
          ? during.events().stream().flatMap(Written::withEvents)
          : Stream.of(action);
    }
  }

  private record WrittenTiming(
      Duration operation, Duration monitor, Duration fencing, Duration loss, Duration reboot) {}

  @JsonDeserialize(using = ActionReader.class)
  record WrittenStep(String title, List<StepAction> actions, WrittenExpectations expect) {}

  private ScenarioReader() {}

  /**
   * Reads a scenario file.
   *
   * @throws ScenarioException with one line for each mistake, as {@code file:line: problem; remedy}
   */
  public static Scenario read(Path path) throws ScenarioException {
    return read(path, file -> {});
  }

  /**
   * Like {@link #read(Path)}, but also reports the other files and directories that a replay needs.
   *
   * @param references receives each path before it is read, even if it does not exist
   */
  public static Scenario read(Path path, Consumer<Path> references) throws ScenarioException {
    YamlFile yaml;
    try {
      yaml = RepeatedSteps.expand(path, ForeignFiles.readYaml(path));
    } catch (YamlException e) {
      throw new ScenarioException(e.getMessage(), e);
    }
    try {
      Written written = yaml.bind(Written.class);
      written.references().map(path.toAbsolutePath()::resolveSibling).forEach(references);
      Scenario scenario = toScenario(path, written, yaml);
      if (scenario.steps().isEmpty() && scenario.invariants().isEmpty()) {
        throw yaml.invalid("/steps", "is required; list at least one step");
      }
      return scenario;
    } catch (YamlException e) {
      throw InvalidSteps.report(path, yaml, e);
    }
  }

  /** Binds a document that contains only the value of a scenario's {@code invariants} key. */
  public static List<Invariant> bindInvariants(String file, YamlFile yaml) throws YamlException {
    return yaml.bind(WrittenInvariants.class).toInvariants(new Position(file, yaml, ""));
  }

  /** Binds a document that contains only the actions of a step. Its errors cite {@code line}. */
  public static Step bindStep(YamlFile yaml, int line) throws YamlException {
    WrittenStep step = yaml.bind(WrittenStep.class);
    return new Step(line, step.title(), step.actions(), List.of());
  }

  /** Returns whether a scenario value is an inline configuration rather than a file name. */
  public static boolean isDocument(String word) {
    return word.stripLeading().startsWith("<") || word.contains("\n");
  }

  /**
   * Binds the document of a scenario file. Unlike {@link #read(Path)}, accepts one without steps.
   */
  public static Scenario bind(Path file, YamlFile yaml) throws YamlException {
    return toScenario(file, yaml.bind(Written.class), yaml);
  }

  private static Scenario toScenario(Path file, Written written, YamlFile yaml)
      throws YamlException {
    String cluster = written.cluster();
    if (cluster == null || cluster.isEmpty()) {
      throw yaml.invalid("/cluster", "is required; specify a CIB file or an inline configuration");
    }
    boolean inline = isDocument(cluster);
    if (!inline && !Files.isReadable(file.toAbsolutePath().resolveSibling(cluster))) {
      throw yaml.error(
          "/cluster",
          "cannot read '" + cluster + "'; specify a path relative to the scenario file");
    }
    rejectIneffectiveSettings(written, yaml);
    rejectForeignFiles(file.toAbsolutePath().getParent(), written, yaml);
    return new Scenario(
        file.toString(),
        Objects.requireNonNullElse(written.title(), file.toString()),
        inline ? cluster : null,
        inline ? file + ":" + yaml.line("/cluster") : resolve(file, cluster),
        written.policies().stream().map(policy -> resolve(file, policy)).toList(),
        written.inlinePolicies().entrySet().stream()
            .map(each -> new PolicySource(each.getKey(), each.getValue()))
            .toList(),
        written.nodes(),
        written.quorum(),
        start(written.start(), yaml),
        timing(written.timing()),
        written.invariants() == null
            ? List.of()
            : written.invariants().toInvariants(new Position(file.toString(), yaml, "/invariants")),
        steps(written.steps(), yaml));
  }

  private static void rejectForeignFiles(Path directory, Written written, YamlFile yaml)
      throws YamlException {

    Function<String, Stream<Path>> paths = name -> readings(directory.resolve(name));
    Optional<String> problem =
        Stream.concat(
                written
                    .policyFiles()
                    .flatMap(paths)
                    .map(path -> ForeignFiles.policyProblem(path, directory)),
                written
                    .configurationFiles()
                    .flatMap(paths)
                    .map(path -> ForeignFiles.configurationProblem(path, directory)))
            .flatMap(Optional::stream)
            .findFirst();
    if (problem.isPresent()) {
      throw yaml.error("", problem.get());
    }
  }

  /** Some readers normalize a path, which changes its meaning after a symbolic link. */
  private static Stream<Path> readings(Path path) {
    try {
      if (path.toRealPath().equals(path.normalize().toRealPath())) {
        return Stream.of(path);
      }
    } catch (IOException e) {
      // One of the two may still exist.
    }
    return Stream.of(path, path.normalize()).distinct();
  }

  private static void rejectIneffectiveSettings(Written written, YamlFile yaml)
      throws YamlException {
    if (written.nodes().isEmpty() && yaml.has("/nodes")) {
      throw yaml.invalid("/nodes", "is empty; list a node, or remove the key to start all nodes");
    }
    if (yaml.has("/quorum/tie-breaker") && !written.quorum().autoTieBreaker()) {
      throw yaml.invalid("/quorum/tie-breaker", "requires 'auto-tie-breaker: true'");
    }
  }

  private static String resolve(Path file, String name) {
    return file.toAbsolutePath().resolveSibling(name).normalize().toString();
  }

  private static Instant start(String text, YamlFile yaml) throws YamlException {
    if (text == null) {
      return null;
    }
    // A time without a date would depend on the day of the replay.
    OptionalLong seconds =
        text.matches("\\d{4}-.*") ? Dates.parse(text, 0, ZoneOffset.UTC) : OptionalLong.empty();
    if (seconds.orElse(0) <= 0) {
      throw yaml.invalid(
          "/start", "must be a date such as 2026-03-02T07:55Z, but is '" + text + "'");
    }
    return Instant.ofEpochSecond(seconds.getAsLong());
  }

  private static Timing timing(WrittenTiming written) {
    Timing usual = Timing.USUAL;
    if (written == null) {
      return usual;
    }
    return new Timing(
        ms(written.operation(), usual.operationMs()),
        ms(written.monitor(), usual.monitorMs()),
        ms(written.fencing(), usual.fencingMs()),
        ms(written.loss(), usual.lossMs()),
        ms(written.reboot(), usual.rebootMs()));
  }

  static List<Expectation> expectations(WrittenStep step, YamlFile yaml, String at)
      throws YamlException {
    return step.expect() == null ? List.of() : step.expect().toExpectations(yaml, at + "/expect");
  }

  static List<Step> steps(List<WrittenStep> written, YamlFile yaml) throws YamlException {
    List<Step> steps = new ArrayList<>();
    for (WrittenStep step : written) {
      String at = "/steps/" + steps.size();
      List<Expectation> expected = expectations(step, yaml, at);
      if (step.actions().isEmpty() && expected.isEmpty()) {
        throw yaml.error(
            at, "the step has no action and no expectation; add one or remove the step");
      }
      steps.add(new Step(yaml.line(at), step.title(), step.actions(), expected));
    }
    return steps;
  }
}
