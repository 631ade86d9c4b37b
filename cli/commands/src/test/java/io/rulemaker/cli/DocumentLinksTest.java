package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Verifies that all relative links in the documentation resolve, both in a checkout and in the
 * installed package, and that no paragraph is too long.
 */
class DocumentLinksTest {
  private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
  private static final Pattern LINK =
      Pattern.compile("(?:\\]\\(|src=\"|srcset=\")(?![a-z]+:)([^)\"#\\s]*)#?([^)\"\\s]*)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final int MAX_PARAGRAPH_WORDS = 120;

  private record Link(Path document, Path target, String heading) {
    boolean isDead() {
      return !Files.exists(target)
          || !heading.isEmpty()
              && HEADING
                  .matcher(read(target))
                  .results()
                  .noneMatch(found -> anchor(found.group(1)).equals(heading));
    }

    /** Returns the anchor that Markdown renderers generate for a heading. */
    private static String anchor(String text) {
      return text.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<Link> links(Path document) {
    return LINK.matcher(read(document).replaceAll("(?s)```.*?```", ""))
        .results()
        .map(
            found ->
                new Link(
                    document,
                    found.group(1).isEmpty()
                        ? document
                        : document.resolveSibling(found.group(1)).normalize(),
                    found.group(2)));
  }

  private static List<Link> linksBelow(Path directory) throws IOException {
    return documentsBelow(directory).stream().flatMap(DocumentLinksTest::links).toList();
  }

  private static List<Path> documentsBelow(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file -> file.toString().endsWith(".md"))
          .filter(file -> !PROJECT.relativize(file).toString().contains("target/"))
          .toList();
    }
  }

  /** Returns the paragraphs, list items and table rows outside code blocks. */
  private static Stream<String> paragraphs(Path document) {
    String prose = read(document).replaceAll("(?s)```.*?```", "\n").replaceAll("(?m)^> ?", "");
    return Stream.of(prose.split("\n(?=\\s*(\n|[-*] |\\d+\\. |\\|))")).map(String::strip);
  }

  @Test
  void paragraphsAreShort() throws IOException {
    List<String> tooLong = new ArrayList<>();
    for (Path document : documentsBelow(PROJECT)) {
      if (!document.startsWith(PROJECT.resolve("docs/specification"))) {
        paragraphs(document)
            .filter(text -> text.split("[\\s|]+").length > MAX_PARAGRAPH_WORDS)
            .forEach(text -> tooLong.add(PROJECT.relativize(document) + ": " + text));
      }
    }
    assertEquals("", String.join("\n", tooLong), "Split or shorten these paragraphs.");
  }

  @Test
  void allRelativeLinksResolve() throws IOException {
    List<Link> links = linksBelow(PROJECT);
    assertTrue(links.size() > 200, links::toString);
    assertEquals(List.of(), links.stream().filter(Link::isDead).toList());
  }

  @Test
  void installedDocumentsLinkOnlyToInstalledFiles() throws IOException {
    Matcher documents =
        Pattern.compile("(?m)^documents=\\((.*)\\)$").matcher(read(PROJECT.resolve("package")));
    assertTrue(documents.find(), "the 'package' script must list the installed documents");
    List<Path> installed =
        Stream.concat(Stream.of(documents.group(1).split(" ")), Stream.of("scenarios"))
            .map(PROJECT::resolve)
            .toList();
    for (Path part : installed) {
      assertEquals(
          List.of(),
          linksBelow(part).stream()
              .filter(link -> installed.stream().noneMatch(link.target()::startsWith))
              .toList());
    }
  }
}
