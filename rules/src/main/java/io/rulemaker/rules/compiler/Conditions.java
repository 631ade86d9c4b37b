package io.rulemaker.rules.compiler;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.AndDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.CollectDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.ForallDescr;
import org.drools.drl.ast.descr.FromDescr;
import org.drools.drl.ast.descr.MVELExprDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.drl.ast.descr.WindowDeclarationDescr;

/** Traverses and edits the conditions in the syntax tree of a policy. */
final class Conditions {
  private Conditions() {}

  /** Returns the patterns, constraints or other elements in or below an element, in text order. */
  static <T extends BaseDescr> List<T> find(BaseDescr root, Class<T> type) {
    return descendants(root).filter(type::isInstance).map(type::cast).toList();
  }

  /** Returns the elements from {@code root} down to the parent of one of its descendants. */
  static List<BaseDescr> enclosing(BaseDescr root, BaseDescr element) {
    return descendants(root)
        .filter(each -> each != element && descendants(each).anyMatch(inner -> inner == element))
        .toList();
  }

  /**
   * Replaces a pattern or a group of a rule by the conjunction of other conditions.
   *
   * @throws Rejection if the pattern is the source of a {@code collect}, which takes only one
   */
  @SuppressWarnings("unchecked")
  static void replace(RuleDescr rule, BaseDescr pattern, List<BaseDescr> conditions)
      throws Rejection {
    List<BaseDescr> enclosing = enclosing(rule, pattern);
    BaseDescr parent = enclosing.get(enclosing.size() - 1);
    AndDescr all = allOf(conditions);
    if (parent instanceof CollectDescr) {
      throw new Rejection(
          pattern.getLine(),
          "Drools cannot compile this pattern in 'collect'; write accumulate( …; $list :"
              + " collectList( … ) ) instead");
    } else if (parent instanceof AccumulateDescr accumulate) {
      accumulate.setInput(all);
    } else {
      List<BaseDescr> siblings = (List<BaseDescr>) ((ConditionalElementDescr) parent).getDescrs();
      int index = siblings.indexOf(pattern);
      siblings.remove(index);
      boolean conjunction = parent instanceof AndDescr || parent instanceof ForallDescr;
      siblings.addAll(index, conjunction ? conditions : List.of(all));
    }
  }

  /** Returns the conjunction of conditions. */
  static AndDescr allOf(List<BaseDescr> conditions) {
    AndDescr all = new AndDescr();
    conditions.forEach(all::addDescr);
    return all;
  }

  /** Returns the pattern {@code Type() from expression}, at the position of another element. */
  static PatternDescr patternFrom(String type, String expression, BaseDescr location) {
    FromDescr from = new FromDescr();
    from.setDataSource(new MVELExprDescr(expression));
    PatternDescr pattern = new PatternDescr(type);
    pattern.setSource(from);
    pattern.copyLocation(location);
    return pattern;
  }

  private static Stream<BaseDescr> descendants(BaseDescr element) {
    return Stream.concat(
        Stream.of(element),
        children(element).filter(Objects::nonNull).flatMap(Conditions::descendants));
  }

  private static Stream<? extends BaseDescr> children(BaseDescr element) {
    if (element instanceof PackageDescr policy) {
      return Stream.concat(
          policy.getWindowDeclarations().stream().map(WindowDeclarationDescr::getPattern),
          policy.getRules().stream());
    } else if (element instanceof RuleDescr rule) {
      return Stream.of(rule.getLhs());
    } else if (element instanceof PatternDescr pattern) {
      return Stream.concat(pattern.getDescrs().stream(), Stream.of(pattern.getSource()));
    } else if (element instanceof AccumulateDescr accumulate) {
      return Stream.of(accumulate.getInput());
    } else if (element instanceof CollectDescr collect) {
      return Stream.of(collect.getInputPattern());
    } else if (element instanceof ConditionalElementDescr group && group.getDescrs() != null) {
      return group.getDescrs().stream();
    }
    return Stream.empty();
  }
}
