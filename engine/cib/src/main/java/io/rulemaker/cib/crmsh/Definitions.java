package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Indexes the elements that a list of crmsh statements defines, so that a statement can refer to
 * resources that are defined later. Rejects duplicate definitions, because the later one would
 * silently replace the earlier one.
 */
final class Definitions {
  private static final Set<String> RESOURCES =
      Set.of("primitive", "group", "clone", "ms", "master", "bundle");

  private static final Set<String> OPTIONS = Set.of("property", "rsc_defaults", "op_defaults");

  /** Verbs that define names in a separate namespace, which cannot collide with element IDs. */
  private static final Set<String> SEPARATE_NAMESPACE_VERBS =
      Set.of("node", "user", "acl_target", "acl_group");

  private final Map<String, Statement> resources = new HashMap<>();
  private final Set<Statement> executed = new HashSet<>();

  Definitions(List<Statement> statements) throws EditException {
    Map<String, Statement> known = new HashMap<>();
    for (Statement statement : statements) {
      for (String name : defined(statement)) {
        Statement before = known.putIfAbsent(name, statement);
        if (before != null) {
          throw EditException.exists(
                  "'%s' is already defined on line %s: remove or rename one of the definitions"
                      .formatted(name, before.line()))
              .atLine(statement.line());
        }
      }
      if (RESOURCES.contains(statement.verb())) {
        resources.put(statement.subject(), statement);
      }
    }
  }

  /** Returns the keys used to detect duplicates of the elements that a statement defines. */
  private static List<String> defined(Statement statement) {
    String verb = statement.verb();
    if (verb.equals("fencing_topology")) {
      return List.of(verb);
    }
    if (OPTIONS.contains(verb)) {
      return optionsOf(statement);
    }
    if (verb.equals("monitor") || verb.equals("xml") || !CrmshLoader.VERBS.contains(verb)) {
      return List.of();
    }
    String name = verb.equals("node") ? nodeOf(statement) : statement.subject();
    return List.of(SEPARATE_NAMESPACE_VERBS.contains(verb) ? verb + " " + name : name);
  }

  /**
   * Returns the ID of the option set that a statement defines or, if the set has no ID, one key per
   * option.
   */
  private static List<String> optionsOf(Statement statement) {
    List<String> words = statement.words();
    String first = statement.firstArgument();
    if (first.startsWith("$id=")) {
      return List.of(first.substring("$id=".length()));
    }
    if (Scores.isIdLabel(first)) {
      return List.of(Scores.withoutColon(first));
    }
    if (words.contains("rule")) {
      return List.of();
    }
    return words.stream()
        .filter(word -> word.indexOf('=') > 0)
        .map(word -> statement.verb() + " " + word.substring(0, word.indexOf('=')))
        .distinct()
        .toList();
  }

  /** Extracts the node name from {@code node [ID:|$id=ID] NAME[:TYPE]}. */
  private static String nodeOf(Statement statement) {
    List<String> words = statement.words();
    String first = statement.firstArgument();
    boolean id = first.startsWith("$id=") || Scores.hasTrailingColon(first);
    return (id && words.size() > 2 ? words.get(2) : first).split(":", 2)[0];
  }

  /**
   * Returns the statements to apply next: first the unapplied definitions of the resources that
   * this statement refers to, then the statement itself. Returns an empty list if the statement has
   * already been applied.
   */
  List<Statement> withPendingDependencies(Statement statement) {
    List<Statement> pending = new ArrayList<>();
    collect(statement, pending);
    return pending;
  }

  private void collect(Statement statement, List<Statement> pending) {
    if (!executed.add(statement)) {
      return;
    }
    boolean names = RESOURCES.contains(statement.verb()) || statement.verb().equals("monitor");
    if (names && !statement.verb().equals("primitive")) {
      for (String word : statement.words()) {
        Statement definition = resources.get(word.split(":", 2)[0]);
        if (definition != null) {
          collect(definition, pending);
        }
      }
    }
    pending.add(statement);
  }
}
