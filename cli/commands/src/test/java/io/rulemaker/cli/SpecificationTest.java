package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Verifies that every specification rule cited in code or policies is defined in
 * docs/specification.
 */
class SpecificationTest {
  private static final String NUMBER = "(?:AC|BR|CF|CL|F|H|K|L|M|N|OG|PL|Q|R|SO|ST|T)-\\d+";
  private static final Path PROJECT = Path.of("../..");

  private static Set<String> found(Path dir, String ending, String pattern) throws IOException {
    Pattern wanted = Pattern.compile(pattern);
    try (Stream<Path> files = Files.walk(dir)) {
      Set<String> found = new TreeSet<>();
      for (Path file : files.filter(each -> each.toString().endsWith(ending)).toList()) {
        found.addAll(
            wanted
                .matcher(Files.readString(file))
                .results()
                .map(MatchResult::group)
                .map(text -> text.replace("*", ""))
                .collect(Collectors.toSet()));
      }
      return found;
    }
  }

  @Test
  void everyCitedRuleIdIsDefined() throws IOException {
    Set<String> defined =
        found(PROJECT.resolve("docs/specification"), ".md", "\\*\\*" + NUMBER + "\\b");
    Set<String> used = new TreeSet<>();
    try (Stream<Path> sources = Files.find(PROJECT, 4, (path, any) -> path.endsWith("src/main"))) {
      for (Path directory : sources.toList()) {
        for (String ending : List.of(".java", ".drl")) {
          used.addAll(found(directory, ending, "\\b" + NUMBER + "\\b"));
        }
      }
    }
    assertTrue(used.size() > 300, used::toString);
    used.removeAll(defined);
    assertEquals(Set.of(), used);
  }
}
