package io.rulemaker.harness.corpus;

import java.util.Locale;

/** The parts of the scheduler's output that are compared separately with the expected output. */
public enum Level {
  L1("transition summary, as a set"),
  L2("executed actions, as a multiset"),
  L3("status after, lines in order"),
  L3C("status before, lines in order"),
  L4A("graph: actions"),
  L4B("graph: direct inputs"),
  L4X("graph: all attributes, children and priorities, and the header"),
  L5("scores"),
  LX("everything, as text, in order");

  private final String meaning;

  Level(String meaning) {
    this.meaning = meaning;
  }

  public String meaning() {
    return meaning;
  }

  /** Returns the name of this level as shown in reports, such as {@code L3c}. */
  public String label() {
    return this == LX
        ? "LX"
        : name().substring(0, 2) + name().substring(2).toLowerCase(Locale.ROOT);
  }
}
