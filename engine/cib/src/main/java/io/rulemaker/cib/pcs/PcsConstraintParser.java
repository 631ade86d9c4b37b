package io.rulemaker.cib.pcs;

import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses constraints from the output of {@code pcs constraint config}. */
record PcsConstraintParser(ConfigurationEdit edit) {
  /** Matches lines such as {@code resource 'web' prefers node 'n1' with score 50}. */
  private static final Pattern NODE_PREFERENCE =
      Pattern.compile(
          "resource (pattern )?'([^']+)' (prefers|avoids) node '([^']+)' with score (\\S+).*");

  void locations(IndentedLine section) throws EditException {
    for (IndentedLine line : section.below()) {
      Matcher preference = NODE_PREFERENCE.matcher(line.text());
      if (preference.matches()) {
        String score = preference.group(5);
        location(
            (preference.group(1) == null ? "" : "regexp%") + preference.group(2),
            preference.group(4),
            preference.group(3).equals("avoids") ? "-" + score : score,
            line);
      } else if (line.text().startsWith("resource '")) {
        rules(line.plain(), line.remarks().get("id"), line);
      } else {
        ofResource(line);
      }
    }
  }

  /** Parses a {@code Resource: web} line and the node preferences and rules below it. */
  private void ofResource(IndentedLine resource) throws EditException {
    String name =
        (resource.heading().equals("Resource pattern") ? "regexp%" : "") + resource.rest();
    for (IndentedLine line : resource.below()) {
      switch (line.heading()) {
        case "Enabled on", "Disabled on" -> {
          if (!line.rest().isEmpty()) {
            location(name, line.label(), line.remarks().get("score"), line);
          }
          for (IndentedLine node : line.below()) {
            location(name, node.label(), node.remarks().get("score"), node);
          }
        }
        case "Constraint" -> rules(name, line.label(), line);
        default ->
            throw new EditException("'" + line.text() + "' is not a valid location constraint")
                .atLine(line.number());
      }
    }
  }

  private void location(String resource, String node, String score, IndentedLine line)
      throws EditException {
    if (score == null) {
      throw new EditException("'" + line.text() + "' has no score; expected (score:N)")
          .atLine(line.number());
    }
    PcsConfigParser.addNode(edit, node);
    Map<String, String> remarks = line.remarks();
    String id = remarks.get("id");
    if (id == null) {
      id = edit.tree().unusedId("location-" + resource.replaceAll("[^\\w.-]", "") + "-" + node);
    }
    List<String> words =
        new ArrayList<>(List.of("constraint", "location", "add", id, resource, node, score));
    for (String option : List.of("resource-discovery", "role")) {
      if (remarks.containsKey(option)) {
        words.add(option + "=" + remarks.get(option));
      }
    }
    PcsChange.apply(edit, words);
  }

  private void rules(String resource, String id, IndentedLine constraint) throws EditException {
    for (IndentedLine rule : constraint.below()) {
      if (!rule.heading().equals("Rule")) {
        rules(resource, id, rule); // Descend into a heading such as "Rules:".
        continue;
      }
      Map<String, String> options = IndentedLine.pairs(rule.plain());
      options.remove("boolean-op");
      if (id != null) {
        options.put("constraint-id", id);
      }
      List<String> words =
          PcsConfigParser.words(List.of("constraint", "location", resource, "rule"), options);
      words.add(ofRule(rule));
      PcsChange.apply(edit, words);
    }
  }

  /** Returns the expressions below {@code Rule: …} in pcs command syntax. */
  static String ofRule(IndentedLine rule) {
    String operator = IndentedLine.pairs(rule.plain()).getOrDefault("boolean-op", "and");
    return rule.below().stream()
        .map(line -> line.heading().equals("Rule") ? "(" + ofRule(line) + ")" : expression(line))
        .collect(Collectors.joining(" " + operator + " "));
  }

  private static String expression(IndentedLine line) {
    IndentedLine date = line.child("Date Spec");
    IndentedLine duration = line.child("Duration");
    return date != null
        ? "date spec " + date.plain().replaceFirst("Date Spec:\\s*", "")
        : line.plain().replaceFirst("Expression:\\s*", "")
            + (duration == null ? "" : duration.plain().replaceFirst("Duration:", ""));
  }

  /** Parses constraints that pcs prints in its own command syntax, with options in parentheses. */
  void parse(IndentedLine section, String... subcommand) throws EditException {
    List<String> command = Stream.concat(Stream.of("constraint"), Stream.of(subcommand)).toList();
    for (IndentedLine line : section.below()) {
      if (line.heading().equals("Resource Sets")) {
        for (IndentedLine set : line.below()) {
          List<String> words = new ArrayList<>(command.subList(0, 2));
          words.addAll(List.of(set.plain().split("\\s+")));
          int last = set.text().lastIndexOf("(id:");
          if (last > 0) {
            if (!words.contains("setoptions")) {
              words.add("setoptions");
            }
            words.add("id=" + set.text().substring(last + 4).replace(")", ""));
          }
          PcsChange.apply(edit, words);
        }
        continue;
      }
      List<String> words = new ArrayList<>(command);
      List<String> tokens = new ArrayList<>(List.of(line.plain().split("\\s+")));
      // A ticket constraint line looks like "web loss-policy=stop ticket=T".
      if (command.contains("ticket")) {
        String ticket =
            tokens.stream()
                .filter(word -> word.startsWith("ticket="))
                .findFirst()
                .orElse("ticket=");
        tokens.remove(ticket);
        words.add(ticket.substring("ticket=".length()));
      }
      words.addAll(tokens);
      PcsChange.apply(edit, PcsConfigParser.words(words, line.remarks()));
    }
  }
}
