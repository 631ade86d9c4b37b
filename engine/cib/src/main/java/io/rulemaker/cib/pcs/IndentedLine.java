package io.rulemaker.cib.pcs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of pcs output, with the lines indented below it.
 *
 * @param number the 1-based line number
 * @param indent the number of leading blanks
 * @param text the text, without surrounding whitespace
 */
record IndentedLine(int number, int indent, String text, List<IndentedLine> below) {
  private static final Pattern PAIR = Pattern.compile("([^\\s=\"']+)=(?:\"([^\"]*)\"|(\\S*))");

  /** Matches parenthesized annotations at the end of a line, such as {@code (score:50) (id:x)}. */
  private static final Pattern ANNOTATION_PATTERN =
      Pattern.compile(
          "\\((?:([\\w-]+)[:=]\\s*([^()]*)|(non-symmetrical)|(Mandatory|Optional|Serialize))\\)");

  /** Parses a text into a tree by indentation and returns the top-level lines. */
  static List<IndentedLine> of(String text) {
    IndentedLine all = new IndentedLine(0, -1, "", new ArrayList<>());
    Deque<IndentedLine> open = new ArrayDeque<>(List.of(all));
    int number = 0;
    for (String line : text.replace('\u00a0', ' ').split("\\R")) {
      number++;
      String content = line.strip();
      if (content.isEmpty()) {
        continue;
      }
      IndentedLine next =
          new IndentedLine(number, line.indexOf(content), content, new ArrayList<>());
      while (open.peek().indent() >= next.indent()) {
        open.pop();
      }
      open.peek().below().add(next);
      open.push(next);
    }
    return all.below();
  }

  /** Returns the text before the first colon, or the whole text if there is none. */
  String heading() {
    return text.split(":", 2)[0];
  }

  /** Returns the text after the first colon, without annotations or quotes. */
  String label() {
    return plain().replaceFirst("^[^:]*:\\s*", "");
  }

  /** Returns the text after the first colon, or an empty string if there is no colon. */
  String rest() {
    String[] parts = text.split(":", 2);
    return parts.length < 2 ? "" : parts[1].strip();
  }

  /**
   * Returns the child line with one of the given headings, as in {@code Meta Attrs: …}, or null.
   */
  IndentedLine child(String... headings) {
    return below.stream()
        .filter(line -> List.of(headings).contains(line.heading()))
        .findFirst()
        .orElse(null);
  }

  /** Returns all {@code NAME=VALUE} pairs after the heading and in the child lines. */
  Map<String, String> pairs() {
    Map<String, String> pairs = pairs(rest());
    below.forEach(line -> pairs.putAll(pairs(line.text())));
    return pairs;
  }

  /**
   * Parses all {@code NAME=VALUE} pairs in a text. Words between pairs are appended to the
   * preceding value.
   */
  static Map<String, String> pairs(String text) {
    Map<String, String> pairs = new LinkedHashMap<>();
    Matcher matcher = PAIR.matcher(text);
    String name = null;
    int end = 0;
    while (matcher.find()) {
      appendContinuation(pairs, name, text.substring(end, matcher.start()));
      name = matcher.group(1);
      pairs.put(name, matcher.group(2) != null ? matcher.group(2) : matcher.group(3));
      end = matcher.end();
    }
    appendContinuation(pairs, name, text.substring(end));
    return pairs;
  }

  private static void appendContinuation(
      Map<String, String> pairs, String name, String continuation) {
    if (name != null && !continuation.isBlank()) {
      pairs.merge(name, continuation.strip(), (value, words) -> value + " " + words);
    }
  }

  /** Returns this line's annotations by name, whether in parentheses or on child lines. */
  Map<String, String> remarks() {
    Map<String, String> remarks = new LinkedHashMap<>();
    Matcher matcher = ANNOTATION_PATTERN.matcher(text);
    while (matcher.find()) {
      if (matcher.group(3) != null) {
        remarks.put("symmetrical", "false");
      } else if (matcher.group(4) != null) {
        remarks.put("kind", matcher.group(4));
      } else {
        remarks.put(matcher.group(1), matcher.group(2).strip());
      }
    }
    below.stream()
        .filter(line -> line.below().isEmpty() && line.text().matches("[\\w-]+=.*"))
        .forEach(line -> remarks.putAll(pairs(line.text())));
    return remarks;
  }

  /** Returns the text without annotations and without the quotes that newer pcs versions add. */
  String plain() {
    return ANNOTATION_PATTERN
        .matcher(text)
        .replaceAll(" ")
        .replaceAll("\\bresource (?:pattern )?'([^']*)'", "$1")
        .replace("'", "")
        .strip();
  }
}
