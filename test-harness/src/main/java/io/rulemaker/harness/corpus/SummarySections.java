package io.rulemaker.harness.corpus;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits the text output of a simulation into its four sections, collapsing whitespace. */
final class SummarySections {
  private static final Pattern TITLE =
      Pattern.compile(
          "[=\\s]*(current cluster status|transition summary|executing cluster transition|"
              + "revised cluster status)\\s*:?\\s*=*",
          Pattern.CASE_INSENSITIVE);
  private static final Pattern WHITESPACE_RUN = Pattern.compile("\\s+");

  /** A section, named after the first word of its title. */
  enum Section {
    CURRENT(Level.L3C),
    TRANSITION(Level.L1),
    EXECUTING(Level.L2),
    REVISED(Level.L3);

    final Level level;

    Section(Level level) {
      this.level = level;
    }
  }

  private SummarySections() {}

  /** Returns the lines of a summary, grouped by section. */
  static Map<Section, List<String>> of(String summary) {
    Map<Section, List<String>> sections = new EnumMap<>(Section.class);
    Section current = null;
    for (String line : summary.lines().toList()) {
      if (line.isBlank()) {
        continue;
      }
      boolean indented = Character.isWhitespace(line.charAt(0));
      Matcher title = TITLE.matcher(line);
      if (!indented && title.matches()) {
        String word = title.group(1).toUpperCase(Locale.ROOT);
        current = Section.valueOf(word.substring(0, word.indexOf(' ')));
        sections.computeIfAbsent(current, s -> new ArrayList<>());
      } else if (current != null && (indented || line.startsWith("*"))) {
        sections.get(current).add(collapse(line));
      }
    }
    return sections;
  }

  /** Trims a line and collapses each run of whitespace to a single space. */
  static String collapse(String line) {
    return WHITESPACE_RUN.matcher(line.strip()).replaceAll(" ");
  }
}
