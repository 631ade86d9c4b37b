package io.rulemaker.rules;

import static java.util.Collections.disjoint;

import io.rulemaker.rules.check.PolicySummary;
import io.rulemaker.rules.compiler.BuiltInSources;
import io.rulemaker.rules.compiler.LoadedPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A change that a custom policy file makes to the built-in rules: it replaces, disables or adds one
 * rule. Such a file declares the same package as the built-in policy.
 *
 * @param file the custom policy file
 * @param change the affected rule and the kind of change
 */
public record BuiltInChange(String file, Change change) {

  /**
   * The affected rule and the kind of change.
   *
   * @param rule the rule name
   * @param line the line at which the rule begins
   * @param on false if the rule is disabled
   * @param replaces whether a built-in rule of that name exists
   * @param endangers whether the rule is annotated with {@code EndangersData}
   * @param concludes the types that the rule concludes
   */
  public record Change(
      String rule,
      int line,
      boolean on,
      boolean replaces,
      boolean endangers,
      Set<String> concludes) {}

  static BuiltInChange of(String file, PolicySummary.Rule rule) {
    return new BuiltInChange(
        file,
        new Change(
            rule.name(),
            rule.line(),
            rule.enabled(),
            rule.replacesBuiltIn(),
            rule.endangersData(),
            Set.copyOf(rule.concludes())));
  }

  /** Returns a one-line description for the operator. */
  @Override
  public String toString() {
    String what = !change.on() ? "disabled" : change.replaces() ? "replaced" : "added";
    return what + " by " + file + ":" + change.line();
  }

  /**
   * Validates a file's changes to the built-in rules and returns the errors as {@code file:line:
   * problem; remedy}. Rules that count votes or failures cannot be changed. Only an existing rule
   * can be disabled. A change that affects data protection must be annotated with {@code
   * EndangersData}.
   */
  static List<String> problems(LoadedPolicy loaded) {
    String file = loaded.file();
    PolicySummary policy = loaded.summary();
    if (!policy.overridesBuiltIn()) {
      return List.of();
    }
    Optional<Phase> phase = Phase.ofPackage(policy.packageName());
    if (phase.isEmpty()) {
      return List.of(
          "%s:1: package '%s' has no built-in rules; list them with 'rulemaker policy rules'"
              .formatted(file, policy.packageName()));
    }
    List<BuiltInTexts.Rule> rules =
        BuiltInTexts.rules(BuiltInSources.ofPackage(policy.packageName()));
    List<String> problems = new ArrayList<>();
    for (PolicySummary.Rule rule : policy.rules()) {
      Change change = of(file, rule).change();
      String prefix = file + ":" + change.line() + ": rule '" + change.rule() + "' ";
      problem(change, phase.get(), rules, loaded.artifact().protectedTypes())
          .ifPresent(problem -> problems.add(prefix + problem));
    }
    return problems;
  }

  private static Optional<String> problem(
      Change change, Phase phase, List<BuiltInTexts.Rule> rules, Set<String> protectedTypes) {
    if (phase == Phase.CONTROL) {
      return Optional.of("counts votes or failures and cannot be overridden; remove it");
    }
    if (!change.on() && !change.replaces()) {
      return Optional.of(
          "is disabled, but no built-in rule has that name; list them with"
              + " 'rulemaker policy rules'");
    }
    if (!change.endangers() && rules.contains(new BuiltInTexts.Rule(change.rule(), true))) {
      return Optional.of(
          "prevents a resource from being active on several nodes; add @EndangersData"
              + " after its name to override it anyway");
    }
    // PLACE and RELATE are exempt, because an added conclusion there cannot remove a protection.
    if (!change.endangers()
        && phase != Phase.PLACE
        && phase != Phase.RELATE
        && !disjoint(change.concludes(), protectedTypes)) {
      return Optional.of(
          "inserts a conclusion that affects split-brain protection; add"
              + " @EndangersData after its name to accept the risk");
    }
    return Optional.empty();
  }
}
