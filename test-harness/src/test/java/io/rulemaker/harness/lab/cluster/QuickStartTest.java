package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that the quick start contains the same commands in all languages. */
class QuickStartTest {
  private static final Path DOCUMENTS = Path.of("..", "docs", "tutorials");

  @ParameterizedTest
  @ValueSource(strings = {"zh", "ja"})
  void translationHasSameCommandsAsEnglishVersion(String language) throws IOException {
    List<DocumentedCommands.HostCommand> english =
        DocumentedCommands.of(DOCUMENTS.resolve("first-cluster.md"));
    assertFalse(english.isEmpty());
    assertEquals(
        english, DocumentedCommands.of(DOCUMENTS.resolve("first-cluster." + language + ".md")));
  }
}
