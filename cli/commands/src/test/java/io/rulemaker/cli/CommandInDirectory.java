package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.console.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands on files in a temporary directory. */
abstract class CommandInDirectory {
  @TempDir Path directory;

  /** What the last command printed on both streams. */
  String output = "";

  String write(String name, String text) throws IOException {
    return write(name, text, UTF_8);
  }

  String write(String name, String text, Charset encoding) throws IOException {
    return Files.writeString(directory.resolve(name), text, encoding).toString();
  }

  /** Runs a command, checks its exit code, and returns its output. */
  String run(int exitCode, String... arguments) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    int actual = Main.run(arguments, new Console(writer, writer));
    output = out.toString();
    assertEquals(exitCode, actual, output);
    return output;
  }

  void assertMentions(String... parts) {
    for (String part : parts) {
      assertTrue(output.contains(part), () -> part + "\n" + output);
    }
  }

  void assertMentionsOnce(String... parts) {
    assertMentions(parts);
    for (String part : parts) {
      assertEquals(output.indexOf(part), output.lastIndexOf(part), () -> part + "\n" + output);
    }
  }
}
