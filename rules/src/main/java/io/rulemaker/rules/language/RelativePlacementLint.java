package io.rulemaker.rules.language;

import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Conclusion;
import io.rulemaker.rules.language.Syntax.Constraint;
import io.rulemaker.rules.language.Syntax.Pattern;
import io.rulemaker.rules.language.Syntax.RuleText;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.Stickiness;
import java.util.Set;

/**
 * Detects rules that place a resource relative to the placement of others, such as "at most two per
 * rack". References to the resource's own location are ignored, because it does not change before
 * the resource is placed.
 */
final class RelativePlacementLint {
  private static final Set<String> PLACING =
      Set.of(
          LocationScore.class.getSimpleName(),
          NodeBan.class.getSimpleName(),
          Stickiness.class.getSimpleName());

  private RelativePlacementLint() {}

  static boolean in(RuleText rule) {
    return rule.conclusions().stream()
        .filter(conclusion -> PLACING.contains(simple(conclusion.demand().type())))
        .anyMatch(
            conclusion ->
                RuleLint.patterns(rule.conditions())
                    .filter(pattern -> isRunning(pattern))
                    .anyMatch(pattern -> !isAbout(pattern, placed(conclusion))));
  }

  /** Returns whether a pattern depends on where resources run, as stickiness does. */
  private static boolean isRunning(Pattern pattern) {
    return Vocabulary.isNamed(Running.class, pattern.type())
        || Vocabulary.isNamed(Stickiness.class, pattern.type());
  }

  /**
   * Returns the source text of a conclusion's first argument, which is the resource being placed.
   */
  private static String placed(Conclusion conclusion) {
    return ExpressionFormatter.shown(conclusion.demand().arguments().get(0));
  }

  private static boolean isAbout(Pattern running, String resource) {
    return running.constraints().stream().anyMatch(constraint -> names(constraint, resource));
  }

  private static boolean names(Constraint constraint, String resource) {
    if (resource.equals(constraint.binding())) {
      return ExpressionFormatter.shown(constraint.bound()).equals("resource");
    }
    return constraint.test() instanceof Binary test
        && test.operator().equals("==")
        && ExpressionFormatter.shown(test.left()).equals("resource")
        && ExpressionFormatter.shown(test.right()).equals(resource);
  }

  private static String simple(String type) {
    return type.substring(type.lastIndexOf('.') + 1);
  }
}
