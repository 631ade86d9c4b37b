package io.rulemaker.cli;

import io.rulemaker.analysis.survive.Progress;
import java.io.PrintWriter;

/** Shows the progress of {@code survive} in one line of a terminal, and erases it at the end. */
final class ForecastProgress implements Progress {
  private static final String ERASE_LINE = "\r\u001b[K";

  private final PrintWriter terminal;
  private long shownPercent = -1;

  ForecastProgress(PrintWriter terminal) {
    this.terminal = terminal;
  }

  @Override
  public void advanced(int done, int total) {
    long percent = 100L * done / total;
    if (percent != shownPercent) {
      shownPercent = percent;
      terminal.print(ERASE_LINE);
      if (done < total) {
        terminal.print("Analyzed " + done + " of " + total + " failures");
      }
      terminal.flush();
    }
  }
}
