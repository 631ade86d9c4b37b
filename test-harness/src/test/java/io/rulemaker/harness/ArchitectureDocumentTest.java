package io.rulemaker.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Verifies that the classes, members and rule files that ARCHITECTURE.md names exist. */
class ArchitectureDocumentTest {
  private static final Path PROJECT = Path.of("..");
  private static final String JAVA_NAME = "([A-Z][a-z]\\w*|JGroups\\w+)(\\.\\w+)?";

  private static final List<Path> SOURCES = new ArrayList<>();

  @BeforeAll
  static void findSources() throws IOException {
    addSources(PROJECT);
  }

  private static void addSources(Path directory) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, "[!.]*")) {
      for (Path entry : entries) {
        if (!Files.isDirectory(entry)) {
          SOURCES.add(entry);
        } else if (!entry.endsWith("target")) {
          addSources(entry);
        }
      }
    }
  }

  @Test
  void namedClassesAndMembersExist() {
    List<String> names =
        Stream.of("`(%s)`", "participant \\w+ as (%s)", "\\[\"(%s)\"\\]")
            .flatMap(context -> find(context.formatted(JAVA_NAME)))
            .toList();
    assertTrue(names.contains("ExclusionGuard.obstacles"), names::toString);
    assertEquals(List.of(), names.stream().filter(name -> !exists(name)).toList());
  }

  @Test
  void namedRuleFilesExist() {
    List<String> files = find("`([\\w/-]+\\.drl)`").toList();
    assertTrue(files.contains("observe/on-fail.drl"), files::toString);
    assertEquals(
        List.of(), files.stream().filter(file -> sources(file).findAny().isEmpty()).toList());
  }

  /** Returns whether {@code Type} exists, or for {@code Type.member}, whether it has that word. */
  private static boolean exists(String name) {
    String type = name.replaceFirst("\\..*", "");
    Pattern member = Pattern.compile("\\b" + name.replaceFirst(".*\\.", "") + "\\b");
    return sources(type + ".java").anyMatch(file -> member.matcher(read(file)).find());
  }

  private static Stream<Path> sources(String suffix) {
    Path name = Path.of(suffix);
    return SOURCES.stream().filter(file -> file.endsWith(name));
  }

  private static Stream<String> find(String regex) {
    String document = read(PROJECT.resolve("ARCHITECTURE.md"));
    return Pattern.compile(regex).matcher(document).results().map(found -> found.group(1));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
