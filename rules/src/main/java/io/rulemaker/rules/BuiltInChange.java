package io.rulemaker.rules;

import static java.util.Collections.disjoint;

import io.rulemaker.rules.language.CompiledPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An override of the built-in rules by a user policy file, which replaces a rule of the same name,
 * disables a rule, or adds one. Such a file declares the same package as the built-in policy.
 *
 * @param file the user policy file
 * @param change the affected rule and the kind of change
 */
public record BuiltInChange(String file, CompiledPolicy.Change change) {

  /** Returns a one-line description for the operator. */
  @Override
  public String toString() {
    String what = !change.on() ? "disabled" : change.replaces() ? "replaced" : "added";
    return what + " by " + file + ":" + change.line();
  }

  /**
   * Validates a file's changes to the built-in rules and returns the errors as {@code file:line:
   * problem; remedy}. Rules that count votes or failures cannot be changed, a rule must exist to be
   * disabled, and a change that affects data protection must be annotated with {@code
   * EndangersData}.
   */
  static List<String> problems(CompiledPolicy policy) {
    if (!policy.overridesBuiltIn()) {
      return List.of();
    }
    List<String> problems = new ArrayList<>();
    Optional<Phase> phase = Phase.ofPackage(policy.packageName());
    if (phase.isEmpty()) {
      problems.add(
          policy.file()
              + ":1: package '"
              + policy.packageName()
              + "' has no built-in rules; list them with 'rulemaker policy rules'");
      return problems;
    }
    String text = BuiltInTexts.ofPackage(policy.packageName());
    List<BuiltInTexts.Rule> rules = BuiltInTexts.rules(text);
    Set<String> protecting =
        CompiledPolicy.concluded(text, name -> rules.contains(new BuiltInTexts.Rule(name, true)));
    for (CompiledPolicy.Change change : policy.changes()) {
      String rule = "rule '" + change.rule() + "'";
      String wrong = null;
      if (phase.get() == Phase.CONTROL) {
        wrong = rule + " counts votes or failures and cannot be overridden; remove it";
      } else if (!change.on()
          && rules.stream().noneMatch(each -> each.name().equals(change.rule()))) {
        wrong =
            rule
                + " is disabled, but no built-in rule has that name; list them with 'rulemaker"
                + " policy rules'";
      } else if (!change.endangers()
          && rules.contains(new BuiltInTexts.Rule(change.rule(), true))) {
        wrong =
            rule
                + " prevents a resource from being active on several nodes; add @EndangersData"
                + " after its name to override it anyway";
      } else if (!change.endangers() && !disjoint(change.concludes(), protecting)) {
        wrong =
            rule
                + " inserts a conclusion that affects split-brain protection; add"
                + " @EndangersData after its name to accept the risk";
      }
      if (wrong != null) {
        problems.add(policy.file() + ":" + change.line() + ": " + wrong);
      }
    }
    return problems;
  }
}
