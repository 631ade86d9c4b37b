package io.rulemaker.cli.console;

import static io.rulemaker.admin.common.AdminException.Kind.UNCONFIRMED;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.common.TerminalText;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/**
 * Line-oriented UTF-8 standard output and standard error. Output is buffered and is flushed before
 * each error line, so the two streams stay in order when they share a destination. Control
 * characters in lines are escaped.
 */
public record Console(PrintWriter out, PrintWriter err) {

  public static Console standard() {
    return new Console(writer(FileDescriptor.out), writer(FileDescriptor.err));
  }

  private static PrintWriter writer(FileDescriptor descriptor) {
    OutputStream buffered = new BufferedOutputStream(new FileOutputStream(descriptor), 1 << 16);
    return new PrintWriter(buffered, false, StandardCharsets.UTF_8);
  }

  /** Writes a line to standard output. */
  public void line(String text) {
    out.print(TerminalText.printable(text));
    out.print('\n');
  }

  /** Writes a line to standard error. */
  public void error(String text) {
    out.flush();
    err.print(TerminalText.printable(text));
    err.print('\n');
    err.flush();
  }

  /** Writes a line to standard error, prefixed with the program name. */
  public void warn(String text) {
    error(Program.NAME + ": " + text);
  }

  /** Writes a line to standard error, marked as a problem that does not fail the command. */
  public void warning(String text) {
    error("warning: " + text);
  }

  /**
   * Asks the user for a confirmation.
   *
   * @throws AdminException if the answer is not yes, or there is no terminal
   */
  public void confirm(String question) {
    flush();
    if (System.console() == null) {
      throw UNCONFIRMED.exception(
          "Nothing was changed: confirmation requires a terminal. Use --yes.");
    }
    String answer = System.console().readLine("%s [y/N] ", TerminalText.printable(question));
    if (answer == null || !answer.strip().matches("(?i)y|yes")) {
      throw UNCONFIRMED.exception("Nothing was changed.");
    }
  }

  public void flush() {
    out.flush();
    err.flush();
  }
}
