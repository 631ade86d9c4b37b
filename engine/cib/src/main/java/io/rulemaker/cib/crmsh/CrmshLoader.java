package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Applies crmsh statements to a configuration (L-40), generating the same IDs as crmsh. */
public final class CrmshLoader {
  /** The verbs that create elements. */
  public static final List<String> VERBS =
      List.of(
          "primitive",
          "rsc_template",
          "group",
          "clone",
          "ms",
          "master",
          "bundle",
          "location",
          "colocation",
          "order",
          "rsc_ticket",
          "property",
          "rsc_defaults",
          "op_defaults",
          "node",
          "tag",
          "monitor",
          "fencing_topology",
          "alert",
          "role",
          "user",
          "acl_target",
          "acl_group",
          "xml");

  /** Script keywords that are ignored, because all changes are submitted together at the end. */
  private static final Set<String> IGNORED_VERBS =
      Set.of("crm", "configure", "show", "commit", "verify", "up", "end", "quit", "exit", "bye");

  private static final Set<String> CONSTRAINTS =
      Set.of("location", "colocation", "collocation", "order", "rsc_ticket");

  private final Sections sections;

  /**
   * Creates a loader that modifies a {@code <configuration>} element in place.
   *
   * @param mayReplace whether a statement may replace an existing element
   */
  public CrmshLoader(Element configuration, boolean mayReplace) {
    this(configuration, mayReplace, AgentProviders.NONE_INSTALLED);
  }

  /** Creates a loader that looks up the provider of each agent that is given without one. */
  public CrmshLoader(Element configuration, boolean mayReplace, AgentProviders providers) {
    this.sections = new Sections(configuration, mayReplace, providers, new HashSet<>());
  }

  /** Returns whether the text starts with a crmsh statement. */
  public static boolean recognizes(String text) {
    return beginsWithStatement(text) || beginsWithStatement(Prompts.withoutRootPrompts(text));
  }

  static boolean beginsWithStatement(String text) {
    String first = Lexer.firstWord(text);
    return VERBS.contains(first) || CONSTRAINTS.contains(first) || IGNORED_VERBS.contains(first);
  }

  /** Returns the configuration section for elements with this tag, or null if there is none. */
  public static String sectionOf(String tag) {
    return Sections.of(tag);
  }

  /**
   * Applies all statements in the text. Statements may appear in any order, but none is moved
   * across a {@code delete} statement.
   */
  public void load(String text) throws EditException {
    load(Script.parse(text));
  }

  /** Applies parsed statements, as {@link #load(String)} does. */
  public void load(Script script) throws EditException {
    List<Statement> batch = new ArrayList<>();
    for (Statement statement : script.statements()) {
      rejectAttachedComment(statement);
      if (statement.verb().equals("delete")) {
        applyStatements(batch);
        batch.clear();
        execute(statement);
      } else {
        batch.add(statement);
      }
    }
    applyStatements(batch);
  }

  /**
   * Applies the statements, with constraints last. When a clone is defined, the existing
   * constraints on its child are redirected to the clone. Constraints from the same text must not
   * be redirected.
   */
  private void applyStatements(List<Statement> statements) throws EditException {
    Definitions definitions = new Definitions(statements);
    for (Statement statement : statements) {
      if (!isConstraint(statement)) {
        for (Statement next : definitions.withPendingDependencies(statement)) {
          execute(next);
        }
      }
    }
    for (Statement statement : statements) {
      if (isConstraint(statement)) {
        execute(statement);
      }
    }
  }

  /** Only rules, alerts and pairs have words that begin with {@code #}. */
  private static void rejectAttachedComment(Statement statement) throws EditException {
    for (String word : statement.words()) {
      if (word.equalsIgnoreCase("rule") || word.equals("alert") || word.equals("xml")) {
        return;
      }
      if (word.startsWith("#") && !word.contains("=")) {
        throw new EditException("unexpected '" + word + "'; start a comment with '# '")
            .atLine(statement.line());
      }
    }
  }

  /** Includes constraints given as XML, because the order of constraints affects decisions. */
  private static boolean isConstraint(Statement statement) {
    return CONSTRAINTS.contains(statement.verb())
        || (statement.verb().equals("xml") && XmlStatement.isConstraint(statement.raw()));
  }

  private void execute(Statement statement) throws EditException {
    execute(new StatementCursor(statement.line(), statement.words()), statement.raw());
  }

  /** Applies one statement that has already been split into words. */
  public void statement(List<String> words) throws EditException {
    execute(new StatementCursor(0, words), String.join(" ", words));
  }

  private void execute(StatementCursor words, String raw) throws EditException {
    String verb = words.next("a statement");
    if (IGNORED_VERBS.contains(verb)) {
      return;
    }
    switch (verb) {
      case "primitive", "rsc_template", "group", "clone", "ms", "master", "bundle", "monitor" ->
          new ResourceStatements(sections, words).execute(verb);
      case "location", "order" -> constraint("rsc_" + verb, words);
      case "colocation", "collocation" -> constraint("rsc_colocation", words);
      case "rsc_ticket" -> constraint(verb, words);
      case "role", "user", "acl_target", "acl_group" ->
          new AclStatements(sections, words).execute(verb);
      case "xml" -> new XmlStatement(sections, words).execute(raw);
      case "delete" -> delete(words);
      default -> new ClusterStatements(sections, words).execute(verb);
    }
  }

  private void constraint(String tag, StatementCursor words) throws EditException {
    String id = words.next("the id");
    Element replaced = sections.replaced(words, id, tag);
    UniqueIdGenerator ids = new UniqueIdGenerator(sections.configuration(), replaced);
    ConstraintReader reader = new ConstraintReader(words, ids);
    Element fresh =
        switch (tag) {
          case "rsc_location" -> reader.location(id);
          case "rsc_order" -> reader.order(id);
          case "rsc_ticket" -> reader.ticket(id);
          default -> reader.colocation(id);
        };
    sections.put(fresh, replaced);
  }

  private void delete(StatementCursor words) throws EditException {
    do {
      String id = words.next("the id to delete");
      try {
        ConfigurationEdit.delete(sections.configuration(), id);
      } catch (EditException e) {
        throw words.error(e.kind(), e.getMessage());
      }
    } while (words.has());
  }
}
