package io.rulemaker.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import io.rulemaker.rules.check.ClusterNames;
import io.rulemaker.rules.compiler.PolicyCompilers;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the findings for the policies of the library and the common mistakes of the checker. */
class FindingTest {
  private static final Path RULES_TESTS =
      Path.of("../../rules/src/test/resources/io/rulemaker/rules");

  @TempDir Path directory;

  /** Returns the policies that are followed by a message with the given text. */
  private static List<String> mistakes(String message) throws IOException {
    List<String> lines = Files.readAllLines(RULES_TESTS.resolve("check/mistakes.txt"));
    List<String> policies = new ArrayList<>();
    for (int i = 1; i < lines.size(); i++) {
      if (lines.get(i).startsWith("  ")
          && lines.get(i).contains(message)
          && !lines.get(i - 1).startsWith("  ")) {
        policies.add(lines.get(i - 1));
      }
    }
    return policies;
  }

  private static List<Finding> check(String text) {
    return Finding.ofChecker(new Document("", 0, text), new ClusterNames());
  }

  @Test
  void everySuggestionHasFixThatRemovesItsMistake() throws IOException {
    List<String> failures = new ArrayList<>();
    for (String text : mistakes("; did you mean '")) {
      Finding found = check(text).get(0);
      String fixed =
          text.substring(0, found.range().getStart().getCharacter())
              + found.fix()
              + text.substring(found.range().getEnd().getCharacter());
      if (found.fix() == null
          || check(fixed).stream().anyMatch(each -> each.message().equals(found.message()))) {
        failures.add(found.message() + " => " + fixed);
      }
    }
    assertEquals(List.of(), failures);
  }

  @Test
  void rangeIsNotAnEarlierOccurrenceOfTheWord() {
    String text =
        "rule \"r\" when Running( $r : resource ) ClusterNode( name == \"resource\", resource == $r )"
            + " then end";

    int start = text.lastIndexOf("resource");
    assertEquals(Document.range(0, start, start + 8), check(text).get(0).range());
  }

  @Test
  @Tag("long")
  void findingsEqualThoseOfPolicyCheck() throws IOException {
    List<String> texts = mistakes("");
    try (Stream<Path> files = Files.walk(RULES_TESTS)) {
      for (Path file : Stream.concat(Editor.libraryPolicies().stream(), files).toList()) {
        if (file.toString().endsWith(".drl")) {
          texts.add(Files.readString(file));
        }
      }
    }
    for (String text : texts) {
      Path file = Files.writeString(directory.resolve("site.drl"), text);
      StringWriter errors = new StringWriter();
      Console console = new Console(new PrintWriter(new StringWriter()), new PrintWriter(errors));
      int exitCode = Main.run(new String[] {"policy", "check", file.toString()}, console);

      List<Finding> findings =
          Finding.ofCompiler(
              new Document("", 0, text), PolicyCompilers.current(), new ClusterNames());

      assertEquals(
          errors.toString().replace("rulemaker: " + file, file.toString()),
          findings.stream()
              .map(
                  it ->
                      "%s:%s: %s\n"
                          .formatted(file, it.range().getStart().getLine() + 1, it.message()))
              .collect(Collectors.joining()),
          text);
      assertEquals(
          exitCode != 0,
          findings.stream().anyMatch(it -> it.severity() == DiagnosticSeverity.Error));
    }
  }
}
