package io.rulemaker.cli.compat;

import io.rulemaker.common.command.ToolOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates commands of {@code crm}, {@code pcs} and the Pacemaker and Corosync tools to Rulemaker
 * commands. The translation is driven entirely by the table {@code known-words.txt}.
 */
public final class CommandTranslator {
  private static final String TABLE = "known-words.txt";

  /**
   * Matches the options shared by commands that change the cluster. Group 1 is set if the option
   * takes a value.
   */
  private static final Pattern COMMON =
      Pattern.compile("--(?:dry-run|wait|force|(undo-after|timeout)(?:=.*)?)");

  private CommandTranslator() {}

  /** Thrown when a command has no Rulemaker equivalent; the message suggests an alternative. */
  public static final class UnsupportedCommandException extends Exception {
    private static final long serialVersionUID = 1L;

    public UnsupportedCommandException(String message) {
      super(message);
    }
  }

  /** One line of the translation table, compiled for matching. */
  private record Entry(List<Pattern> words, boolean rest, List<String> translated) {

    public static Entry of(String[] pattern, String[] translated) {
      boolean rest = pattern[pattern.length - 1].equals("*");
      List<Pattern> words = new ArrayList<>();
      for (String word : Arrays.asList(pattern).subList(0, pattern.length - (rest ? 1 : 0))) {
        words.add(pattern(word));
      }
      return new Entry(words, rest, List.of(translated));
    }

    private static Pattern pattern(String word) {
      StringBuilder regex = new StringBuilder();
      for (String alternative : word.split("\\|")) {
        regex.append(regex.isEmpty() ? "" : "|");
        String[] texts = alternative.split("\\?", -1);
        for (int i = 0; i < texts.length; i++) {
          // A wildcard at the start of a word must not match an option such as --force.
          regex.append(i == 0 ? "" : texts[0].isEmpty() ? "(?!-.)(.+)" : "(.+)");
          regex.append(texts[i].isEmpty() ? "" : Pattern.quote(texts[i]));
        }
      }
      return Pattern.compile(regex.toString(), Pattern.DOTALL);
    }

    /** Returns the translated command, or null if this entry does not match. */
    public List<String> translate(List<String> typed) {
      boolean options = words.size() > 1 && isOption(words.get(1));
      List<String> left = new ArrayList<>(options ? split(typed) : typed);
      List<String> common = translated.contains("*") ? List.of() : extractCommonOptions(left);
      List<String> captures = new ArrayList<>(List.of(""));
      int at = 0;
      for (Pattern word : words) {
        // Options may appear in any order; an option's value follows it directly.
        at = isOption(word) ? find(word, left) : at;
        Matcher matcher = at < left.size() ? word.matcher(left.get(at)) : null;
        if (matcher == null || !matcher.matches()) {
          return null;
        }
        String fixed = left.remove(at);
        captures.set(0, matcher.groupCount() == 0 ? fixed : captures.get(0));
        for (int group = 1; group <= matcher.groupCount(); group++) {
          captures.add(matcher.group(group));
        }
      }
      if (!rest && !left.isEmpty()) {
        return null;
      }
      List<String> result = filled(captures, left);
      if (!translated.get(0).equals("!")) {
        result.addAll(common);
      }
      return result;
    }

    /**
     * Extracts common options, such as {@code --dry-run}, so that they are not lost in translation.
     * The caller appends them to the translated command, which rejects any that it does not
     * support. Options that this entry's pattern matches stay in {@code left}.
     */
    private List<String> extractCommonOptions(List<String> left) {
      boolean program = left.get(0).matches(".*[_-].*");
      List<String> common = new ArrayList<>();
      for (int at = 1; at < left.size(); ) {
        String word = left.get(at);
        Matcher option = COMMON.matcher(word);
        boolean ours = option.matches() || !program && word.matches("-[nf]");
        if (!ours || words.stream().anyMatch(w -> isOption(w) && w.matcher(word).matches())) {
          at++;
          continue;
        }
        common.add(left.remove(at));
        if (option.matches() && word.equals("--" + option.group(1)) && at < left.size()) {
          common.add(left.remove(at));
        }
      }
      return common;
    }

    private static boolean isOption(Pattern word) {
      return word.pattern().startsWith("\\Q-");
    }

    /** Splits {@code --node=n1} into {@code --node n1}. */
    private static List<String> split(List<String> typed) {
      return typed.stream()
          .flatMap(
              word -> Stream.of(word.startsWith("--") ? word.split("=", 2) : new String[] {word}))
          .toList();
    }

    private static int find(Pattern option, List<String> words) {
      int at = 0;
      while (at < words.size() && !option.matcher(words.get(at)).matches()) {
        at++;
      }
      return at;
    }

    private List<String> filled(List<String> captures, List<String> left) {
      List<String> result = new ArrayList<>();
      for (String word : translated) {
        if (word.equals("*")) {
          result.addAll(left);
          continue;
        }
        String filled = word;
        for (int i = 0; i < captures.size(); i++) {
          filled = filled.replace("$" + i, captures.get(i));
        }
        result.add(filled);
      }
      return result;
    }
  }

  /**
   * Translates a command to Rulemaker's syntax.
   *
   * @param typed the command as typed, without {@code crm} or {@code pcs}
   * @param shell {@code crm} or {@code pcs}; empty if unknown
   * @return the translated command, or the input if the table has no entry for it
   * @throws UnsupportedCommandException if Rulemaker has no equivalent command
   */
  public static List<String> translate(List<String> typed, String shell)
      throws UnsupportedCommandException {
    List<String> named = new ArrayList<>(List.of(shell));
    named.addAll(typed);
    List<String> translated = shell.isEmpty() ? named : translate(named);
    return translated.get(0).equals(shell) ? translate(typed) : translated;
  }

  /** Translates a command to Rulemaker's syntax, or returns it unchanged if no entry matches. */
  public static List<String> translate(List<String> words) throws UnsupportedCommandException {
    List<String> typed = words;
    if (typed.isEmpty()) {
      return typed;
    }
    try (BufferedReader table =
        new BufferedReader(
            new InputStreamReader(
                CommandTranslator.class.getResourceAsStream(TABLE), StandardCharsets.UTF_8))) {
      for (String line = table.readLine(); line != null; line = table.readLine()) {
        if (line.startsWith(typed.get(0) + ": ")) {
          typed = withLongNames(typed, line.substring(line.indexOf(' ') + 1));
        }
        if (!isFor(line, typed.get(0))) {
          continue;
        }
        String[] sides = line.split(" => ", 2);
        List<String> translated =
            Entry.of(sides[0].split(" "), sides[1].split(" ")).translate(typed);
        if (translated != null && translated.get(0).equals("!")) {
          throw new UnsupportedCommandException(
              String.join(" ", translated.subList(1, translated.size())));
        }
        if (translated != null) {
          return translated;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e); // Unexpected: the table is bundled with the program.
    }
    return typed;
  }

  private static List<String> withLongNames(List<String> typed, String options)
      throws UnsupportedCommandException {
    String program = typed.get(0);
    List<String> words = new ArrayList<>(List.of(program));
    try {
      words.addAll(ToolOptions.withLongNames(typed.subList(1, typed.size()), options));
    } catch (ToolOptions.UsageException e) {
      throw new UnsupportedCommandException(
          program + ": " + e.getMessage() + "; see 'rulemaker --help'");
    }
    return words;
  }

  /**
   * Returns whether a table line applies to the command's first word. This quick check avoids
   * compiling most lines.
   */
  private static boolean isFor(String line, String first) {
    int end = line.indexOf(' ');
    return end > 0
        && !line.startsWith("#")
        && Arrays.asList(line.substring(0, end).split("\\|")).contains(first);
  }
}
