package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that {@link GuidesLabTest} covers every code block of every tutorial. */
class TutorialsTest {
  @ParameterizedTest
  @MethodSource("io.rulemaker.harness.lab.cluster.DocumentedCommands#tutorials")
  void tutorialHasSameHostCommandsInEveryLanguage(Path tutorial) throws IOException {
    List<String> lines = DocumentedCommands.blocks(tutorial);
    assertFalse(lines.isEmpty());
    for (String line : lines) {
      assertEquals(
          1, DocumentedCommands.of(List.of(line)).size(), "expected 'HOST# COMMAND': " + line);
    }
    assertEquals(
        DocumentedCommands.of(DocumentedCommands.original(tutorial)), DocumentedCommands.of(lines));
  }

  @ParameterizedTest
  @MethodSource("io.rulemaker.harness.lab.cluster.DocumentedCommands#tutorials")
  void tutorialHasSameOutlineAndLinksInEveryLanguage(Path tutorial) throws IOException {
    assertEquals(outline(DocumentedCommands.original(tutorial)), outline(tutorial));
  }

  /** Returns the markers of the headings and list items, and the links to other directories. */
  private static List<String> outline(Path tutorial) throws IOException {
    return Pattern.compile("(?m)^(#+|-|\\d+\\.) |\\]\\(\\.\\./[^)]*\\)")
        .matcher(Files.readString(tutorial))
        .results()
        .map(MatchResult::group)
        .toList();
  }
}
