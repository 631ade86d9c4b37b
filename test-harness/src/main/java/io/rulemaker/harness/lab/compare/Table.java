package io.rulemaker.harness.lab.compare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A Markdown table. */
final class Table {
  private final StringBuilder text = new StringBuilder();
  private final int columns;

  Table(List<String> header) {
    columns = header.size();
    add(header);
    text.append("|---".repeat(columns)).append("|\n");
  }

  /** Adds a row. Missing cells at its end stay empty. */
  void add(List<String> cells) {
    List<String> row = new ArrayList<>(cells);
    row.addAll(Collections.nCopies(columns - cells.size(), ""));
    text.append("| ").append(String.join(" | ", row)).append(" |\n");
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
