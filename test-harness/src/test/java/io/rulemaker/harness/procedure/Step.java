package io.rulemaker.harness.procedure;

import java.util.List;
import java.util.stream.Stream;

/** One line of a procedure: an event in the lab, or an operator's shell command. */
record Step(Kind kind, String text) {
  private static final String NODE = " node[123]";
  private static final String NODES = "(" + NODE + ")+";
  private static final String INSTANCE = " \\w+" + NODE;

  /** The kinds of steps, with their syntax. */
  enum Kind {
    START("start" + NODES),
    STOP("stop" + NODES),
    POWER_OFF("power-off" + NODES),
    WIPE("wipe" + NODE),
    ISOLATE("isolate" + NODE),
    HEAL("heal"),
    KILL("kill" + INSTANCE),
    LAUNCH("launch" + INSTANCE),
    BREAK("break" + INSTANCE),
    FAIL("fail" + INSTANCE + " (start|stop|promote|demote|monitor) \\d+"),
    REPAIR("repair"),
    COMMAND("(pcs|crm|crm_\\w+|cibadmin|stonith_admin) .+");

    private final String syntax;

    Kind(String syntax) {
      this.syntax = syntax;
    }
  }

  static Step parse(String text) {
    return Stream.of(Kind.values())
        .filter(kind -> text.matches(kind.syntax))
        .findFirst()
        .map(kind -> new Step(kind, text))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "Invalid step '" + text + "': see test-harness/procedures/README.md."));
  }

  /** Returns the words after the first. */
  List<String> arguments() {
    return Stream.of(text.split(" ")).skip(1).toList();
  }
}
