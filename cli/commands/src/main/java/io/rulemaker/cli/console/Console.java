package io.rulemaker.cli.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Line-oriented UTF-8 standard output and standard error. Output is buffered and is flushed before
 * each error line, so the two streams stay in order when they share a destination.
 */
public final class Console {
  private final PrintWriter out;
  private final PrintWriter err;

  /** Returns a console for the process's standard output and standard error. */
  public static Console standard() {
    return new Console(writer(FileDescriptor.out), writer(FileDescriptor.err));
  }

  public Console(PrintWriter out, PrintWriter err) {
    this.out = out;
    this.err = err;
  }

  private static PrintWriter writer(FileDescriptor descriptor) {
    return new PrintWriter(
        new BufferedWriter(
            new OutputStreamWriter(new FileOutputStream(descriptor), StandardCharsets.UTF_8),
            1 << 16),
        false);
  }

  /** Writes a line to standard output. */
  public void line(String text) {
    out.print(text);
    out.print('\n');
  }

  /** Writes a value as pretty-printed JSON. */
  public void json(Object value) {
    try {
      line(new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT).writeValueAsString(value));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a line to standard error. */
  public void error(String text) {
    out.flush();
    err.print(text);
    err.print('\n');
    err.flush();
  }

  /**
   * Asks the user for a confirmation.
   *
   * @throws CommandFailure if the answer is not yes, or there is no terminal
   */
  public void confirm(String question) throws CommandFailure {
    flush();
    java.io.Console terminal = System.console();
    String answer = terminal == null ? null : terminal.readLine("%s [y/N] ", question);
    if (answer == null || !answer.strip().toLowerCase(Locale.ROOT).matches("y|yes")) {
      throw new CommandFailure(
          ExitCodes.UNSAFE,
          "nothing was changed"
              + (terminal == null
                  ? ": confirmation requires a terminal; use --yes to confirm"
                  : ""));
    }
  }

  /** Flushes both streams. */
  public void flush() {
    out.flush();
    err.flush();
  }

  /** Returns the standard output writer, for use by picocli. */
  public PrintWriter out() {
    return out;
  }

  /** Returns the standard error writer, for use by picocli. */
  public PrintWriter err() {
    return err;
  }
}
