package io.rulemaker.cli.live;

import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.cli.console.Console;

/**
 * Prints the progress of a change: warnings to standard error, and messages to standard output.
 *
 * @param messages whether to print messages
 */
public record ChangePrinter(Console console, boolean messages, boolean dryRun)
    implements ChangeListener {

  /** Returns a printer for warnings only. */
  public static ChangePrinter warnings(Console console) {
    return new ChangePrinter(console, false, false);
  }

  @Override
  public void message(String text) {
    if (messages) {
      console.line(dryRun ? "[dry run] " + text : text);
      console.flush();
    }
  }

  @Override
  public void warning(String text) {
    console.error("rulemaker: " + text);
  }
}
