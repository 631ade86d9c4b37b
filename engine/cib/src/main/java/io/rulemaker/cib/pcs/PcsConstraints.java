package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Implements the {@code pcs constraint …} commands that change the configuration, in old and new
 * syntax.
 */
record PcsConstraints(ConfigurationEdit edit, PcsArguments words) {
  private static final Set<String> ACTIONS = Set.of("start", "stop", "promote", "demote");

  private static final Set<String> ROLES =
      Set.of("started", "stopped", "master", "slave", "promoted", "unpromoted");

  private static final Set<String> RULE_OPTIONS =
      Set.of("constraint-id", "resource-discovery", "id", "role", "score", "score-attribute");

  String execute() throws EditException {
    return switch (words.verb("location", "order", "colocation", "ticket", "remove", "delete")) {
      case "location" -> location();
      case "order" -> order();
      case "colocation" -> colocation();
      case "ticket" -> ticket();
      default -> delete(words.rest());
    };
  }

  private String delete(List<String> ids) throws EditException {
    if (ids.isEmpty()) {
      throw new EditException("the id of the constraint is missing");
    }
    for (String id : ids) {
      Element constraint = edit.tree().find(id);
      if (constraint == null || !constraint.parent().is("constraints")) {
        throw EditException.notFound(
            "constraint '" + id + "' not found; run 'rulemaker constraint --full' to list the ids");
      }
      constraint.detach();
    }
    return "deleted " + String.join(", ", ids);
  }

  /**
   * Applies a crmsh constraint statement. As in pcs, an existing constraint with the same ID is
   * replaced.
   */
  private String statement(List<String> statement) throws EditException {
    new CrmshLoader(edit.result(), true).statement(statement);
    return "configured constraint " + statement.get(1);
  }

  /**
   * Applies a constraint statement under the ID that the user specified or, if that is null, under
   * the generated ID in the statement. Generated IDs omit roles and actions, so a different
   * constraint with the same ID is kept. An identical constraint is not added twice.
   */
  private void add(List<String> statement, String specifiedId) throws EditException {
    String id = specifiedId == null ? edit.tree().unusedId(statement.get(1)) : specifiedId;
    statement.set(1, id);
    statement(statement);
    Element added = edit.tree().find(id);
    if (specifiedId == null
        && added.parent().children().stream()
            .anyMatch(old -> old != added && old.contentEquals(added.copy().set("id", old.id())))) {
      added.detach();
    }
  }

  private String location() throws EditException {
    String first = words.next("the resource");
    if (first.equals("remove") || first.equals("delete")) {
      return delete(words.rest());
    }
    if (first.equals("add")) {
      String id = words.next("the id");
      String resource = resource(words.next("the resource"));
      String node = words.next("the node");
      String score = words.has() && !words.atPair() ? words.next("the score") : "INFINITY";
      List<String> statement = new ArrayList<>(List.of("location", id, resource));
      words.pairs().forEach((name, value) -> statement.add(name + "=" + value));
      words.end();
      statement.addAll(List.of(score + ":", node));
      return statement(statement);
    }
    String resource = resource(first);
    String verb = words.verb("prefers", "avoids", "rule");
    if (verb.equals("rule")) {
      return rule(first, resource);
    }

    List<String> created = new ArrayList<>();
    for (String preference : words.rest()) {
      String[] parts = preference.split("=", 2);
      String node = parts[0];
      String score = parts.length > 1 ? parts[1] : "INFINITY";
      if (verb.equals("avoids")) {
        score = score.startsWith("-") ? score.substring(1) : "-" + score;
      }
      edit.tree().requireRunnableNode(node);
      String id = "location-" + first.replaceAll("[^\\w.-]", "") + "-" + node;
      edit.result()
          .getOrCreateChild("constraints")
          .removeChildren(
              old -> old.get("id", "").startsWith(id + "-") && node.equals(old.get("node")));
      statement(List.of("location", id + "-" + score, resource, score + ":", node));
      created.add(node + " (" + score + ")");
    }
    if (created.isEmpty()) {
      throw new EditException("the node is missing; expected NODE or NODE=SCORE");
    }
    return first + " " + verb + " " + String.join(", ", created);
  }

  /** Converts a pcs resource reference to crmsh syntax, which encloses a pattern in slashes. */
  private String resource(String text) throws EditException {
    if (text.startsWith("regexp%")) {
      return "/" + text.substring("regexp%".length()) + "/";
    }
    return edit.tree().resource(text.replaceFirst("^resource%", "")).id();
  }

  private String rule(String named, String resource) throws EditException {
    Map<String, String> options = words.pairs();
    for (String name : options.keySet()) {
      if (!RULE_OPTIONS.contains(name)) {
        throw new EditException(
            "unknown rule option '" + name + "'; expected one of " + new TreeSet<>(RULE_OPTIONS));
      }
    }
    String id = options.getOrDefault("constraint-id", "location-" + named);
    List<String> statement =
        new ArrayList<>(List.of("location", edit.tree().unusedId(id), resource));
    if (options.containsKey("resource-discovery")) {
      statement.add("resource-discovery=" + options.get("resource-discovery"));
    }
    statement.add("rule");
    if (options.containsKey("id")) {
      statement.add("$id=" + options.get("id"));
    }
    if (options.containsKey("role")) {
      statement.add("$role=" + options.get("role"));
    }
    statement.add(
        options.getOrDefault("score", options.getOrDefault("score-attribute", "INFINITY")) + ":");
    statement.addAll(words.expression());
    return statement(statement);
  }

  private String order() throws EditException {
    if (words.take("remove", "delete")) {
      return deleteBetween("rsc_order", "first", "then");
    }
    if (words.take("set")) {
      return sets("rsc_order", "order");
    }
    words.take("add");
    String first = name(ACTIONS);
    words.take("then");
    String then = name(ACTIONS);
    String kind = "Mandatory";
    List<String> extraOptions = new ArrayList<>();
    String id = null;
    while (words.has()) {
      if (words.take("symmetrical")) {
        extraOptions.add("symmetrical=true");
      } else if (words.take("nonsymmetrical")) {
        extraOptions.add("symmetrical=false");
      } else if (words.peek().matches("(?i)[+-]?(\\d+|INFINITY)")) {
        kind = words.next("the score").equals("0") ? "Optional" : "Mandatory";
      } else if (!words.atPair()) {
        words.end();
      }
      for (Map.Entry<String, String> option : words.pairs().entrySet()) {
        switch (option.getKey()) {
          case "id" -> id = option.getValue();
          case "kind" -> kind = option.getValue();
          case "score" -> kind = option.getValue().equals("0") ? "Optional" : "Mandatory";
          default -> extraOptions.add(option.getKey() + "=" + option.getValue());
        }
      }
    }
    String generated =
        String.join(
            "-", "order", withoutSuffix(first), withoutSuffix(then), kind.toLowerCase(Locale.ROOT));
    List<String> statement = new ArrayList<>(List.of("order", generated, kind + ":", first, then));
    statement.addAll(extraOptions);
    add(statement, id);
    return "ordered " + first + " before " + then;
  }

  /**
   * Parses a resource with an optional action or role prefix into crmsh syntax: {@code promote db}
   * becomes {@code db:promote}.
   */
  private String name(Set<String> prefixes) throws EditException {
    String word = words.next("the resource");
    boolean prefixed =
        prefixes.contains(word.toLowerCase(Locale.ROOT))
            && words.has()
            && !words.atPair()
            && !words.peek().equals("then")
            && !words.peek().equals("with");
    if (!prefixed) {
      return edit.tree().resource(word).id();
    }
    return edit.tree().resource(words.next("the resource")).id() + ":" + role(word);
  }

  /** Returns the current name of a role, or the word itself if it is not a role. */
  static String role(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "master", "promoted" -> "Promoted";
      case "slave", "unpromoted" -> "Unpromoted";
      case "started" -> "Started";
      case "stopped" -> "Stopped";
      default -> word;
    };
  }

  private static String withoutSuffix(String name) {
    return name.replaceFirst(":.*", "");
  }

  private String colocation() throws EditException {
    if (words.take("remove", "delete")) {
      return deleteBetween("rsc_colocation", "rsc", "with-rsc");
    }
    if (words.take("set")) {
      return sets("rsc_colocation", "colocation");
    }
    words.take("add");
    String dependent = name(ROLES);
    words.take("with");
    String primary = name(ROLES);
    String score = words.has() && !words.atPair() ? words.next("the score") : "INFINITY";
    Map<String, String> options = words.pairs();
    words.end();
    score = Objects.requireNonNullElse(options.remove("score"), score);
    if (options.containsKey("rsc-role")) {
      dependent = withoutSuffix(dependent) + ":" + role(options.remove("rsc-role"));
    }
    if (options.containsKey("with-rsc-role")) {
      primary = withoutSuffix(primary) + ":" + role(options.remove("with-rsc-role"));
    }
    String id = options.remove("id");
    String generated =
        "colocation-" + withoutSuffix(dependent) + "-" + withoutSuffix(primary) + "-" + score;
    List<String> statement =
        new ArrayList<>(List.of("colocation", generated, score + ":", dependent, primary));
    options.forEach((name, value) -> statement.add(name + "=" + value));
    add(statement, id);
    return "colocated " + dependent + " with " + primary + " (score " + score + ")";
  }

  /**
   * Removes constraints with the given XML tag. If the command names two resources, removes the
   * constraints between them; otherwise, removes those that match any named resource or ID.
   */
  private String deleteBetween(String tag, String firstId, String secondId) throws EditException {
    List<String> named = words.rest();
    Element constraints = edit.result().getOrCreateChild("constraints");
    int before = constraints.children().size();
    for (Element constraint : constraints.children(tag)) {
      List<String> ends = Arrays.asList(constraint.get(firstId), constraint.get(secondId));
      boolean mentioned =
          named.contains(constraint.id()) || ends.stream().anyMatch(named::contains);
      if (named.size() == 2 ? named.equals(ends) : mentioned) {
        constraint.detach();
      }
    }
    if (constraints.children().size() == before) {
      throw EditException.notFound("no " + tag + " constraint matches " + named);
    }
    return "deleted the constraints between " + String.join(" and ", named);
  }

  /** Parses {@code R… [K=V…] [set R… [K=V…]]… [setoptions K=V…]} after the word {@code set}. */
  private String sets(String tag, String prefix) throws EditException {
    Element constraint = new Element(tag);
    List<String> names = new ArrayList<>();
    do {
      Element set = constraint.add(new Element("resource_set"));
      while (words.has() && !words.atPair() && !words.peek().matches("set|setoptions")) {
        String id = edit.tree().resource(words.next("the resource")).id();
        set.add("resource_ref", id);
        names.add(id);
      }
      words.pairs().forEach(set::set);
      if (set.has("role")) {
        set.set("role", role(set.get("role")));
      }
    } while (words.take("set"));
    if (words.take("setoptions")) {
      words.pairs().forEach(constraint::set);
    }
    words.end();
    if (names.isEmpty()) {
      throw new EditException("the resources are missing; expected set RESOURCE…");
    }
    if (tag.equals("rsc_ticket") && !constraint.has("ticket")) {
      throw new EditException("the ticket is missing; expected setoptions ticket=TICKET");
    }
    if (tag.equals("rsc_colocation") && !constraint.has("score")) {
      constraint.set("score", "INFINITY");
    }
    String id = constraint.has("id") ? constraint.id() : prefix + "_set_" + String.join("_", names);
    constraint.set("id", edit.tree().unusedId(id));
    int number = 0;
    for (Element set : constraint.children("resource_set")) {
      set.set("id", edit.tree().unusedId(constraint.id() + "-set-" + number++));
    }
    edit.result().getOrCreateChild("constraints").add(constraint);
    return "created " + prefix + " constraint for " + String.join(", ", names);
  }

  private String ticket() throws EditException {
    if (words.take("remove", "delete")) {
      return deleteBetween("rsc_ticket", "ticket", "rsc");
    }
    if (words.take("set")) {
      return sets("rsc_ticket", "ticket");
    }
    words.take("add");
    String ticket = words.next("the ticket");
    String resource = name(ROLES);
    Map<String, String> options = words.pairs();
    String id = options.remove("id");
    String generated = "ticket-" + ticket + "-" + withoutSuffix(resource);
    List<String> statement =
        new ArrayList<>(List.of("rsc_ticket", generated, ticket + ":", resource));
    options.forEach((name, value) -> statement.add(name + "=" + value));
    add(statement, id);
    return resource + " now requires ticket " + ticket;
  }
}
