package io.rulemaker.rules.language;

import static io.rulemaker.rules.language.ExpressionFormatter.sourceOf;

import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.fact.NodeCapacity;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Conclusion;
import io.rulemaker.rules.language.Syntax.Constraint;
import io.rulemaker.rules.language.Syntax.Pattern;
import io.rulemaker.rules.language.Syntax.RuleText;
import io.rulemaker.rules.place.Stickiness;
import java.util.List;
import java.util.Set;

/**
 * Detects rules that place a resource relative to the placement of others, such as "at most two per
 * rack". A reference to the resource's own location is ignored, because that location does not
 * change before the resource is placed.
 */
final class RelativePlacementLint {
  private static final Set<String> PLACING = Set.of("LocationScore", "NodeBan", "Stickiness");

  private RelativePlacementLint() {}

  static boolean dependsOnOtherPlacements(RuleText rule) {
    List<Pattern> running = rule.patterns().filter(RelativePlacementLint::isRunning).toList();
    return rule.conclusions().stream()
        .filter(conclusion -> PLACING.contains(Vocabulary.simpleName(conclusion.call().type())))
        .map(RelativePlacementLint::placed)
        .anyMatch(resource -> running.stream().anyMatch(pattern -> !isAbout(pattern, resource)));
  }

  /**
   * Returns whether a pattern matches {@code Running} or {@code Stickiness}, both of which depend
   * on where resources run.
   */
  private static boolean isRunning(Pattern pattern) {
    return Vocabulary.isNamed(Running.class, pattern.type())
        || Vocabulary.isNamed(Stickiness.class, pattern.type())
        || Vocabulary.isNamed(NodeCapacity.class, pattern.type());
  }

  /** Returns the source text of a conclusion's first argument, the resource to place. */
  private static String placed(Conclusion conclusion) {
    return sourceOf(conclusion.call().arguments().get(0));
  }

  private static boolean isAbout(Pattern running, String resource) {
    return running.constraints().stream().anyMatch(constraint -> names(constraint, resource));
  }

  private static boolean names(Constraint constraint, String resource) {
    if (resource.equals(constraint.binding())) {
      return sourceOf(constraint.bound()).equals("resource");
    }
    return constraint.test() instanceof Binary test
        && test.operator().equals("==")
        && sourceOf(test.left()).equals("resource")
        && sourceOf(test.right()).equals(resource);
  }
}
