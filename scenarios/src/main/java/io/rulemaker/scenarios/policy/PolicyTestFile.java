package io.rulemaker.scenarios.policy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.common.yaml.WrittenDuration;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.fact.DecisionTime;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.scenarios.ForeignFiles;
import io.rulemaker.scheduler.place.ClockFacts;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A file of policy test cases. Each case has a {@code name}, input facts ({@code given}), expected
 * conclusions ({@code expect}) and forbidden conclusions ({@code never}). Only the fields listed in
 * a conclusion are compared. A case can set the {@code time} of the decision, and an event can
 * specify how long {@code ago} it happened.
 */
public final class PolicyTestFile {
  private static final ObjectMapper FACTS = new ObjectMapper();

  /** The time of a case that has events but specifies no time. */
  private static final String DEFAULT_TIME = "2026-01-01T00:00:00Z";

  private static final String AGO = "ago";
  private static final String TIMESTAMP = "timestamp";

  private final YamlFile yaml;
  private final Case[] cases;

  private record Case(
      String name,
      String time,
      List<JsonNode> given,
      List<JsonNode> expect,
      List<JsonNode> never) {}

  /** Reads a test file. On failure, the exception message is a single line for the user. */
  public PolicyTestFile(Path file) throws YamlException {
    this.yaml = ForeignFiles.readYaml(file);
    this.cases = yaml.bindAsText(Case[].class);
    if (cases.length == 0 || Arrays.asList(cases).contains(null)) {
      throw yaml.error("", "expected a list of test cases with 'name', 'given' and 'expect'");
    }
  }

  /**
   * The outcome of one test case.
   *
   * @param failures the unmet expectations, one line each; empty if the case passed
   * @param concluding the rules that drew at least one conclusion
   */
  public record Outcome(String name, List<String> failures, Set<Derivation> concluding) {}

  /** Runs all cases against the custom policies of a policy set. */
  public List<Outcome> run(PolicySet policies) throws YamlException {
    PossibleNames names = new PossibleNames(policies);
    List<Outcome> outcomes = new ArrayList<>();
    for (int i = 0; i < cases.length; i++) {
      String name = Objects.requireNonNullElse(cases[i].name(), "case " + (i + 1));
      outcomes.add(run(name, cases[i], "/" + i, policies, names));
    }
    for (int i = 0; i < cases.length; i++) {
      Outcome outcome = outcomes.get(i);
      if (outcome.failures().isEmpty()) {
        outcomes.set(
            i,
            new Outcome(
                outcome.name(), unknownNames(cases[i], "/" + i, names), outcome.concluding()));
      }
    }
    return outcomes;
  }

  /** Reports the impossible names in {@code never}. One in {@code expect} fails by itself. */
  private List<String> unknownNames(Case test, String at, PossibleNames names)
      throws YamlException {
    List<String> problems = new ArrayList<>();
    for (int i = 0; i < test.never().size(); i++) {
      String item = at + "/never/" + i;
      Wanted never = wanted(item, test.never().get(i));
      for (Map.Entry<String, JsonNode> value : never.values().properties()) {
        List<Optional<String>> found = new ArrayList<>();
        value
            .getValue()
            .fieldNames()
            .forEachRemaining(node -> found.add(names.problem(never.type(), "node", node)));
        if (value.getValue().isTextual() && !isEnum(never.type(), value.getKey())) {
          found.add(names.problem(never.type(), value.getKey(), value.getValue().asText()));
        }
        found.stream()
            .flatMap(Optional::stream)
            .forEach(problem -> problems.add("line " + yaml.line(item) + ": " + problem));
      }
    }
    return problems;
  }

  private static boolean isEnum(Class<?> type, String component) {
    return Stream.of(type.getRecordComponents())
        .anyMatch(each -> each.getName().equals(component) && each.getType().isEnum());
  }

  private Outcome run(String name, Case test, String at, PolicySet policies, PossibleNames names)
      throws YamlException {
    if (test.expect().isEmpty() && test.never().isEmpty()) {
      throw yaml.error(at, "the test case checks nothing; add 'expect' or 'never'");
    }
    List<Object> facts = facts(test, at);
    names.addAll(facts);
    Conclusions conclusions;
    try {
      conclusions = conclusions(policies, facts);
    } catch (PolicyFailure failure) {
      return new Outcome(name, List.of(failure.getMessage()), Set.of());
    }
    List<String> failures = new ArrayList<>();
    for (int i = 0; i < test.expect().size(); i++) {
      Wanted wanted = wanted(at + "/expect/" + i, test.expect().get(i));
      List<?> concluded = conclusions.of(wanted.type());
      names.addAll(concluded);
      if (concluded.stream().noneMatch(wanted::matches)) {
        failures.add("expected " + wanted + ", concluded " + concluded);
      }
    }
    for (int i = 0; i < test.never().size(); i++) {
      Wanted never = wanted(at + "/never/" + i, test.never().get(i));
      List<?> concluded = conclusions.of(never.type()).stream().filter(never::matches).toList();
      if (!concluded.isEmpty()) {
        failures.add("expected no " + never + ", concluded " + concluded);
      }
    }
    return new Outcome(name, failures, conclusions.rules());
  }

  /**
   * Reads an item of {@code expect} or {@code never}. Rejects a component or value that no
   * conclusion can have, because {@code never} would accept it without checking anything.
   */
  private Wanted wanted(String at, JsonNode item) throws YamlException {
    if (item.isTextual()) {
      return new Wanted(conclusionType(at, item.asText()), FACTS.createObjectNode());
    }
    Map.Entry<String, JsonNode> entry = onlyEntry(at, item);
    Class<? extends Record> type = conclusionType(at, entry.getKey());
    Map<String, Type> components = new TreeMap<>();
    Stream.of(type.getRecordComponents())
        .forEach(each -> components.put(each.getName(), each.getGenericType()));
    if (type == LocationScore.class) {
      components.putAll(Map.of("node", String.class, "score", int.class));
    }
    ObjectNode typed = FACTS.createObjectNode();
    for (Map.Entry<String, JsonNode> value : entry.getValue().properties()) {
      if (!components.containsKey(value.getKey())) {
        throw yaml.error(at, YamlFile.unknown("component", value.getKey(), components.keySet()));
      }
      try {
        Object parsed =
            FACTS.treeToValue(
                value.getValue(), FACTS.constructType(components.get(value.getKey())));
        typed.set(value.getKey(), FACTS.valueToTree(parsed));
      } catch (JsonProcessingException e) {
        throw invalidValue(at, entry.getKey(), value.getKey(), value.getValue());
      }
    }
    return new Wanted(type, typed);
  }

  private YamlException invalidValue(String at, String type, String component, JsonNode value) {
    return yaml.error(
        at,
        "invalid value '%s' for '%s' of %s; see docs/reference/vocabulary.md"
            .formatted(value.asText(), component, type));
  }

  private List<Object> facts(Case test, String at) throws YamlException {
    DecisionTime time = time(test, at);
    List<Object> facts = new ArrayList<>();
    for (JsonNode given : test.given()) {
      facts.add(fact(at + "/given/" + facts.size(), given, time.epochSeconds() * 1000));
    }
    boolean timed = test.time() != null || facts.stream().anyMatch(ClusterEvent.class::isInstance);
    if (timed && !facts.contains(time)) {
      facts.add(time);
    }
    return GivenFacts.withImplied(facts);
  }

  /** Returns the time of a case, from its {@code time} key or its {@code DecisionTime} fact. */
  private DecisionTime time(Case test, String at) throws YamlException {
    for (int i = 0; i < test.given().size(); i++) {
      if (test.given().get(i).has(DecisionTime.class.getSimpleName())) {
        if (test.time() != null) {
          throw yaml.error(at + "/time", "specify either 'time' or a DecisionTime fact, not both");
        }
        return (DecisionTime) fact(at + "/given/" + i, test.given().get(i), 0);
      }
    }
    try {
      OffsetDateTime time =
          OffsetDateTime.parse(Objects.requireNonNullElse(test.time(), DEFAULT_TIME));
      return ClockFacts.decisionTime(time.toEpochSecond(), time.getOffset());
    } catch (DateTimeParseException e) {
      throw yaml.error(
          at + "/time",
          "invalid time '%s'; expected a date, time and offset, such as 2026-01-05T22:30:00+01:00"
              .formatted(test.time()));
    }
  }

  /**
   * Converts an event's {@code ago} key to a timestamp. An event with neither {@code ago} nor a
   * timestamp happens at {@code nowMs}.
   */
  private void setTimestamp(String at, ObjectNode event, long nowMs) throws YamlException {
    JsonNode ago = event.remove(AGO);
    if (ago != null && event.has(TIMESTAMP)) {
      throw yaml.error(at, "specify either 'ago' or 'timestamp', not both");
    }
    long agoMs =
        ago == null ? 0 : WrittenDuration.parse(ago.asText()).map(Duration::toMillis).orElse(-1L);
    if (agoMs < 0 || agoMs >= ClusterEvent.RETENTION.toMillis()) {
      throw yaml.error(
          at,
          "invalid value '%s' for 'ago'; expected a duration of less than %s days, such as 90s or 2h"
              .formatted(ago.asText(), ClusterEvent.RETENTION.toDays()));
    }
    if (!event.has(TIMESTAMP)) {
      event.put(TIMESTAMP, nowMs - agoMs);
    } else if (event.get(TIMESTAMP).asLong() >= nowMs + 1000) {
      throw yaml.error(at, "the event is later than the test case; use 'ago', or set 'time'");
    }
  }

  /**
   * Evaluates the custom rules. Also evaluates the built-in rules of every phase in which a custom
   * policy overrides them.
   */
  private static Conclusions conclusions(PolicySet policies, List<Object> facts) {
    Conclusions conclusions = policies.deriveUser(facts);
    for (Phase phase : Phase.values()) {
      if (policies.user().stream().anyMatch(user -> !user.changes(phase).isEmpty())) {
        conclusions.addAll(policies.derive(phase, facts));
      }
    }
    return conclusions;
  }

  private Map.Entry<String, JsonNode> onlyEntry(String at, JsonNode node) throws YamlException {
    if (!node.isObject() || node.size() != 1) {
      throw yaml.error(at, "expected one 'Record: {component: value}', but found '" + node + "'");
    }
    Map.Entry<String, JsonNode> entry = node.properties().iterator().next();
    if (!entry.getValue().isObject()) {
      throw yaml.error(
          at,
          "'%1$s' must be a mapping of its components, but is %2$s; write '%1$s: {component: value}'"
              .formatted(entry.getKey(), entry.getValue()));
    }
    return entry;
  }

  private Object fact(String at, JsonNode given, long nowMs) throws YamlException {
    Map.Entry<String, JsonNode> entry = onlyEntry(at, given);
    Class<? extends Record> type = type(at, entry.getKey());
    ObjectNode values = FACTS.createObjectNode();
    for (RecordComponent component : type.getRecordComponents()) {
      if (component.getType() == String.class) {
        values.put(component.getName(), "");
      }
    }
    if (type == Running.class) {
      values.put("role", ResourceRole.STARTED.name());
    }
    values.setAll((ObjectNode) entry.getValue());
    if (ClusterEvent.class.isAssignableFrom(type)) {
      setTimestamp(at, values, nowMs);
    }
    try {
      return FACTS.treeToValue(values, type);
    } catch (UnrecognizedPropertyException e) {
      throw yaml.error(
          at, YamlFile.unknown("component", e.getPropertyName(), e.getKnownPropertyIds()));
    } catch (JsonProcessingException e) {
      String component =
          e instanceof JsonMappingException where && !where.getPath().isEmpty()
              ? where.getPath().get(0).getFieldName()
              : "";
      throw invalidValue(at, entry.getKey(), component, values.path(component));
    }
  }

  private Class<? extends Record> conclusionType(String at, String name) throws YamlException {
    Class<? extends Record> type = type(at, name);
    if (Vocabulary.FACTS.contains(type)) {
      throw yaml.error(
          at, "'" + name + "' is an input fact, which no rule concludes; specify a conclusion");
    }
    return type;
  }

  private Class<? extends Record> type(String at, String name) throws YamlException {
    // Tests of overrides may still use the former name of OnFailSetting.
    return Vocabulary.ofBuiltInRules(name.equals("FailedOperation") ? "OnFailSetting" : name)
        .orElseThrow(
            () ->
                yaml.error(at, "unknown record '" + name + "'; see docs/reference/vocabulary.md"));
  }

  /** A conclusion in {@code expect} or {@code never}, with the values that it must have. */
  private record Wanted(Class<? extends Record> type, JsonNode values) {
    boolean matches(Object conclusion) {
      ObjectNode actual = FACTS.valueToTree(conclusion);
      if (conclusion instanceof LocationScore location && !location.scores().isEmpty()) {
        return location.scores().entrySet().stream()
            .anyMatch(
                each -> hasValues(actual.put("node", each.getKey()).put("score", each.getValue())));
      }
      if (conclusion instanceof NodeBan ban && ban.node().isEmpty()) {
        // This ban applies to every node.
        actual.put("node", values.path("node").asText());
      }
      return hasValues(actual);
    }

    /** Compares the listed components. Nested objects and lists must match exactly. */
    private boolean hasValues(JsonNode actual) {
      for (Map.Entry<String, JsonNode> component : values.properties()) {
        JsonNode wanted = component.getValue();
        JsonNode value = actual.get(component.getKey());
        if (value == null
            || !value.asText().equals(wanted.asText())
            || (value.isContainerNode() && !value.toString().equals(wanted.toString()))) {
          return false;
        }
      }
      return true;
    }

    @Override
    public String toString() {
      return type.getSimpleName() + (values.isEmpty() ? "" : " " + values);
    }
  }
}
