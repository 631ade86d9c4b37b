package io.rulemaker.tools.differential;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One command of a test case, in a subset of the shell's syntax: {@code [NAME=VALUE]... TOOL
 * [ARGUMENT]... [< FILE] [> FILE]}. A word may be enclosed in single or double quotes.
 *
 * @param input the file for standard input, or null
 * @param output the file for standard output, or null
 */
record Step(Map<String, String> environment, List<String> words, String input, String output) {
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

  /** Parses commands that are separated by a semicolon between spaces. */
  static List<Step> parse(String line) {
    List<Step> steps = new ArrayList<>();
    for (String command : line.split(" ; ")) {
      steps.add(parseCommand(command));
    }
    return steps;
  }

  private static Step parseCommand(String command) {
    Map<String, String> environment = new HashMap<>();
    Map<String, String> redirections = new HashMap<>();
    List<String> words = new ArrayList<>();
    Matcher word = WORD.matcher(command);
    while (word.find()) {
      String plain = word.group(3);
      if (plain == null) {
        words.add(word.group(1) != null ? word.group(1) : word.group(2));
      } else if (words.isEmpty() && plain.contains("=")) {
        environment.put(plain.split("=", 2)[0], plain.split("=", 2)[1]);
      } else if (plain.matches("[<>]") && word.find()) {
        redirections.put(plain, word.group());
      } else {
        words.add(plain);
      }
    }
    return new Step(environment, words, redirections.get("<"), redirections.get(">"));
  }

  String tool() {
    return words.get(0);
  }

  List<String> arguments() {
    return words.subList(1, words.size());
  }
}
