package io.rulemaker.analysis.report;

import java.util.function.Consumer;

/**
 * Writes text as nested lists: titles, items indented by two spaces per level, unindented notes and
 * empty lines (SO-2). Each line is passed to a consumer immediately, without a line terminator.
 */
public class OutlineWriter {
  private final Consumer<String> lines;
  private final boolean plain;
  private int depth;

  public OutlineWriter(Consumer<String> lines) {
    this(lines, false);
  }

  /** Creates a writer that, if {@code plain} is set, omits titles, item names and indentation. */
  public OutlineWriter(Consumer<String> lines, boolean plain) {
    this.lines = lines;
    this.plain = plain;
  }

  /** Begins a list with a title. Subsequent items belong to it until {@link #end} is called. */
  public void begin(String title) {
    if (!plain) {
      lines.accept(indent() + title + ":");
    }
    depth++;
  }

  /** Begins a list without a title. */
  public void begin() {
    depth++;
  }

  public void end() {
    if (depth == 0) {
      throw new IllegalStateException("No list is open");
    }
    depth--;
  }

  public void item(String text) {
    lines.accept(indent() + text);
  }

  public void item(String name, String text) {
    item(plain ? text : name + ": " + text);
  }

  /** Writes an unindented line. */
  public void note(String text) {
    lines.accept(text);
  }

  public void spacer() {
    lines.accept("");
  }

  private String indent() {
    return plain || depth == 0 ? "" : "  ".repeat(depth) + "* ";
  }
}
