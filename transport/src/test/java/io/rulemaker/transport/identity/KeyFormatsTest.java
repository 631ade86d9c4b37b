package io.rulemaker.transport.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.transport.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the key files against golden files. */
class KeyFormatsTest {
  private static final GoldenFile LIST = new GoldenFile(KeyFiles.LIST);

  @TempDir Path directory;

  @Test
  void readsAndWritesGoldenFiles() throws Exception {
    NodeIdentity a = TestKeys.golden("a", directory);
    assertEquals(a.key().publicKey(), a.list().find("a").orElseThrow().key());
    assertEquals(
        List.of("a 0 VALID", "b 1 VALID", "c 2 REMOVED", "x -1 REVOKED"),
        a.list().stream()
            .map(it -> it.node() + " " + it.memberNumber() + " " + it.state())
            .toList());

    Path copy = directory.resolve("copy");
    KeyFiles.writeList(copy, a.list());
    LIST.assertMatches(Files.readAllBytes(copy));
    a.key().write(copy);
    new GoldenFile("a.key").assertMatches(Files.readAllBytes(copy));
  }

  @Test
  void doesNotReportUnknownVersionAsCorruption() throws IOException {
    Path file = Files.writeString(directory.resolve("list"), LIST.text() + "2 anything\n");
    String message = assertThrows(IOException.class, () -> KeyFiles.readList(file)).getMessage();
    assertTrue(message.contains("unsupported key list format 2: expected 1"), message);
  }
}
