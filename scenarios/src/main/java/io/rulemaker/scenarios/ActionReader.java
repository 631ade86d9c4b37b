package io.rulemaker.scenarios;

import static com.google.common.base.Strings.nullToEmpty;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.scenarios.ScenarioReader.WrittenStep;
import io.rulemaker.scenarios.StepAction.Backup;
import io.rulemaker.scenarios.StepAction.Ban;
import io.rulemaker.scenarios.StepAction.BreakFencing;
import io.rulemaker.scenarios.StepAction.BreakService;
import io.rulemaker.scenarios.StepAction.ChangeTickets;
import io.rulemaker.scenarios.StepAction.CleanUp;
import io.rulemaker.scenarios.StepAction.Clear;
import io.rulemaker.scenarios.StepAction.Configure;
import io.rulemaker.scenarios.StepAction.Cut;
import io.rulemaker.scenarios.StepAction.DiskContent;
import io.rulemaker.scenarios.StepAction.Disturb;
import io.rulemaker.scenarios.StepAction.DisturbanceType;
import io.rulemaker.scenarios.StepAction.During;
import io.rulemaker.scenarios.StepAction.FailOperation;
import io.rulemaker.scenarios.StepAction.FillDisks;
import io.rulemaker.scenarios.StepAction.FlapLinks;
import io.rulemaker.scenarios.StepAction.Freeze;
import io.rulemaker.scenarios.StepAction.Heal;
import io.rulemaker.scenarios.StepAction.JoinNodes;
import io.rulemaker.scenarios.StepAction.LeaveNodes;
import io.rulemaker.scenarios.StepAction.LoseNodes;
import io.rulemaker.scenarios.StepAction.Move;
import io.rulemaker.scenarios.StepAction.RebootNodes;
import io.rulemaker.scenarios.StepAction.Recover;
import io.rulemaker.scenarios.StepAction.Repair;
import io.rulemaker.scenarios.StepAction.ReplaceDisks;
import io.rulemaker.scenarios.StepAction.SetConnectivity;
import io.rulemaker.scenarios.StepAction.SetMeta;
import io.rulemaker.scenarios.StepAction.SetNodeAttribute;
import io.rulemaker.scenarios.StepAction.SetParameters;
import io.rulemaker.scenarios.StepAction.SetProperties;
import io.rulemaker.scenarios.StepAction.SetTransientAttribute;
import io.rulemaker.scenarios.StepAction.SlowDisks;
import io.rulemaker.scenarios.StepAction.SlowDown;
import io.rulemaker.scenarios.StepAction.StepClocks;
import io.rulemaker.scenarios.StepAction.UsePolicies;
import io.rulemaker.scenarios.StepAction.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Deserializes a scenario step. Each keyword determines the type of its value, and actions keep
 * their order in the file.
 */
final class ActionReader extends JsonDeserializer<WrittenStep> {
  private static final Map<String, Keyword> KEYWORDS = keywords();

  /**
   * Parses the value of a keyword into an action. Throws IllegalArgumentException if the value is
   * invalid.
   */
  private interface Keyword {
    StepAction read(JsonParser parser) throws IOException;
  }

  private record Link(List<String> from, List<String> to, boolean oneWay) {}

  private record Uplink(List<String> node, String resource) {}

  private record Delay(List<String> node, Duration by) {}

  private record Flap(List<String> node, Duration down, Duration up) {}

  private record Disturbance(
      String type, List<String> node, @JsonProperty("for") Duration length) {}

  private record ClockStep(List<String> node, Duration forward, Duration back) {}

  private record TransientAttribute(String node, String name, String value) {}

  private record NodeAttribute(List<String> node, String name, String value) {}

  private record Crash(String resource, String node, Integer rc) {}

  private record Failure(
      String resource, String node, String operation, Integer rc, String reason, Integer times) {}

  private record Hang(String resource, String node, String operation, Integer times) {}

  private record Scope(String resource, String node) {}

  private record Destination(String resource, String to) {}

  private record Exclusion(String resource, String node, Duration lifetime) {}

  private record Parameters(String resource, Map<String, String> set) {}

  private record Properties(Map<String, String> values) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Properties {
      values.replaceAll((name, value) -> nullToEmpty(value));
    }
  }

  @Override
  public WrittenStep deserialize(JsonParser parser, DeserializationContext context)
      throws IOException {
    if (!parser.hasToken(JsonToken.START_OBJECT)) {
      throw JsonMappingException.from(parser, "a step must be a mapping, such as 'wait: 10s'");
    }
    String title = null;
    WrittenExpectations expect = null;
    List<StepAction> actions = new ArrayList<>();
    for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
      parser.nextToken();
      try {
        switch (key) {
          case "step" -> title = parser.readValueAs(String.class);
          case "expect" -> expect = value(parser, WrittenExpectations.class);
          case "steps" -> throw new IllegalArgumentException("requires 'for-each' beside it");
          default -> actions.add(keyword(key, parser).read(parser));
        }
      } catch (IllegalArgumentException e) {
        throw JsonMappingException.wrapWithPath(
            JsonMappingException.from(parser, "'" + key + "': " + e.getMessage()), this, key);
      } catch (JsonMappingException e) {
        throw JsonMappingException.wrapWithPath(e, this, key);
      }
    }
    return new WrittenStep(title, actions, expect);
  }

  private static Keyword keyword(String key, JsonParser parser) throws JsonMappingException {
    if (KEYWORDS.containsKey(key)) {
      return KEYWORDS.get(key);
    }
    List<String> valid = new ArrayList<>(KEYWORDS.keySet());
    valid.addAll(List.of("step", "expect", "for-each", "steps"));
    throw JsonMappingException.from(parser, YamlFile.unknown("key", key, valid));
  }

  private static Map<String, Keyword> keywords() {
    Map<String, Keyword> words = new HashMap<>();
    words.put("node-lost", nodes(LoseNodes::new));
    words.put("node-joined", nodes(JoinNodes::new));
    words.put("node-leaves", nodes(LeaveNodes::new));
    words.put("node-reboots", nodes(RebootNodes::new));
    words.put("node-isolated", nodes(n -> new Cut(n, List.of(), false)));
    words.put("cut", either(words.get("node-isolated"), Link.class, ActionReader::cut));
    words.put("heal", nodes(n -> new Heal(n.equals(List.of("all")) ? List.of() : n)));
    words.put("slow", as(Delay.class, ActionReader::slowDown));
    words.put("link-flaps", as(Flap.class, ActionReader::flap));
    words.put("disturbance", as(Disturbance.class, ActionReader::disturb));
    words.put("connectivity-lost", connectivity(true));
    words.put("connectivity-restored", connectivity(false));
    words.put("clock-step", as(ClockStep.class, ActionReader::stepClocks));
    words.put("host-frozen", nodes(n -> new Freeze(n, /* host= */ true, /* frozen= */ true)));
    words.put("service-frozen", nodes(n -> new Freeze(n, /* host= */ false, /* frozen= */ true)));
    words.put("thawed", nodes(n -> new Freeze(n, /* host= */ true, /* frozen= */ false)));
    words.put("fencing-fails", nodes(n -> new BreakFencing(n, true)));
    words.put("fencing-works", nodes(n -> new BreakFencing(n, false)));

    words.put("disk-full", nodes(n -> new FillDisks(n, true)));
    words.put("disk-works", nodes(n -> new FillDisks(n, false)));
    words.put(
        "disk-slow",
        as(Delay.class, v -> new SlowDisks(required("node", v.node), ms(v.by, 1_000))));
    words.put("backup", text(Backup::new));
    words.put("recover", text(Recover::new));
    words.put("wipe", nodes(n -> new ReplaceDisks(n, DiskContent.EMPTY)));
    words.put("restore", nodes(n -> new ReplaceDisks(n, DiskContent.RESTORED)));
    words.put("roll-back", nodes(n -> new ReplaceDisks(n, DiskContent.IMAGE)));

    words.put("standby", nodes(n -> new SetNodeAttribute(n, "standby", "on")));
    words.put("online", nodes(n -> new SetNodeAttribute(n, "standby", "off")));
    words.put("maintenance", nodes(n -> new SetNodeAttribute(n, "maintenance", "true")));
    words.put("ready", nodes(n -> new SetNodeAttribute(n, "maintenance", "false")));
    words.put("attribute", as(TransientAttribute.class, ActionReader::transientAttribute));
    words.put("node-attribute", as(NodeAttribute.class, ActionReader::nodeAttribute));

    Keyword crash = text(resource -> crash(new Crash(resource, null, null)));
    words.put("service-fails", either(crash, Crash.class, ActionReader::crash));
    words.put("operation-fails", as(Failure.class, v -> fail(v, false)));
    words.put("operation-hangs", as(Hang.class, ActionReader::hang));
    words.put("repair", scope(v -> new Repair(v.resource, v.node)));
    words.put("cleanup", scope(v -> new CleanUp(v.resource, v.node, true)));
    words.put("refresh", scope(v -> new CleanUp(v.resource, v.node, false)));

    Keyword moveAway = text(resource -> new Move(resource, null));
    words.put(
        "move",
        either(moveAway, Destination.class, v -> new Move(required("resource", v.resource), v.to)));
    words.put("ban", as(Exclusion.class, ActionReader::ban));
    words.put("clear", text(Clear::new));
    words.put("start", resources(r -> new SetMeta(r, "target-role", "Started")));
    words.put("stop", resources(r -> new SetMeta(r, "target-role", "Stopped")));
    words.put("manage", resources(r -> new SetMeta(r, "is-managed", "true")));
    words.put("unmanage", resources(r -> new SetMeta(r, "is-managed", "false")));
    words.put("parameters", as(Parameters.class, ActionReader::parameters));

    words.put("grant", tickets(t -> new ChangeTickets(t, true, null)));
    words.put("revoke", tickets(t -> new ChangeTickets(t, false, null)));
    words.put("ticket-standby", tickets(t -> new ChangeTickets(t, null, true)));
    words.put("ticket-activate", tickets(t -> new ChangeTickets(t, null, false)));
    words.put("property", as(Properties.class, ActionReader::properties));
    words.put("configure", text(Configure::new));
    words.put(
        "policies",
        as(
            String[].class,
            files ->
                new UsePolicies(Stream.of(files).map(file -> required("file", file)).toList())));
    words.put("during", ActionReader::during);
    words.put("wait", as(Duration.class, duration -> new Wait(duration.toMillis())));
    return words;
  }

  private static StepAction during(JsonParser parser) throws IOException {
    ActionPattern action = null;
    List<StepAction> events = new ArrayList<>();
    boolean mapping = parser.hasToken(JsonToken.START_OBJECT);
    while (mapping && parser.nextFieldName() != null) {
      String key = parser.currentName();
      parser.nextToken();
      switch (key) {
        case "action" -> action = ActionPattern.parse(value(parser, String.class));
        case "during", "wait" -> throw new IllegalArgumentException("cannot contain '" + key + "'");
        default -> events.add(keyword(key, parser).read(parser));
      }
    }
    if (action == null || events.isEmpty()) {
      throw new IllegalArgumentException(
          "specify an action and an event, such as {action: start db, node-lost: n2}");
    }
    return new During(action, events);
  }

  private static StepAction cut(Link link) {
    return new Cut(required("from", link.from), required("to", link.to), link.oneWay);
  }

  private static Keyword connectivity(boolean lost) {
    return either(
        nodes(n -> new SetConnectivity(n, null, lost)),
        Uplink.class,
        v -> new SetConnectivity(required("node", v.node), v.resource, lost));
  }

  private static StepAction slowDown(Delay v) {
    return new SlowDown(required("node", v.node), required("by", v.by).toMillis());
  }

  private static StepAction parameters(Parameters v) {
    return new SetParameters(required("resource", v.resource), required("set", v.set));
  }

  private static StepAction properties(Properties v) {
    if (v.values.isEmpty()) {
      throw new IllegalArgumentException("specify a property, such as {maintenance-mode: true}");
    }
    return new SetProperties(v.values);
  }

  private static StepAction transientAttribute(TransientAttribute v) {
    return new SetTransientAttribute(
        required("node", v.node), required("name", v.name), nullToEmpty(v.value));
  }

  private static StepAction nodeAttribute(NodeAttribute v) {
    return new SetNodeAttribute(
        required("node", v.node), required("name", v.name), nullToEmpty(v.value));
  }

  private static StepAction hang(Hang v) {
    return fail(new Failure(v.resource, v.node, v.operation, null, null, v.times), true);
  }

  private static StepAction flap(Flap flap) {
    return new FlapLinks(required("node", flap.node), ms(flap.down, 2_000), ms(flap.up, 2_000));
  }

  private static StepAction disturb(Disturbance written) {
    DisturbanceType type =
        switch (required("type", written.type)) {
          case "pause" -> DisturbanceType.PAUSE;
          case "service-pause" -> DisturbanceType.SERVICE_PAUSE;
          case "blackout" -> DisturbanceType.BLACKOUT;
          default ->
              throw new IllegalArgumentException(
                  YamlFile.unknown(
                      "type", written.type, List.of("pause", "service-pause", "blackout")));
        };
    List<String> nodes = required("node", written.node);
    long forMs = ms(written.length, 0);
    if (forMs == 0) {
      throw new IllegalArgumentException("specify how long it lasts with 'for', such as 3s");
    }
    return new Disturb(type, nodes.equals(List.of("all")) ? List.of() : nodes, forMs);
  }

  private static StepAction stepClocks(ClockStep step) {
    long forwardMs = ms(step.forward, 0);
    long backMs = ms(step.back, 0);
    if ((forwardMs == 0) == (backMs == 0)) {
      throw new IllegalArgumentException("specify either 'forward' or 'back', such as 1h");
    }
    return new StepClocks(required("node", step.node), forwardMs - backMs);
  }

  private static StepAction crash(Crash crash) {
    int exitCode = requireNonNullElse(crash.rc, ExitCode.NOT_RUNNING);
    if (exitCode == ExitCode.OK) {
      throw new IllegalArgumentException("'rc' must not be 0, which means success");
    }
    return new BreakService(required("resource", crash.resource), crash.node, exitCode);
  }

  private static StepAction fail(Failure failure, boolean hangs) {
    if (!ActionPattern.OPERATIONS.contains(required("operation", failure.operation))) {
      throw new IllegalArgumentException(
          YamlFile.unknown("operation", failure.operation, ActionPattern.OPERATIONS));
    }
    if (failure.times != null && failure.times < 1) {
      throw new IllegalArgumentException("'times' must be at least 1, but is " + failure.times);
    }
    return new FailOperation(
        required("resource", failure.resource),
        failure.node,
        failure.operation,
        requireNonNullElse(failure.rc, ExitCode.ERROR),
        hangs,
        nullToEmpty(failure.reason),
        requireNonNullElse(failure.times, -1));
  }

  private static StepAction ban(Exclusion ban) {
    return new Ban(
        required("resource", ban.resource), required("node", ban.node), ms(ban.lifetime, 0));
  }

  private static <T> Keyword as(Class<T> type, Function<T, StepAction> action) {
    return parser -> action.apply(value(parser, type));
  }

  /** Returns a parser that accepts a mapping of the given type, or else uses {@code shortForm}. */
  private static <T> Keyword either(
      Keyword shortForm, Class<T> type, Function<T, StepAction> action) {
    return parser ->
        (parser.isExpectedStartObjectToken() ? as(type, action) : shortForm).read(parser);
  }

  private static Keyword text(Function<String, StepAction> action) {
    return as(String.class, action);
  }

  private static Keyword names(String kind, Function<List<String>, StepAction> action) {
    return parser -> {
      List<String> names = parser.readValueAs(new TypeReference<List<String>>() {});
      if (names != null && names.stream().anyMatch(ActionReader::isMissing)) {
        throw new IllegalArgumentException("a name in the list is empty");
      }
      return action.apply(required(kind, names));
    };
  }

  private static Keyword nodes(Function<List<String>, StepAction> action) {
    return names("node", action);
  }

  private static Keyword resources(Function<List<String>, StepAction> action) {
    return names("resource", action);
  }

  private static Keyword tickets(Function<List<String>, StepAction> action) {
    return names("ticket", action);
  }

  /**
   * Returns a parser that accepts {@code all}, a resource id, or a mapping with a resource and a
   * node.
   */
  private static Keyword scope(Function<Scope, StepAction> action) {
    Keyword resource = text(id -> action.apply(new Scope(id.equals("all") ? null : id, null)));
    return either(resource, Scope.class, action);
  }

  private static <T> T value(JsonParser parser, Class<T> type) throws IOException {
    T value = parser.readValueAs(type);
    if (isMissing(value)) {
      throw new IllegalArgumentException("a value is required");
    }
    return value;
  }

  private static <T> T required(String key, T value) {
    if (isMissing(value)) {
      throw new IllegalArgumentException("'" + key + "' is required");
    }
    return value;
  }

  private static boolean isMissing(Object value) {
    return value == null || value.equals("") || value.equals(List.of()) || value.equals(Map.of());
  }

  static long ms(Duration duration, long defaultMs) {
    return duration == null ? defaultMs : duration.toMillis();
  }
}
