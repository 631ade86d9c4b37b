package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.Lexer;
import io.rulemaker.cib.crmsh.Statement;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Parses scripts of pcs commands, and complete or partial output of {@code pcs config} from pcs 0.9
 * to 0.12. Both are converted to commands for {@link PcsChange}.
 */
public final class PcsConfigParser {
  private static final Set<String> HEADINGS =
      Set.of(
          "Cluster Name",
          "Corosync Nodes",
          "Pacemaker Nodes",
          "Resources",
          "Resource",
          "Group",
          "Clone",
          "Master",
          "Bundle",
          "Stonith Devices",
          "Fencing Levels",
          "Location Constraints",
          "Ordering Constraints",
          "Order Constraints",
          "Colocation Constraints",
          "Ticket Constraints",
          "Cluster Properties");

  /**
   * The pcs commands that change the configuration. Other commands in a script are ignored, except
   * for {@code cluster setup}.
   */
  private static final Set<String> CHANGES =
      Set.of("resource", "stonith", "constraint", "alert", "acl", "tag", "property");

  /** Subcommands that only display information or clear the operation history. */
  private static final Set<String> READ_ONLY_SUBCOMMANDS =
      Set.of("show", "list", "config", "status", "describe", "agents", "cleanup", "refresh");

  private final ConfigurationEdit edit;
  private final List<IndentedLine> lines;

  private PcsConfigParser(ConfigurationEdit edit, String text) {
    this.edit = edit;
    this.lines = IndentedLine.of(text);
  }

  /** Returns whether the text looks like {@code pcs config} output or a pcs script. */
  public static boolean recognizes(String text) {
    List<IndentedLine> lines = IndentedLine.of(text);
    return isScript(text) || !lines.isEmpty() && HEADINGS.contains(lines.get(0).heading());
  }

  private static boolean isScript(String text) {
    return Lexer.firstWord(text).equals("pcs");
  }

  /**
   * Applies {@code pcs config} output or a pcs script to an empty CIB, and returns the resulting
   * configuration.
   */
  public static Element read(Element cib, String text) throws EditException {
    ConfigurationEdit edit = new ConfigurationEdit(cib);
    if (isScript(text)) {
      for (Statement command : Lexer.statements(text)) {
        execute(edit, command);
      }
    } else {
      new PcsConfigParser(edit, text).read();
    }
    return edit.result();
  }

  private static void execute(ConfigurationEdit edit, Statement command) throws EditException {
    List<String> words = new ArrayList<>(command.words());
    words.remove("pcs");
    if (words.size() > 1 && words.get(0).equals("-f")) {
      words.subList(0, 2).clear();
    }
    try {
      if (words.size() > 2 && words.subList(0, 2).equals(List.of("cluster", "setup"))) {
        words.stream()
            .skip(words.contains("--name") ? 4 : 3)
            .filter(word -> word.matches("[\\w.-]+") && !word.startsWith("-"))
            .forEach(name -> addNode(edit, name));
      } else if (!words.isEmpty() && CHANGES.contains(words.get(0)) && !isReadOnlyCommand(words)) {
        change(edit, words);
      }
    } catch (EditException e) {
      throw e.atLine(command.line());
    }
  }

  /**
   * Returns whether the command leaves the configuration unchanged, such as {@code pcs constraint},
   * {@code resource show web} or {@code constraint location config}.
   */
  private static boolean isReadOnlyCommand(List<String> words) {
    List<String> positional = words.stream().filter(word -> !word.startsWith("--")).toList();
    return positional.size() == 1
        || READ_ONLY_SUBCOMMANDS.contains(positional.get(1))
        || positional.get(0).equals("constraint")
            && positional.size() > 2
            && READ_ONLY_SUBCOMMANDS.contains(positional.get(2));
  }

  private static void change(ConfigurationEdit edit, List<String> words) throws EditException {
    boolean location =
        words.size() > 4
            && words.subList(0, 2).equals(List.of("constraint", "location"))
            && words.get(3).matches("prefers|avoids");
    if (location) {
      words.subList(4, words.size()).forEach(node -> addNode(edit, node.split("=", 2)[0]));
    }
    if (words.get(0).equals("property")) {
      words.stream()
          .filter(word -> word.indexOf('=') > 0 && !word.startsWith("--"))
          .map(word -> word.split("=", 2))
          .forEach(pair -> edit.property(pair[0], pair[1]));
    } else {
      PcsChange.apply(edit, words);
    }
  }

  static void addNode(ConfigurationEdit edit, String name) {
    Element nodes = edit.result().getOrCreateChild("nodes");
    if (nodes.child("node", "uname", name) == null) {
      String id = Integer.toString(nodes.children().size() + 1);
      nodes.add(new Element("node").set("id", id).set("uname", name));
    }
  }

  private void read() throws EditException {
    boolean hasPacemakerNodes =
        lines.stream().anyMatch(line -> line.heading().equals("Pacemaker Nodes"));
    for (IndentedLine line : lines) {
      try {
        if (!hasPacemakerNodes || !line.heading().equals("Corosync Nodes")) {
          section(line);
        }
      } catch (EditException e) {
        throw e.atLine(line.number());
      }
    }
  }

  private void section(IndentedLine line) throws EditException {
    PcsResourceParser resources = new PcsResourceParser(edit);
    PcsConstraintParser constraints = new PcsConstraintParser(edit);
    switch (line.heading()) {
      case "Corosync Nodes", "Pacemaker Nodes" -> {
        for (IndentedLine names : line.below()) {
          List.of(names.text().split("\\s+")).forEach(name -> addNode(edit, name));
        }
      }
      case "Resource", "Group", "Clone", "Master", "Bundle" -> resources.read(line);
      case "Resources", "Stonith Devices" -> {
        for (IndentedLine resource : line.below()) {
          resources.read(resource);
        }
      }
      case "Fencing Levels" -> levels(line);
      case "Location Constraints" -> constraints.locations(line);
      case "Ordering Constraints", "Order Constraints" -> constraints.parse(line, "order");
      case "Colocation Constraints" -> constraints.parse(line, "colocation", "add");
      case "Ticket Constraints" -> constraints.parse(line, "ticket", "add");
      case "Alerts" -> alerts(line);
      case "Resources Defaults" -> defaults(line, List.of("resource", "defaults"));
      case "Operations Defaults" -> defaults(line, List.of("resource", "op", "defaults"));
      case "Cluster Properties" -> values(line).forEach(edit::property);
      case "Node Attributes" -> {
        for (IndentedLine node : line.below()) {
          addNode(edit, node.heading());
          for (Map.Entry<String, String> pair : node.pairs().entrySet()) {
            edit.nodeAttribute(node.heading(), pair.getKey(), pair.getValue());
          }
        }
      }
      case "Tags" -> {
        for (IndentedLine tag : line.below()) {
          if (!tag.below().isEmpty()) {
            List<String> words = new ArrayList<>(List.of("tag", "create", tag.text()));
            tag.below().forEach(name -> words.add(name.text()));
            PcsChange.apply(edit, words);
          }
        }
      }
      case "Cluster Name", "Quorum" -> {} // Ignore Corosync settings, which are not in the CIB.
      default ->
          throw new EditException(
              "'" + line.text() + "' is not a section heading of 'pcs config' output");
    }
  }

  /** Parses the nested lines, each of the form {@code NAME: VALUE} or {@code NAME=VALUE}. */
  private static Map<String, String> values(IndentedLine line) {
    Map<String, String> values = new LinkedHashMap<>();
    for (IndentedLine pair : line.below()) {
      String[] parts = pair.text().split("[:=]", 2);
      if (parts.length == 2) {
        values.put(parts[0], parts[1].strip());
      }
    }
    return values;
  }

  /**
   * Parses resource or operation defaults, given either as plain values or as named sets. The line
   * "No defaults set" is ignored.
   */
  private void defaults(IndentedLine line, List<String> command) throws EditException {
    for (IndentedLine set : line.below()) {
      if (set.heading().startsWith("Meta Attrs")) {
        parseDefaultsSet(set, command);
      } else if (!values(line).isEmpty()) {
        PcsChange.apply(edit, words(command, values(line)));
      }
    }
  }

  /** Parses {@code Meta Attrs: ID [score=N]} with its nested values and optional rule. */
  private void parseDefaultsSet(IndentedLine set, List<String> command) throws EditException {
    List<String> words = new ArrayList<>(command);
    words.addAll(List.of("set", "create"));
    String[] head = set.rest().split("\\s+", 2);
    if (!head[0].isEmpty()) {
      words.add("id=" + head[0]);
    }
    words = words(words, IndentedLine.pairs(set.rest()));
    words.add("meta");
    for (IndentedLine value : set.below()) {
      if (!value.heading().equals("Rule")) {
        words = words(words, IndentedLine.pairs(value.text()));
      }
    }
    IndentedLine rule = set.child("Rule");
    if (rule != null) {
      words.addAll(List.of("rule", PcsConstraintParser.ofRule(rule)));
    }
    PcsChange.apply(edit, words);
  }

  /** Returns the command with the pairs appended as {@code NAME=VALUE} arguments. */
  static List<String> words(List<String> command, Map<String, String> pairs) {
    List<String> words = new ArrayList<>(command);
    pairs.forEach((name, value) -> words.add(name + "=" + value));
    return words;
  }

  /** Parses fencing levels: {@code Target: n1} with nested lines such as {@code Level 1 - ipmi}. */
  private void levels(IndentedLine line) throws EditException {
    for (IndentedLine target : line.below()) {
      String name = target.rest();
      String prefix =
          target.heading().contains("regexp") ? "regexp%" : name.contains("=") ? "attrib%" : "";
      for (IndentedLine level : target.below()) {
        String[] parts = level.text().replaceFirst("^Level ", "").split(" - ", 2);
        if (parts.length < 2) {
          throw new EditException("'" + level.text() + "' has no device; expected Level N - DEVICE")
              .atLine(level.number());
        }
        PcsChange.apply(
            edit, List.of("stonith", "level", "add", parts[0].strip(), prefix + name, parts[1]));
      }
    }
  }

  /** Parses alerts: {@code Alert: al (path=/usr/bin/x)} with nested options and recipients. */
  private void alerts(IndentedLine line) throws EditException {
    for (IndentedLine alert : line.below()) {
      if (alert.heading().equals("Alert")) {
        String id = alert.label();
        PcsChange.apply(edit, withOptions(List.of("alert", "create", "id=" + id), alert));
        IndentedLine recipients = alert.child("Recipients");
        for (IndentedLine entry :
            recipients == null ? List.<IndentedLine>of() : recipients.below()) {
          String recipient = "id=" + entry.plain().replaceFirst("Recipient:\\s*", "");
          PcsChange.apply(
              edit, withOptions(List.of("alert", "recipient", "add", id, recipient), entry));
        }
      }
    }
  }

  private static List<String> withOptions(List<String> command, IndentedLine line) {
    List<String> words = words(command, line.remarks());
    for (String[] block : new String[][] {{"Options", "options"}, {"Meta options", "meta"}}) {
      IndentedLine options = line.child(block[0]);
      if (options != null) {
        words.add(block[1]);
        words = words(words, options.pairs());
      }
    }
    return words;
  }
}
