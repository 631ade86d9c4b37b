package io.rulemaker.rules.language;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The names that are visible at a point in a rule. */
final class Scope {
  /** The definition of a name. It is recompiled for each expression that uses the name. */
  interface Definition {
    CompiledExpression in(Frame frame);
  }

  private final Map<String, Definition> names;
  private final Set<String> definedAnywhere;
  private final Definition subject;

  Scope() {
    this(new HashMap<>(), new HashSet<>(), null);
  }

  private Scope(Map<String, Definition> names, Set<String> definedAnywhere, Definition subject) {
    this.names = names;
    this.definedAnywhere = definedAnywhere;
    this.subject = subject;
  }

  /** Returns a view of this scope in which the components of a fact are also visible by name. */
  Scope within(Definition fact) {
    return new Scope(names, definedAnywhere, fact);
  }

  /** Returns a nested scope that inherits these names. Its own names are not visible outside. */
  Scope inner() {
    return new Scope(new HashMap<>(names), definedAnywhere, null);
  }

  void define(String name, Definition definition, int line) {
    if (names.put(name, definition) != null) {
      throw new Diagnostic(line, "variable '" + name + "' is already bound; use another name");
    }
    definedAnywhere.add(name);
  }

  Definition find(String name) {
    return names.get(name);
  }

  Set<String> names() {
    return names.keySet();
  }

  /** Returns whether a name is defined elsewhere in the rule but is not visible here. */
  boolean isOutOfScope(String name) {
    return definedAnywhere.contains(name) && !names.containsKey(name);
  }

  /** Returns the fact whose constraints are being compiled, or null outside a pattern. */
  Definition subject() {
    return subject;
  }
}
