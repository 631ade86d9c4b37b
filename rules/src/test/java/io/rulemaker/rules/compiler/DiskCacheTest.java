package io.rulemaker.rules.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.rules.check.PolicySummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskCacheTest {
  @TempDir Path parent;

  /** The policy texts passed in each call to the compiler. */
  private final List<List<String>> calls = new ArrayList<>();

  /** Compiles with a new cache object, as another process would, and checks the result. */
  private void compile(String... texts) {
    PolicyCompiler compiler =
        missing -> {
          calls.add(missing);
          return artifacts(missing);
        };
    assertEquals(
        artifacts(List.of(texts)),
        new DiskCache(parent.resolve("cache"), compiler).compile(List.of(texts)));
  }

  private static List<PolicyArtifact> artifacts(List<String> texts) {
    return texts.stream().map(text -> PolicyArtifact.rejected(1, text)).toList();
  }

  @Test
  void compilesOnlyUncachedPoliciesInOneBatch() {
    compile("a");
    compile("b", "a", "c", "b");
    compile("c", "a");
    assertEquals(List.of(List.of("a"), List.of("b", "c")), calls);
  }

  @Test
  void compilesAgainIfEntryIsDamaged() throws IOException {
    compile("a");
    try (Stream<Path> entries = Files.list(parent.resolve("cache"))) {
      Path entry = entries.findFirst().orElseThrow();
      byte[] bytes = Files.readAllBytes(entry);
      bytes[new String(bytes, "ISO-8859-1").lastIndexOf('a')] = 'b';
      Files.write(entry, bytes);
    }
    compile("a");
    compile("a");
    assertEquals(2, calls.size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"cache", "."})
  void ignoresDirectoryThatOthersCanModify(String writable) throws IOException {
    compile("a");
    Files.setPosixFilePermissions(
        parent.resolve(writable), PosixFilePermissions.fromString("rwxrwxrwx"));
    compile("a");
    assertEquals(2, calls.size());
  }

  @Test
  void compilesEvenIfCacheDirectoryIsUnusable() throws IOException {
    Files.writeString(parent.resolve("cache"), "");
    compile("a");
  }

  @Test
  void decodedArtifactKeepsTheOrderOfSets() throws IOException {
    List<String> types = List.of("C", "A", "B");
    PolicySummary summary =
        new PolicySummary("site", new LinkedHashSet<>(types), List.of(), List.of(), List.of());
    PolicyArtifact artifact = new PolicyArtifact(List.of(), List.of(), summary, null);

    PolicyArtifact decoded = PolicyArtifact.fromBytes(artifact.toBytes());

    assertEquals(artifact, decoded);
    assertEquals(types, List.copyOf(decoded.summary().declaredTypes()));
  }

  @Test
  void rejectsIncompleteOrExtendedArtifact() {
    String valid = new String(PolicyArtifact.rejected(1, "problem").toBytes(), UTF_8);
    for (String text : List.of("null", "{}", valid + "{}", valid.replace(":1", ":null"))) {
      assertThrows(IOException.class, () -> PolicyArtifact.fromBytes(text.getBytes(UTF_8)), text);
    }
  }

  @Test
  void rejectsEveryTruncatedArtifact() {
    byte[] bytes = PolicyArtifact.rejected(1, "problem").toBytes();
    for (int length = 0; length < bytes.length; length++) {
      byte[] truncated = Arrays.copyOf(bytes, length);
      assertThrows(IOException.class, () -> PolicyArtifact.fromBytes(truncated));
    }
  }
}
