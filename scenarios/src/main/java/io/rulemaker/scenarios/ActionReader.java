package io.rulemaker.scenarios;

import io.rulemaker.engine.port.ExitCode;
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
import io.rulemaker.scenarios.StepAction.FailOperation;
import io.rulemaker.scenarios.StepAction.FillDisks;
import io.rulemaker.scenarios.StepAction.FlapLinks;
import io.rulemaker.scenarios.StepAction.Freeze;
import io.rulemaker.scenarios.StepAction.Heal;
import io.rulemaker.scenarios.StepAction.JoinNodes;
import io.rulemaker.scenarios.StepAction.LeaveNodes;
import io.rulemaker.scenarios.StepAction.LoseNodes;
import io.rulemaker.scenarios.StepAction.Move;
import io.rulemaker.scenarios.StepAction.Recover;
import io.rulemaker.scenarios.StepAction.Repair;
import io.rulemaker.scenarios.StepAction.ReplaceDisks;
import io.rulemaker.scenarios.StepAction.SetMeta;
import io.rulemaker.scenarios.StepAction.SetNodeAttribute;
import io.rulemaker.scenarios.StepAction.SetParameters;
import io.rulemaker.scenarios.StepAction.SetProperties;
import io.rulemaker.scenarios.StepAction.SetTransientAttribute;
import io.rulemaker.scenarios.StepAction.SlowDisks;
import io.rulemaker.scenarios.StepAction.SlowDown;
import io.rulemaker.scenarios.StepAction.StepClocks;
import io.rulemaker.scenarios.StepAction.Wait;
import io.rulemaker.scenarios.Yaml.Entries;
import io.rulemaker.scenarios.Yaml.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Parses the actions of a scenario step, each given as a keyword and its value. */
final class ActionReader {
  private static final Set<String> TASKS =
      Set.of(
          "start",
          "stop",
          "monitor",
          "probe",
          "promote",
          "demote",
          "migrate_to",
          "migrate_from",
          "notify",
          "reload-agent");
  private static final Map<String, Word> WORDS = words();

  private ActionReader() {}

  /** Parses the value of an action keyword. */
  @FunctionalInterface
  private interface Word {
    StepAction read(YamlFields step, String word) throws ScenarioException;
  }

  /** Parses an action from its fields. */
  @FunctionalInterface
  private interface FieldsReader {
    StepAction read(YamlFields fields) throws ScenarioException;
  }

  /** Returns a parser for the mapping under a keyword. Unknown fields are rejected. */
  private static Word fields(FieldsReader reader) {
    return (step, word) -> {
      YamlFields fields = step.fields(word);
      StepAction action = reader.read(fields);
      fields.done();
      return action;
    };
  }

  private static Map<String, Word> words() {
    Map<String, Word> words = new TreeMap<>();
    words.put("node-lost", (step, word) -> new LoseNodes(nodes(step, word)));
    words.put("node-isolated", (step, word) -> new Cut(nodes(step, word), List.of(), false));
    words.put("cut", ActionReader::cut);
    words.put("heal", ActionReader::heal);
    words.put("slow", fields(part -> new SlowDown(nodes(part, "node"), part.duration("by", 0))));
    words.put(
        "link-flaps",
        fields(
            part ->
                new FlapLinks(
                    nodes(part, "node"),
                    part.duration("down", 2_000),
                    part.duration("up", 2_000))));
    words.put("clock-step", fields(ActionReader::stepClocks));
    words.put("host-frozen", (step, word) -> new Freeze(nodes(step, word), true, true));
    words.put("service-frozen", (step, word) -> new Freeze(nodes(step, word), false, true));
    words.put("thawed", (step, word) -> new Freeze(nodes(step, word), true, false));
    words.put("disk-full", (step, word) -> new FillDisks(nodes(step, word), true));
    words.put(
        "disk-slow",
        fields(part -> new SlowDisks(nodes(part, "node"), part.duration("by", 1_000))));
    words.put("disk-works", (step, word) -> new FillDisks(nodes(step, word), false));
    words.put("backup", (step, word) -> new Backup(step.required(word)));
    words.put("wipe", (step, word) -> new ReplaceDisks(nodes(step, word), DiskContent.EMPTY));
    words.put("restore", (step, word) -> new ReplaceDisks(nodes(step, word), DiskContent.RESTORED));
    words.put("roll-back", (step, word) -> new ReplaceDisks(nodes(step, word), DiskContent.IMAGE));
    words.put("recover", (step, word) -> new Recover(step.required(word)));
    words.put("node-joined", (step, word) -> new JoinNodes(nodes(step, word)));
    words.put("node-leaves", (step, word) -> new LeaveNodes(nodes(step, word)));
    words.put("standby", (step, word) -> attribute(step, word, "standby", "on"));
    words.put("online", (step, word) -> attribute(step, word, "standby", "off"));
    words.put("maintenance", (step, word) -> attribute(step, word, "maintenance", "true"));
    words.put("ready", (step, word) -> attribute(step, word, "maintenance", "false"));
    words.put(
        "attribute",
        fields(
            part ->
                new SetTransientAttribute(
                    part.required("node"), part.required("name"), part.text("value", ""))));
    words.put(
        "node-attribute",
        fields(
            part ->
                new SetNodeAttribute(
                    part.texts("node"), part.required("name"), part.text("value", ""))));
    words.put("service-fails", ActionReader::breakService);
    words.put("operation-fails", (step, word) -> failOperation(step, word, false));
    words.put("operation-hangs", (step, word) -> failOperation(step, word, true));
    words.put("repair", ActionReader::repair);
    words.put("move", ActionReader::move);
    words.put(
        "ban",
        fields(
            part ->
                new Ban(
                    part.required("resource"),
                    part.required("node"),
                    part.duration("lifetime", 0))));
    words.put("clear", (step, word) -> new Clear(step.required(word)));
    words.put("cleanup", (step, word) -> cleanUp(step, word, true));
    words.put("refresh", (step, word) -> cleanUp(step, word, false));
    words.put("start", (step, word) -> meta(step, word, "target-role", "Started"));
    words.put("stop", (step, word) -> meta(step, word, "target-role", "Stopped"));
    words.put("manage", (step, word) -> meta(step, word, "is-managed", "true"));
    words.put("unmanage", (step, word) -> meta(step, word, "is-managed", "false"));
    words.put(
        "parameters",
        fields(part -> new SetParameters(part.required("resource"), part.map("set"))));
    words.put("grant", (step, word) -> new ChangeTickets(step.texts(word), true, null));
    words.put("revoke", (step, word) -> new ChangeTickets(step.texts(word), false, null));
    words.put("ticket-standby", (step, word) -> new ChangeTickets(step.texts(word), null, true));
    words.put("ticket-activate", (step, word) -> new ChangeTickets(step.texts(word), null, false));
    words.put("property", (step, word) -> new SetProperties(step.map(word)));
    words.put("configure", (step, word) -> new Configure(step.required(word)));
    words.put("fencing-fails", (step, word) -> new BreakFencing(nodes(step, word), true));
    words.put("fencing-works", (step, word) -> new BreakFencing(nodes(step, word), false));
    words.put("wait", (step, word) -> new Wait(step.duration(word, 0)));
    return words;
  }

  /** Returns the actions of a step, in the order written. */
  static List<StepAction> read(YamlFields step) throws ScenarioException {
    List<StepAction> actions = new ArrayList<>();
    for (String name : step.names()) {
      Word word = WORDS.get(name);
      if (word != null) {
        actions.add(word.read(step, name));
      }
    }
    Set<String> known = new java.util.TreeSet<>(WORDS.keySet());
    known.addAll(List.of("step", "expect"));
    step.done(known);
    return actions;
  }

  private static List<String> nodes(YamlFields step, String word) throws ScenarioException {
    List<String> nodes = step.texts(word);
    if (nodes.isEmpty()) {
      throw step.error(word, "[" + word + "] needs the name of a node");
    }
    return nodes;
  }

  private static StepAction stepClocks(YamlFields part) throws ScenarioException {
    long forwardMs = part.duration("forward", 0);
    long backMs = part.duration("back", 0);
    if ((forwardMs == 0) == (backMs == 0)) {
      throw part.error("node", "clock-step requires either [forward] or [back], such as 1h");
    }
    return new StepClocks(nodes(part, "node"), forwardMs - backMs);
  }

  /**
   * Parses {@code cut: n1}, {@code cut: [n1, n2]}, or a cut between two sets of nodes, optionally
   * one-way.
   */
  private static StepAction cut(YamlFields step, String word) throws ScenarioException {
    if (!(step.part(word) instanceof Entries)) {
      return new Cut(nodes(step, word), List.of(), false);
    }
    return fields(part -> new Cut(nodes(part, "from"), nodes(part, "to"), part.flag("one-way")))
        .read(step, word);
  }

  private static StepAction heal(YamlFields step, String word) throws ScenarioException {
    List<String> nodes = nodes(step, word);
    return new Heal(nodes.equals(List.of("all")) ? List.of() : nodes);
  }

  private static StepAction attribute(YamlFields step, String word, String name, String value)
      throws ScenarioException {
    return new SetNodeAttribute(nodes(step, word), name, value);
  }

  /** Parses {@code service-fails: web}, or the long form with a node and a return code. */
  private static StepAction breakService(YamlFields step, String word) throws ScenarioException {
    if (step.part(word) instanceof Scalar scalar) {
      return new BreakService(scalar.text(), null, ExitCode.NOT_RUNNING);
    }
    return fields(
            part ->
                new BreakService(
                    part.required("resource"),
                    part.text("node"),
                    part.number("rc", ExitCode.NOT_RUNNING)))
        .read(step, word);
  }

  private static StepAction failOperation(YamlFields step, String word, boolean hangs)
      throws ScenarioException {
    YamlFields fields = step.fields(word);
    String task = fields.required("operation");
    if (!TASKS.contains(task)) {
      throw fields.error(
          "operation",
          "[" + task + "] is no operation; there are " + new java.util.TreeSet<>(TASKS));
    }
    StepAction action =
        new FailOperation(
            fields.required("resource"),
            fields.text("node"),
            task,
            hangs ? ExitCode.ERROR : fields.number("rc", ExitCode.ERROR),
            hangs,
            hangs ? "" : fields.text("reason", ""),
            fields.number("times", -1));
    fields.done();
    return action;
  }

  /** Parses {@code repair: all}, {@code repair: web}, or the long form with a node. */
  private static StepAction repair(YamlFields step, String word) throws ScenarioException {
    if (step.part(word) instanceof Scalar scalar) {
      return new Repair(scalar.text().equals("all") ? null : scalar.text(), null);
    }
    return fields(part -> new Repair(part.text("resource"), part.text("node"))).read(step, word);
  }

  /**
   * Parses {@code move: {resource: web, to: s2}}. Without a target, the resource moves off its
   * current node.
   */
  private static StepAction move(YamlFields step, String word) throws ScenarioException {
    if (step.part(word) instanceof Scalar scalar) {
      return new Move(scalar.text(), null);
    }
    return fields(part -> new Move(part.required("resource"), part.text("to"))).read(step, word);
  }

  private static StepAction cleanUp(YamlFields step, String word, boolean failuresOnly)
      throws ScenarioException {
    if (step.part(word) instanceof Scalar scalar) {
      String resource = scalar.text().equals("all") ? null : scalar.text();
      return new CleanUp(resource, null, failuresOnly);
    }
    return fields(part -> new CleanUp(part.text("resource"), part.text("node"), failuresOnly))
        .read(step, word);
  }

  private static StepAction meta(YamlFields step, String word, String name, String value)
      throws ScenarioException {
    return new SetMeta(step.texts(word), name, value);
  }
}
