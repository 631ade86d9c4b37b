package io.rulemaker.rules.check;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Decides which patterns match implied facts. An implied fact repeats other facts under a different
 * resource name: a group runs because its members run, and a member has a meta-attribute because
 * its group has it.
 *
 * <p>A pattern that selects a resource by name must find it under any name. Every other pattern
 * must skip the implied facts, or counts would be too high and scores would be applied repeatedly.
 * The compiler therefore adds constraints to the patterns of custom policies.
 */
public final class ImpliedFacts {
  private static final String STRING = "\"(?:[^\"\\\\]|\\\\.)*+\"";
  private static final String OPERAND = STRING + "|[\\w$][\\w$.]*+(?:\\(\\))?";
  private static final String NAME = "(?<![\\w$.])(?:this\\.)?(?:resource|id)\\b(?:\\(\\))?";

  private static final Pattern NEGATION = Pattern.compile("!\\s*\\([^()]*\\)|!\\s*" + NAME);
  private static final Pattern SELECTION =
      Pattern.compile(
          String.join(
              "|",
              NAME + "\\s*(?:==|in\\b|memberOf\\b|\\.equals)",
              "(?:==|:=|(?<!not )\\bcontains\\b\\s*\\(?|\\.equals\\s*\\()\\s*" + NAME + "(?!\\.)",
              "\\bthis\\s*==",
              "(?<![\\w$])implied\\b"));
  private static final Pattern EXCLUSION =
      Pattern.compile(
          "%s\\s*(?:!=\\s*(%s)|not\\s+in\\s*\\(((?:%2$s|[\\s,])*+)\\))\\s*(?:&&|$)"
              .formatted(NAME, OPERAND));

  private ImpliedFacts() {}

  /**
   * Returns the constraints to add to a pattern, in DRL syntax.
   *
   * @param type the simple name of the type that the pattern matches
   * @param constraints the pattern's comma-separated constraints, as written
   */
  public static List<String> restrictions(String type, List<String> constraints) {
    List<String> added = new ArrayList<>();
    if (hasField(type, "implied") && constraints.stream().noneMatch(ImpliedFacts::selectsByName)) {
      added.add("!implied");
    }
    if (hasField(type, "partOf")) {
      // Excluding a group or clone also excludes its members and instances.
      constraints.stream()
          .flatMap(constraint -> excludedNames(constraint).stream())
          .forEach(name -> added.add("!partOf.contains( " + name + " )"));
    }
    return added;
  }

  private static boolean hasField(String type, String field) {
    return Vocabulary.ofBuiltInRules(type).filter(it -> Vocabulary.hasField(it, field)).isPresent();
  }

  private static boolean selectsByName(String constraint) {
    String code = constraint.replaceAll(STRING, "\"\"");
    return SELECTION.matcher(NEGATION.matcher(code).replaceAll("")).find();
  }

  private static List<String> excludedNames(String constraint) {
    if (constraint.contains("||")) {
      return List.of();
    }
    return EXCLUSION
        .matcher(constraint.strip())
        .results()
        .map(match -> match.group(1) == null ? match.group(2) : match.group(1))
        .flatMap(operands -> Pattern.compile(OPERAND).matcher(operands).results())
        .map(MatchResult::group)
        .filter(operand -> !operand.equals("null"))
        .toList();
  }
}
