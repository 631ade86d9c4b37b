package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.check.Diagnostic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.AndDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.OrDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;

/** Rejects conditions that the engine would expand without limit, outside the evaluation budget. */
final class ExpansionGuard {
  /** The maximum number of rules into which the engine expands one rule with {@code or}. */
  private static final int MAX_BRANCHES = 64;

  private final PackageDescr file;
  private final Map<String, RuleDescr> rules = new HashMap<>();

  ExpansionGuard(PackageDescr file) {
    this.file = file;
    file.getRules().forEach(rule -> rules.put(rule.getName(), rule));
  }

  List<Diagnostic> check() {
    List<Diagnostic> problems = new ArrayList<>();
    for (RuleDescr rule : file.getRules()) {
      if (branchesWithAncestors(rule) > MAX_BRANCHES) {
        problems.add(
            new Diagnostic(
                rule.getLine(),
                "'or' expands to more than " + MAX_BRANCHES + " branches; split the rule"));
      }
      Set<String> called = new HashSet<>();
      if (rule.isQuery()) {
        joinsFirst(rule.getLhs(), called);
      }
      if (called.contains(rule.getName())) {
        problems.add(
            new Diagnostic(
                rule.getLine(),
                "the query '%s' calls itself before it matches a fact; put a pattern before the call"
                    .formatted(rule.getName())));
      }
    }
    return problems;
  }

  private double branchesWithAncestors(RuleDescr rule) {
    double branches = 1;
    Set<String> visited = new HashSet<>();
    RuleDescr each = rule;
    while (each != null && visited.add(each.getName())) {
      branches *= branches(each.getLhs());
      each = rules.get(each.getParentName());
    }
    return branches;
  }

  private static double branches(BaseDescr condition) {
    if (condition instanceof OrDescr or) {
      return or.getDescrs().stream().mapToDouble(ExpansionGuard::branches).sum();
    } else if (condition instanceof PatternDescr pattern) {
      return branches(pattern.getSource());
    } else if (condition instanceof AccumulateDescr accumulate) {
      return branches(accumulate.getInput());
    } else if (condition instanceof ConditionalElementDescr group) {
      return group.getDescrs().stream()
          .mapToDouble(ExpansionGuard::branches)
          .reduce(1, (a, b) -> a * b);
    }
    return 1;
  }

  /**
   * Adds to {@code called} the queries that a condition can call before it has matched a fact.
   *
   * @return whether the condition itself always matches a fact
   */
  private boolean joinsFirst(BaseDescr condition, Set<String> called) {
    if (condition instanceof PatternDescr pattern) {
      RuleDescr query = rules.get(pattern.getObjectType());
      if (query != null && query.isQuery()) {
        if (called.add(query.getName())) {
          joinsFirst(query.getLhs(), called);
        }
        return false;
      } else if (pattern.getSource() instanceof AccumulateDescr accumulate) {
        joinsFirst(accumulate.getInput(), called);
        return false;
      }
      return true;
    } else if (condition instanceof OrDescr or) {
      return or.getDescrs().stream().filter(each -> !joinsFirst(each, called)).toList().isEmpty();
    } else if (condition instanceof ConditionalElementDescr group) {
      boolean joins = group.getDescrs().stream().anyMatch(each -> joinsFirst(each, called));
      return joins && group instanceof AndDescr;
    }
    return false;
  }
}
