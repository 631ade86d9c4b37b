package io.rulemaker.scenarios.explore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshPrinter;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.common.yaml.YamlWriter;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.ForeignFiles;
import io.rulemaker.scenarios.InvalidSteps;
import io.rulemaker.scenarios.Invariant;
import io.rulemaker.scenarios.RepeatedSteps;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.Scenario.Step;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.replay.ScenarioInput;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The common setup of all runs of a search: a cluster, its invariants, and the steps that precede
 * the random ones. It is kept as a scenario document that refers to no other file.
 */
public final class StartingPoint {
  private static final String INVARIANTS = "invariants";
  private static final String DEFAULTS = "{no-oscillation: true, no-needless-outage: true}";

  private static final List<String> TIMESTAMPS =
      List.of("execution-date", "in_ccm", "last-rc-change");

  private final Path file;
  private final ObjectNode settings;
  private final List<ObjectNode> steps = new ArrayList<>();
  private final Scenario scenario;

  /** The invariants of a search, in the syntax of a scenario's {@code invariants} key. */
  public record Invariants(String file, YamlFile yaml) {}

  private StartingPoint(Path file, ObjectNode document, Scenario original, Invariants given)
      throws YamlException, ScenarioException {
    this.file = file;
    this.settings = document;
    for (JsonNode step : document.path("steps")) {
      addStep((ObjectNode) step);
    }
    document.remove(List.of("title", "policies", "inline-policies", "steps"));
    List<Invariant> invariants = invariants(original, given);
    List<Step> actions =
        original.steps().stream()
            .filter(step -> !step.actions().isEmpty())
            .map(step -> new Step(step.line(), step.name(), step.actions(), List.of()))
            .toList();
    this.scenario = original.with(invariants, actions);
  }

  /**
   * Starts from a cluster. Its policies must be passed to the {@link Explorer}.
   *
   * @param invariants the invariants, or null for the defaults
   */
  public static StartingPoint ofCluster(Element cib, Invariants invariants)
      throws YamlException, ScenarioException {
    Path name = Path.of("cluster");
    Element copy = cib.copy();
    startAfterHistory(copy);
    copy.getOrCreateChild("configuration").removeChildren(section -> section.is("policies"));
    ObjectNode document = JsonNodeFactory.instance.objectNode().put("cluster", text(copy));
    YamlFile yaml = new YamlFile(name.toString(), YamlWriter.document(document));
    return new StartingPoint(name, document, ScenarioReader.bind(name, yaml), invariants);
  }

  /**
   * Starts from the state after the steps of a scenario. Its expectations are not checked.
   *
   * @param invariants the invariants, or null for those of the scenario or the defaults
   */
  public static StartingPoint ofScenario(Path file, Invariants invariants)
      throws YamlException, ScenarioException {
    YamlFile yaml = RepeatedSteps.expand(file, ForeignFiles.readYaml(file));
    Scenario scenario;
    try {
      scenario = ScenarioReader.bind(file, yaml);
    } catch (YamlException e) {
      throw ScenarioInput.withUnknownNames(InvalidSteps.report(file, yaml, e));
    }
    if (invariants != null && yaml.has("/" + INVARIANTS)) {
      throw yaml.invalid("/" + INVARIANTS, "conflicts with --invariants; specify only one");
    }
    ObjectNode document = (ObjectNode) yaml.tree();
    if (scenario.cluster() == null) {
      document.put("cluster", text(ScenarioInput.cib(scenario.clusterName(), null)));
    }
    if (document.path("steps").isObject()) {
      document.set("steps", document.arrayNode().add(document.get("steps")));
    }
    return new StartingPoint(file, document, scenario, invariants);
  }

  /**
   * Starts the simulated clock at the latest timestamp in the status. With an earlier clock, new
   * operations would appear older than the recorded failures and would not supersede them.
   */
  private static void startAfterHistory(Element cib) {
    cib.findAll(element -> true).stream()
        .flatMap(element -> TIMESTAMPS.stream().map(name -> element.get(name, "")))
        .filter(value -> value.matches("\\d{9,12}"))
        .max(Comparator.comparingLong(Long::parseLong))
        .ifPresent(latest -> cib.set("execution-date", latest));
  }

  private void addStep(ObjectNode step) throws ScenarioException {
    step.remove(List.of("step", "expect"));
    String configuration = step.path("configure").asText();
    if (step.has("configure") && !ScenarioReader.isDocument(configuration)) {
      Path other = file.toAbsolutePath().resolveSibling(configuration);
      step.put("configure", text(ScenarioInput.cib(other.toString(), null)));
    }
    if (step.has("policies")) {
      JsonNode names = step.get("policies");
      ArrayNode paths = step.putArray("policies");
      (names.isArray() ? names : List.of(names))
          .forEach(
              name -> paths.add(file.toAbsolutePath().resolveSibling(name.asText()).toString()));
    }
    if (!step.isEmpty()) {
      steps.add(step);
    }
  }

  private List<Invariant> invariants(Scenario original, Invariants given) throws YamlException {
    if (settings.path(INVARIANTS).isObject()) {
      return original.invariants();
    }
    Invariants chosen =
        given != null ? given : new Invariants("defaults", new YamlFile("defaults", DEFAULTS));
    List<Invariant> invariants = ScenarioReader.bindInvariants(chosen.file(), chosen.yaml());
    settings.set(INVARIANTS, chosen.yaml().tree());
    return invariants;
  }

  /**
   * Formats a cluster in crmsh syntax, or as XML if it contains something that crmsh cannot
   * express. Removes its integrations and users, which are not simulated and may contain
   * credentials.
   */
  private static String text(Element cib) {
    Element configuration = cib.getOrCreateChild("configuration");
    configuration.removeChildren(section -> section.is(Integration.SECTION));
    ConsoleSettings.removeFrom(configuration);
    boolean needsXml =
        !cib.childrenOf("status").isEmpty()
            || cib.has("execution-date")
            || !ConfiguredPolicies.of(cib).isEmpty();
    return needsXml ? CibWriter.write(cib) : new CrmshPrinter(configuration).all();
  }

  /** Returns the scenario that precedes the random steps. */
  public Scenario scenario() {
    return scenario;
  }

  /** Returns the steps of {@link #scenario} as unparsed YAML nodes. */
  List<ObjectNode> steps() {
    return steps;
  }

  /** Returns the text of a self-contained scenario file with the given steps. */
  String write(String title, List<PolicySource> policies, List<ObjectNode> allSteps) {
    ObjectNode document = settings.objectNode().put("title", title);
    // Write the steps first, because they are short and are the part that readers need most.
    if (!allSteps.isEmpty()) {
      document.putArray("steps").addAll(allSteps);
    }
    document.set(INVARIANTS, settings.get(INVARIANTS));
    document.setAll(settings);
    for (PolicySource policy : policies) {
      ObjectNode inline = document.withObjectProperty("inline-policies");
      String name = policy.name();
      inline.put(inline.has(name) ? policy.file() : name, policy.text());
    }
    return YamlWriter.document(document);
  }
}
