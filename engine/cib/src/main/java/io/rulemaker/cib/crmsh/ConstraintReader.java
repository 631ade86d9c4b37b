package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Parses location, colocation, ordering and ticket constraints. */
record ConstraintReader(StatementCursor words, UniqueIdGenerator ids) {
  private static final Set<String> KINDS = Set.of("Mandatory", "Optional", "Serialize");

  /** Parses {@code location ID RESOURCE [NAME=VALUE…] SCORE: NODE} or the {@code … rule …} form. */
  Element location(String id) throws EditException {
    Element location = new Element("rsc_location").set("id", ids.of(id));
    resources(location, id);
    while (words.atPair()) {
      StatementCursor.Pair pair = words.nextPair();
      location.set(pair.name().replaceFirst("^\\$", ""), pair.value());
    }
    if (words.peek().equals("rule")) {
      while (words.take("rule")) {
        location.add(new RuleReader(words, ids).read(id, "INFINITY"));
      }
    } else {
      location.set("score", score());
      location.set("node", words.next("the node"));
    }
    words.end();
    return location;
  }

  private void resources(Element location, String id) throws EditException {
    if (words.peek().startsWith("{")) {
      addSets(location, id, sets(), "role");
      return;
    }
    String resource = words.next("the resource");
    if (resource.length() > 2 && resource.startsWith("/") && resource.endsWith("/")) {
      location.set("rsc-pattern", resource.substring(1, resource.length() - 1));
    } else {
      location.set("rsc", resource);
    }
  }

  private String score() throws EditException {
    String word = words.next("the score (such as 100:)");
    String score = Scores.hasTrailingColon(word) ? Scores.read(Scores.withoutColon(word)) : null;
    if (score == null) {
      throw words.error(
          "invalid score '" + word + "'; expected inf:, -inf: or a number followed by a colon");
    }
    return score;
  }

  /** Parses {@code colocation ID SCORE: DEPENDENT[:ROLE] PRIMARY[:ROLE]} or its set form. */
  Element colocation(String id) throws EditException {
    Element colocation = new Element("rsc_colocation").set("id", ids.of(id));
    colocation.set("score", score());
    return readResources(colocation, id, "rsc", "with-rsc", "role");
  }

  /** Parses {@code order ID [KIND:] FIRST[:ACTION] THEN[:ACTION]} or the resource set form. */
  Element order(String id) throws EditException {
    Element order = new Element("rsc_order").set("id", ids.of(id));
    if (Scores.hasTrailingColon(words.peek())) {
      order.set("kind", kind(words.takeLabel()));
    } else if (KINDS.contains(words.peek())) {
      order.set("kind", words.next("the kind"));
    }
    return readResources(order, id, "first", "then", "action");
  }

  /** Parses the rest of a constraint: two resources or resource sets, and then its attributes. */
  private Element readResources(
      Element constraint, String id, String first, String second, String suffix)
      throws EditException {
    List<ResourceSet> sets = sets();
    attributes(constraint);
    List<Name> names = names(sets);
    if (names.size() == 2 && sets.stream().allMatch(set -> set.bracket == 0)) {
      names.get(0).writeTo(constraint, first, first + "-" + suffix);
      names.get(1).writeTo(constraint, second, second + "-" + suffix);
    } else {
      addSets(constraint, id, sets, suffix);
    }
    return constraint;
  }

  private String kind(String word) throws EditException {
    for (String kind : KINDS) {
      if (kind.equalsIgnoreCase(word)) {
        return kind;
      }
    }
    String score = Scores.read(word);
    if (score == null) {
      throw words.error(
          "invalid kind '" + word + "'; expected Mandatory:, Optional: or Serialize:");
    }
    return score.equals("0") ? "Optional" : "Mandatory";
  }

  /** Parses {@code rsc_ticket ID TICKET: RESOURCE[:ROLE]… [loss-policy=]}. */
  Element ticket(String id) throws EditException {
    String ticket = words.next("the ticket");
    if (!Scores.hasTrailingColon(ticket)) {
      throw words.error(
          "'" + ticket + "' must be followed by a colon; expected rsc_ticket ID TICKET: …");
    }
    Element constraint = new Element("rsc_ticket").set("id", ids.of(id));
    List<ResourceSet> sets = sets();
    attributes(constraint);
    List<Name> names = names(sets);
    if (names.size() == 1 && sets.get(0).bracket == 0) {
      names.get(0).writeTo(constraint, "rsc", "rsc-role");
    } else {
      addSets(constraint, id, sets, "role");
    }
    return constraint.set("ticket", Scores.withoutColon(ticket));
  }

  private void attributes(Element constraint) throws EditException {
    words.pairsInto(constraint);
    words.end();
  }

  /**
   * A resource reference of the form {@code NAME[:SUFFIX]}. The suffix is a role or an action, or
   * null if absent.
   */
  private record Name(String resource, String suffix) {
    void writeTo(Element constraint, String attribute, String suffixAttribute) {
      constraint.set(attribute, resource).set(suffixAttribute, suffix);
    }
  }

  /**
   * A parsed resource set.
   *
   * @param bracket the opening bracket, {@code (} or {@code [}; 0 if there is none
   * @param attributes the attributes between the brackets
   */
  private record ResourceSet(char bracket, List<Name> names, Map<String, String> attributes) {
    ResourceSet(char bracket) {
      this(bracket, new ArrayList<>(), new HashMap<>());
    }
  }

  private static List<Name> names(List<ResourceSet> sets) {
    return sets.stream().flatMap(set -> set.names.stream()).toList();
  }

  /**
   * Parses resource sets. They end at the first {@code NAME=VALUE} word, or at the closing brace if
   * they are enclosed in braces. A new set starts at each bracket and wherever the role or action
   * changes.
   */
  private List<ResourceSet> sets() throws EditException {
    List<ResourceSet> sets = new ArrayList<>();
    char bracket = 0;
    boolean braces = words.peek().startsWith("{");
    boolean open = true;
    ResourceSet current = null;
    while (braces ? open : bracket != 0 || words.has() && !words.atPair()) {
      for (String token : tokens(words.next("the closing bracket"))) {
        if (token.matches("[(\\[)\\]]")) {
          bracket = token.matches("[(\\[]") ? token.charAt(0) : 0;
          current = null;
        } else if (token.matches("[{}]")) {
          open = token.equals("{");
        } else if (current != null && token.indexOf('=') > 0) {
          current.attributes.put(token.split("=", 2)[0], token.split("=", 2)[1]);
        } else {
          String[] parts = token.split(":", 2);
          Name name = new Name(parts[0], parts.length > 1 ? parts[1] : null);
          if (current == null || !Objects.equals(current.names.get(0).suffix(), name.suffix())) {
            current = new ResourceSet(bracket);
            sets.add(current);
          }
          current.names.add(name);
        }
      }
    }
    if (sets.isEmpty()) {
      throw words.error("the resources are missing");
    }
    return sets;
  }

  /** Splits a word into tokens, with each bracket as a separate token. */
  private static List<String> tokens(String word) {
    return List.of(word.replaceAll("([(\\[{)\\]}])", " $1 ").strip().split(" +"));
  }

  private void addSets(
      Element constraint, String id, List<ResourceSet> sets, String suffixAttribute)
      throws EditException {
    int number = 0;
    for (ResourceSet set : sets) {
      Element element = constraint.add("resource_set", ids.of(id + "-" + number++));
      element.set("sequential", set.bracket == 0 ? null : "false");
      element.set("require-all", set.bracket == '[' ? "false" : null);
      set.attributes.forEach(
          (name, value) -> element.set(name, value.equals("true") ? null : value));
      element.set(suffixAttribute, set.names.get(0).suffix());
      set.names.forEach(name -> element.add("resource_ref", name.resource()));
    }
  }
}
