package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.expr.Expression;
import io.rulemaker.rules.check.RuleAnalysis.Insertion;
import io.rulemaker.rules.check.RuleAnalysis.Match;
import io.rulemaker.rules.demand.MoveLimit;
import io.rulemaker.rules.event.ResourceMoved;
import io.rulemaker.rules.fact.AttributeAge;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.place.LeaveAlone;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.Stickiness;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Warns about rules that look like a duration, a move limit or a soft preference, and are not. */
@NullMarked
record LookalikeLint(RuleAnalysis rule, ToLongFunction<String> usesInConditions) {
  private static final Pattern RANGE_OF_VALUES =
      Pattern.compile(
          "(?<![\\w$])value\\b\\W*(<|>|!=|(not\\s+)?(in|matches)\\b)|[<>]=?\\s*value\\b");

  void check() {
    rule.matches.forEach(this::checkAge);
    for (Insertion insertion : rule.insertions) {
      checkPromotionPenalty(insertion);
      checkCountOfMoves(insertion);
      checkChangingSet(insertion);
    }
  }

  private void checkAge(Match match) {
    boolean range =
        match.tests().stream().anyMatch(test -> RANGE_OF_VALUES.matcher(source(test)).find())
            || match.bindings().entrySet().stream()
                .anyMatch(
                    bound ->
                        bound.getValue().contains("value")
                            && usesInConditions.applyAsLong(bound.getKey()) > 1);
    if (match.type().raw() == AttributeAge.class && range) {
      rule.warn(
          match.pattern().getLine(),
          "tests a range of values, but each new value restarts an AttributeAge; conclude a"
              + " TimedCondition from NodeAttribute, and match its ConditionAge");
    }
  }

  private void checkPromotionPenalty(Insertion insertion) {
    Expression score = insertion.arguments().get("score");
    if (insertion.type().raw() == LocationScore.class
        && "PROMOTED".equals(insertion.conclusion().constants().get("role"))
        && score != null
        && source(score).matches("(?s)\\(*-(?!\\s*[1-9][0-9_]{6,}$).*")) {
      rule.warn(
          insertion.conclusion().line(),
          "can leave a service without a primary, because a negative promotion score is a ban; use"
              + " PromotionPreference for a last resort, or -1000000 for a ban");
    }
  }

  private void checkCountOfMoves(Insertion insertion) {
    Class<?> type = insertion.type().raw();
    for (Match match : rule.matches) {
      if ((type == Stickiness.class || type == LeaveAlone.class)
          && match.type().raw() == ResourceMoved.class
          && match.tests().stream()
              .noneMatch(test -> source(test).matches("(?s)(resource|failover|cause)\\b.*"))) {
        rule.warn(
            match.pattern().getLine(),
            "sees only completed moves, so any number of resources can move in one decision;"
                + " conclude a MoveLimit");
      }
    }
  }

  private void checkChangingSet(Insertion insertion) {
    if (insertion.type().raw() == MoveLimit.class
        && insertion.arguments().containsKey("periodSeconds")
        && rule.matches.stream()
            .anyMatch(match -> match.required() && match.type().raw() == Running.class)) {
      rule.warn(
          insertion.conclusion().line(),
          "removes a resource from the MoveLimit when it moves, so its move does not count for the period; select"
              + " the resources by their configuration, not by Running");
    }
  }
}
