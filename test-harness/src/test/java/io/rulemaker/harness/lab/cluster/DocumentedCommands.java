package io.rulemaker.harness.lab.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Extracts commands such as {@code s1# rulemaker status} from a documentation page. */
final class DocumentedCommands {
  private static final List<String> POLICY_TUTORIALS =
      List.of("first-policy.md", "fix-a-policy.md");

  private DocumentedCommands() {}

  /**
   * A documented command.
   *
   * @param host the host on which it runs
   * @param text the command line, without any trailing comment
   */
  record HostCommand(String host, String text) {}

  /**
   * Returns the tutorials that set up a cluster, including translations. In those about policies,
   * the reader edits files; {@link IncidentExportLabTest} and {@code FirstPolicyTutorialTest}
   * follow them.
   */
  static List<Path> tutorials() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("..", "docs", "tutorials"))) {
      return files
          .filter(file -> file.toString().endsWith(".md"))
          .filter(file -> !POLICY_TUTORIALS.contains(original(file).getFileName().toString()))
          .sorted()
          .toList();
    }
  }

  /** Returns the English version of a page: {@code page.md} for {@code page.ja.md}. */
  static Path original(Path page) {
    return page.resolveSibling(page.getFileName().toString().replaceFirst("\\..*", ".md"));
  }

  /** Returns the lines of all code blocks of a document, without indentation. */
  static List<String> blocks(Path document) throws IOException {
    List<String> lines = new ArrayList<>();
    boolean inside = false;
    for (String line : Files.readAllLines(document)) {
      if (line.strip().startsWith("```")) {
        inside = !inside;
      } else if (inside) {
        lines.add(line.strip());
      }
    }
    return lines;
  }

  /** Returns the commands in all code blocks of a documentation page, in order. */
  static List<HostCommand> of(Path document) throws IOException {
    return of(blocks(document));
  }

  /** Returns the commands in one section of a documentation page. */
  static List<HostCommand> of(Path document, String heading) throws IOException {
    List<String> lines = Files.readAllLines(document);
    int begin = lines.indexOf("## " + heading);
    if (begin < 0) {
      throw new IOException("'" + document + "' has no section '" + heading + "'");
    }
    List<String> section = lines.subList(begin + 1, lines.size());
    return of(
        section.stream().takeWhile(line -> !line.startsWith("## ")).map(String::strip).toList());
  }

  /** Returns the commands found in the given lines. */
  static List<HostCommand> of(List<String> lines) {
    return lines.stream()
        .filter(line -> line.matches("[a-z]\\w*# .*"))
        .map(line -> line.replaceFirst("\\s+# .*", "").split("# ", 2))
        .map(parts -> new HostCommand(parts[0], parts[1].strip()))
        .toList();
  }
}
