package io.rulemaker.rules.check;

import io.rulemaker.rules.check.PolicySummary.Conclusion;
import io.rulemaker.rules.check.PolicySummary.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Checks the names that connect a {@code TimedCondition} with its {@code ConditionAge}. */
@NullMarked
public final class TimedConditionNames {
  private static final Pattern FIRST_ARGUMENT =
      Pattern.compile("[A-Z]\\w{0,99}+\\s*+\\(\\s*+[\"']([^\"'\n]*+)");
  private static final Pattern COMPUTED =
      Pattern.compile("TimedCondition\\s*+\\(\\s*+(?!([\"'])[^\"'\n]*+\\1\\s*+[,)])");

  /** The first file that concludes each condition, by name. */
  private final Map<String, String> files = new TreeMap<>();

  private final List<String> warnings = new ArrayList<>();
  private boolean hasComputedName;

  /** The names that a rule with errors may be meant to conclude. */
  private final Set<String> doubtful = new TreeSet<>();

  private TimedConditionNames() {}

  /**
   * Returns the warnings as {@code file:line: problem; remedy}.
   *
   * @param policies the summary of each file, by file name
   */
  public static List<String> warnings(Map<String, PolicySummary> policies) {
    return warnings(policies, List.of());
  }

  /** Returns the warnings if some files, whose texts are given, have incomplete summaries. */
  public static List<String> warnings(
      Map<String, PolicySummary> policies, List<String> invalidTexts) {
    TimedConditionNames names = new TimedConditionNames();
    for (String text : invalidTexts) {
      FIRST_ARGUMENT.matcher(text).results().forEach(each -> names.doubtful.add(each.group(1)));
      names.hasComputedName |= COMPUTED.matcher(text).find();
    }
    policies.forEach(
        (file, policy) -> policy.enabledRules().forEach(rule -> names.add(file, rule)));
    policies.forEach(
        (file, policy) -> policy.enabledRules().forEach(rule -> names.checkAges(file, rule)));
    return names.warnings;
  }

  private void add(String file, Rule rule) {
    for (Conclusion conclusion : rule.conclusions()) {
      if (conclusion.type().equals("TimedCondition")) {
        String name = conclusion.constants().get("name");
        hasComputedName |= name == null;
        String first = name == null ? file : files.computeIfAbsent(name, key -> file);
        if (!first.equals(file)) {
          warn(
              file,
              rule,
              "shares the condition '%s' with %s, so either keeps it true; rename one"
                  .formatted(name, first));
        }
      }
    }
  }

  private void checkAges(String file, Rule rule) {
    for (String name : rule.selects().getOrDefault("ConditionAge.name", Set.of())) {
      if (!hasComputedName && !files.containsKey(name) && !doubtful.contains(name)) {
        String remedy =
            WordSuggester.proposal(name, files.keySet(), "add a rule that concludes it");
        warn(
            file,
            rule,
            "never matches: no rule concludes the TimedCondition '%s'; %s".formatted(name, remedy));
      }
    }
  }

  private void warn(String file, Rule rule, String problem) {
    warnings.add(new Diagnostic(rule.line(), "rule '" + rule.name() + "' " + problem).in(file));
  }
}
