package io.rulemaker.rules.compiler;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.CollectDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.drl.ast.descr.WindowDeclarationDescr;

/** Traverses the conditions in the syntax tree of a policy. */
final class Conditions {
  private Conditions() {}

  /** Returns the patterns, constraints or other elements in or below an element, in text order. */
  static <T extends BaseDescr> List<T> find(BaseDescr root, Class<T> type) {
    return descendants(root).filter(type::isInstance).map(type::cast).toList();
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
