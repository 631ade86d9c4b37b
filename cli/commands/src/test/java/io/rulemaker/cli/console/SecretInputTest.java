package io.rulemaker.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.node.https.SecretFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests secrets as editors and other programs save them. */
class SecretInputTest {
  private static final String SECRET = "0123456789abcdef".repeat(2);

  @TempDir Path directory;

  private Path file(String text) throws IOException {
    Path file = directory.resolve("secret");
    SecretFile.write(file, text);
    return file;
  }

  private static void assertRejected(Path file, String reason) {
    String message =
        assertThrows(AdminException.class, () -> SecretInput.read("secret", file.toString()))
            .getMessage();
    assertTrue(message.contains(reason) && message.contains(file.toString()), message);
    assertFalse(message.contains("abcdef"), message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "%s\n", "%s\r\n", "\uFEFF%s\r\n", " %s\t\n\n"})
  void ignoresByteOrderMarkAndSurroundingWhiteSpace(String format) throws IOException {
    String text = format.formatted(SECRET);
    assertEquals(SECRET, SecretInput.read("secret", file(text).toString()));

    InputStream original = System.in;
    System.setIn(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    try {
      assertEquals(SECRET, SecretInput.read("secret", "-"));
    } finally {
      System.setIn(original);
    }
  }

  @Test
  void explainsUnusableContentWithoutQuotingIt() throws IOException {
    assertRejected(file(""), "0 characters");
    assertRejected(file(SECRET.substring(1) + "\n"), "31 characters");
    assertRejected(file(SECRET.repeat(9)), "288 characters");
    assertRejected(file(SECRET + "\r\n" + SECRET), "several lines");
    assertRejected(Files.writeString(file(""), SECRET, StandardCharsets.UTF_16), "UTF-8");
    assertRejected(Files.writeString(file(""), SECRET, StandardCharsets.UTF_16LE), "UTF-16");
  }

  @Test
  void rejectsFileThatIsMissingOrNotPrivate() throws IOException {
    assertRejected(directory.resolve("missing"), "does not exist");
    assertRejected(
        Files.setPosixFilePermissions(file(SECRET), PosixFilePermissions.fromString("rw-r--r--")),
        "chmod 600");
  }
}
