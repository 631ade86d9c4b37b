package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
}
