package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.transport.TemporaryDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Compares two texts by running {@code diff -u}. */
final class TextDifference {
  private TextDifference() {}

  /**
   * Returns the unified diff of two texts.
   *
   * @param before the label of the first text
   * @param after the label of the second text
   * @return the diff; empty if the texts are equal
   */
  static String between(String before, String first, String after, String second)
      throws CommandFailure {
    if (first.equals(second)) {
      return "";
    }
    try (TemporaryDirectory folder = new TemporaryDirectory()) {
      Path one = Files.writeString(folder.file("1"), first);
      Path other = Files.writeString(folder.file("2"), second);
      List<String> command =
          List.of(
              "diff",
              "-u",
              "--label=" + before,
              "--label=" + after,
              one.toString(),
              other.toString());
      Process diff = new ProcessBuilder(command).redirectErrorStream(true).start();
      return new String(diff.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.UNAVAILABLE, "the program [diff] cannot be run: " + e.getMessage(), e);
    }
  }
}
