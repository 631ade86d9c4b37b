package io.rulemaker.rules.check;

import io.rulemaker.rules.check.RuleAnalysis.Match;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The variables that are visible at a place in a rule or function. */
final class Scope {
  /**
   * A variable.
   *
   * @param match the pattern that binds it, or null
   * @param field the field of that pattern's fact that it holds, or null
   * @param computed whether it can hold a value that occurs in no matched fact
   */
  record Variable(Type type, Match match, String field, boolean computed) {
    static Variable local(Type type) {
      return new Variable(type, null, null, true);
    }
  }

  private final Map<String, Variable> variables;

  /**
   * For each variable that is bound in the rule but not visible here, the reason why it is not
   * visible.
   */
  private final Map<String, String> hidden;

  private final Type subject;

  Scope() {
    this(new LinkedHashMap<>(), new HashMap<>(), null);
  }

  private Scope(Map<String, Variable> variables, Map<String, String> hidden, Type subject) {
    this.variables = variables;
    this.hidden = hidden;
    this.subject = subject;
  }

  /** Returns a view of this scope in which the fields of a type are also visible. */
  Scope within(Type subject) {
    return new Scope(variables, hidden, subject);
  }

  /** Returns a nested scope, whose new variables are not visible in this one. */
  Scope inner() {
    return new Scope(new LinkedHashMap<>(variables), hidden, subject);
  }

  /** Returns the type whose fields are visible, or null outside a pattern. */
  Type subject() {
    return subject;
  }

  Set<String> names() {
    return variables.keySet();
  }

  /** Returns a visible variable, or null. */
  Variable get(String name) {
    return variables.get(name);
  }

  /** Defines a variable, replacing any other of that name. */
  void put(String name, Variable variable) {
    variables.put(name, variable);
  }

  /** Defines a variable of a rule's conditions, which can be bound only once. */
  void bind(String name, Variable variable, int line) {
    if (variables.putIfAbsent(name, variable) != null) {
      throw new Mistake(line, "variable '%s' is already bound; use another name", name);
    }
  }

  /** Records why the variables of a nested scope are not visible here. */
  void hide(Scope inner, String explanation) {
    inner.names().forEach(name -> hidden.put(name, explanation));
  }

  /** Returns why a variable is not visible, or null if the rule has not bound it so far. */
  String whyHidden(String name) {
    return hidden.get(name);
  }
}
