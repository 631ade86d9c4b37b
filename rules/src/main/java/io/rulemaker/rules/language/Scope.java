package io.rulemaker.rules.language;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The names that are visible at a point in a rule. */
final class Scope {
  /** A named value, which is recompiled for each expression that uses it. */
  interface Definition {
    CompiledExpression in(Frame frame);
  }

  private final Map<String, Definition> names;
  private final Set<String> hidden;
  private final Definition subject;

  /** Creates an empty scope. */
  Scope() {
    this(new HashMap<>(), new HashSet<>(), null);
  }

  private Scope(Map<String, Definition> names, Set<String> hidden, Definition subject) {
    this.names = names;
    this.hidden = hidden;
    this.subject = subject;
  }

  /**
   * Returns a view of this scope in which the components of the given fact are also visible by
   * name.
   */
  Scope within(Definition fact) {
    return new Scope(names, hidden, fact);
  }

  /**
   * Returns a nested scope that inherits these names. Names defined in it are not visible in this
   * scope.
   */
  Scope inner() {
    return new Scope(new HashMap<>(names), hidden, null);
  }

  void define(String name, Definition definition, int line) {
    if (names.put(name, definition) != null) {
      throw new Refusal(line, "variable '" + name + "' is already bound; use another name");
    }
    hidden.add(name);
  }

  Definition find(String name) {
    return names.get(name);
  }

  Set<String> names() {
    return names.keySet();
  }

  /** Returns whether a name is defined elsewhere in the rule but is not visible here. */
  boolean isOutOfScope(String name) {
    return hidden.contains(name) && !names.containsKey(name);
  }

  /** Returns the fact whose constraints are being compiled, or null. */
  Definition subject() {
    return subject;
  }
}
