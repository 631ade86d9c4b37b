package io.rulemaker.cli.compat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@code crm} command names by level, used to expand abbreviations such as {@code crm cfg sh}
 * and {@code crm rsc st}. An abbreviation matches if it is a unique prefix or, failing that, a
 * unique subsequence of a name.
 */
public final class CrmCommandNames {
  /** Navigation and help commands, which are available at every level and are never expanded. */
  private static final Set<String> SESSION =
      Set.of("up", "back", "end", "cd", "ls", "help", "quit", "exit", "bye");

  private static final Map<String, List<String>> LEVELS =
      Map.of(
          "",
          words(
              "cib cluster configure corosync help history maintenance node options quit ra report"
                  + " resource script site status template verify"),
          "resource",
          words(
              "ban cleanup clear unmove unmigrate unban constraints demote failcount locate"
                  + " maintenance manage meta move migrate operations param promote refresh restart"
                  + " scores secret start status show list stop trace unmanage untrace"
                  + " utilization"),
          "node",
          words(
              "attribute clearstate delete fence list maintenance online ready server show standby"
                  + " status status-attr utilization"),
          "configure",
          words(
              "acl_target alert bundle cib clone colocation collocation commit default-timeouts"
                  + " delete edit erase fencing_topology filter get-property graph group load"
                  + " location modgroup monitor ms master node op_defaults order primitive property"
                  + " ptest refresh remove rename role rsc_defaults rsc_template rsc_ticket rsctest"
                  + " save schema set show simulate tag template upgrade user validate-all verify"
                  + " xml"),
          "cluster",
          words(
              "add copy destroy diff disable enable health init join links remove rename restart"
                  + " run start status stop wait_for_startup"),
          "ra",
          words("classes info list meta providers validate"));

  private CrmCommandNames() {}

  private static List<String> words(String text) {
    return List.of(text.split(" "));
  }

  /**
   * Expands the abbreviations in a command.
   *
   * @param level the shell level at which the command was typed; empty for the top level
   */
  public static List<String> complete(String level, List<String> typed) {
    List<String> words = new ArrayList<>(typed);
    if (words.isEmpty()) {
      return words;
    }
    boolean leaves = leaves(level, words.get(0));
    words.set(0, leaves ? words.get(0) : complete(words.get(0), level));
    if (words.size() > 1 && (level.isEmpty() || leaves)) {
      words.set(1, complete(words.get(1), words.get(0)));
    }
    return words;
  }

  /**
   * Returns whether a command exists at the top level but not at the given level, such as {@code
   * resource} typed at the {@code node} level.
   */
  public static boolean leaves(String level, String word) {
    return LEVELS.get("").contains(word) && !LEVELS.getOrDefault(level, List.of()).contains(word);
  }

  private static String complete(String word, String level) {
    List<String> names = LEVELS.getOrDefault(level, List.of());
    if (word.isEmpty()
        || names.contains(word)
        || SESSION.contains(word)
        || !Character.isLetter(word.charAt(0))) {
      return word;
    }
    return Stream.<java.util.function.Predicate<String>>of(
            name -> name.startsWith(word), name -> containsSubsequence(name, word))
        .map(fits -> names.stream().filter(fits).toList())
        .filter(found -> found.size() == 1)
        .map(found -> found.get(0))
        .findFirst()
        .orElse(word);
  }

  private static boolean containsSubsequence(String name, String letters) {
    int at = 0;
    for (int i = 0; i < name.length() && at < letters.length(); i++) {
      at += name.charAt(i) == letters.charAt(at) ? 1 : 0;
    }
    return at == letters.length() && name.charAt(0) == letters.charAt(0);
  }
}
