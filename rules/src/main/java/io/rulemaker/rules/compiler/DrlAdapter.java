package io.rulemaker.rules.compiler;

import static org.drools.mvel.parser.printer.PrintUtil.printNode;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.stmt.BlockStmt;
import io.rulemaker.rules.check.Expressions;
import io.rulemaker.rules.check.ImpliedFacts;
import io.rulemaker.rules.check.ParsedPolicy;
import io.rulemaker.rules.check.ParsedPolicy.Code;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.runtime.Comparisons;
import io.rulemaker.rules.runtime.Numbers;
import io.rulemaker.rules.runtime.Versions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ConditionalBranchDescr;
import org.drools.drl.ast.descr.EvalDescr;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.ForallDescr;
import org.drools.drl.ast.descr.FromDescr;
import org.drools.drl.ast.descr.FunctionImportDescr;
import org.drools.drl.ast.descr.GroupByDescr;
import org.drools.drl.ast.descr.ImportDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.QueryDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.drl.ast.descr.WindowDeclarationDescr;
import org.drools.mvel.parser.ast.expr.DrlNameExpr;
import org.drools.mvel.parser.ast.expr.DrlxExpression;

/**
 * Edits the syntax tree of a policy before Drools compiles it. It adds the implicit imports, makes
 * comparisons of numeric strings numeric, and hides {@linkplain ImpliedFacts implied facts} from
 * patterns that do not select a resource by name.
 */
final class DrlAdapter {
  private static final List<String> IMPLICIT_FUNCTIONS =
      List.of(
          Numbers.class.getName() + ".number",
          Versions.class.getName() + ".compareVersions",
          Comparisons.class.getName() + ".compareNumerically",
          Comparisons.class.getName() + ".isMissingNumber",
          Comparisons.class.getName() + ".matchesPattern",
          Comparisons.class.getName() + ".differsFromPattern",
          Comparisons.class.getName() + ".partsAsList");

  private static final Pattern TYPE_NAME = Pattern.compile("\\b[A-Z][A-Za-z]++\\b");

  private static final Pattern UNIFICATION =
      Pattern.compile("\\s*([\\w$]+)\\s*:=\\s*([\\w$.]+(?:\\(\\))?)\\s*");

  private final PackageDescr policy;
  private final Set<String> parsedVariables = new HashSet<>();
  private int unnamedResults;

  private DrlAdapter(PackageDescr policy) {
    this.policy = policy;
  }

  /** Edits the descriptor of a policy in place, and moves it to the given Java package. */
  static void adapt(ParsedPolicy parsed, String packageName) throws Rejection {
    DrlAdapter adapter = new DrlAdapter(parsed.descriptor());
    adapter.checkWindows();
    adapter.relocate(packageName);
    adapter.addImports(parsed.text());
    adapter.hideImpliedFacts();
    for (Code code : parsed.code()) {
      adapter.rewriteComparisons(code);
      addSemicolons(code);
    }
    parsed.descriptor().getRules().forEach(adapter::replaceUnifications);
    Conditions.find(parsed.descriptor(), PatternDescr.class).forEach(DrlAdapter::requireResults);
    Conditions.find(parsed.descriptor(), ForallDescr.class).forEach(DrlAdapter::holdIfEmpty);
    for (RuleDescr rule : parsed.descriptor().getRules()) {
      AccumulateGroups.adapt(rule);
      adapter.separateResultConstraints(rule);
    }
    QueryAdapter.adapt(parsed);
  }

  /** Escapes a rule name, which Drools copies into a Java string literal and a comment as it is. */
  static String escape(String name) {
    return name.replace("\\", "\\\\").replace("\"", "\\\"").replace("*/", "*\\057");
  }

  private void relocate(String packageName) {
    policy.setName(packageName);
    Stream.of(policy.getRules(), policy.getFunctions())
        .flatMap(List::stream)
        .forEach(element -> element.setNamespace(packageName));
    for (RuleDescr rule : policy.getRules()) {
      rule.setName(escape(rule.getName()));
      rule.setParentName(rule.hasParent() ? escape(rule.getParentName()) : null);
    }
    // Qualify the groups, so that a rule cannot cancel or fire the matches of another file.
    policy.getRules().stream()
        .flatMap(
            rule -> Stream.of("activation-group", "agenda-group").map(rule.getAttributes()::get))
        .filter(group -> group != null && !"MAIN".equals(group.getValue()))
        .forEach(group -> group.setValue(packageName + "." + group.getValue()));
  }

  private void checkWindows() throws Rejection {
    for (WindowDeclarationDescr window : policy.getWindowDeclarations()) {
      if (!policy.getTypeDeclarations().isEmpty() && !isDeclared(window.getPattern())) {
        throw new Rejection(
            window.getLine(),
            "Drools cannot compile 'declare window' in a file that declares types; write 'over"
                + " window:time( … )' after the pattern instead");
      }
    }
  }

  private void addImports(String text) {
    TYPE_NAME
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .distinct()
        .<Class<?>>map(Vocabulary::find)
        .filter(Objects::nonNull)
        .forEach(type -> policy.addImport(new ImportDescr(type.getName())));
    for (Class<?> type : Vocabulary.IMPLICIT_TYPES) {
      if (policy.getClassAndEnumDeclarationDescrs().stream()
          .noneMatch(declared -> declared.getTypeName().equals(type.getSimpleName()))) {
        policy.addImport(new ImportDescr(type.getName()));
      }
    }
    for (String function : IMPLICIT_FUNCTIONS) {
      if (policy.getFunctions().stream().noneMatch(own -> function.endsWith("." + own.getName()))) {
        FunctionImportDescr implicit = new FunctionImportDescr();
        implicit.setTarget(function);
        policy.addFunctionImport(implicit);
      }
    }
  }

  private void hideImpliedFacts() {
    List<PatternDescr> patterns = new ArrayList<>(Conditions.find(policy, PatternDescr.class));
    // Skip a forall with one pattern: an added constraint would have to hold for every fact.
    Conditions.find(policy, ForallDescr.class).stream()
        .filter(ForallDescr::isSinglePattern)
        .forEach(forall -> patterns.removeIf(pattern -> pattern == forall.getDescrs().get(0)));
    patterns.removeIf(pattern -> pattern.getSource() instanceof FromDescr || isDeclared(pattern));
    for (PatternDescr pattern : patterns) {
      List<String> constraints = pattern.getDescrs().stream().map(BaseDescr::getText).toList();
      ImpliedFacts.restrictions(Vocabulary.simpleName(pattern.getObjectType()), constraints)
          .forEach(text -> pattern.addConstraint(constraint(text, pattern)));
    }
  }

  /**
   * Makes a {@code forall} true if no fact matches its first pattern. Drools optimizes {@code this
   * == $first} into a form that is false in that case, so this method swaps the operands.
   */
  private static void holdIfEmpty(ForallDescr forall) {
    if (!forall.isSinglePattern()
        && forall.getSelfJoinConstraint() instanceof ExprConstraintDescr join) {
      join.setExpression(forall.getBasePattern().getIdentifier() + " == this");
    }
  }

  /**
   * Makes an {@code accumulate} fail if a function has no result, such as the maximum of nothing.
   * Drools does so only if there is a single function.
   */
  @SuppressWarnings("unchecked")
  private static void requireResults(PatternDescr result) {
    if (result.getSource() instanceof AccumulateDescr accumulate
        && (accumulate.isMultiFunction() || accumulate instanceof GroupByDescr)) {
      for (var call : accumulate.getFunctions()) {
        if (call.getBind() != null && call.getFunction().matches("min|max|average")) {
          ((List<BaseDescr>) result.getDescrs())
              .add(0, constraint(call.getBind() + " != null", result));
        }
      }
    }
  }

  /**
   * Moves the constraints on the result of an {@code accumulate} to a pattern of their own. Drools
   * generates code with wrong types for some of them, and omits those that use no result.
   */
  private void separateResultConstraints(RuleDescr rule) throws Rejection {
    for (PatternDescr result : Conditions.find(rule, PatternDescr.class)) {
      if (!(result.getSource() instanceof AccumulateDescr accumulate)
          || result.getDescrs().isEmpty()) {
        continue;
      }
      if (precedesBranch(rule, result)) {
        requireUseOfResults(accumulate, result);
        continue;
      }
      String source = "true";
      if (accumulate.getFunctions().stream().anyMatch(function -> function.getBind() == null)) {
        // The constraints of 'Number( … ) from accumulate' apply to the fields of the result.
        if (result.getIdentifier() == null) {
          result.setIdentifier("$$result" + unnamedResults++);
        }
        source = "[" + result.getIdentifier() + "]";
      }
      PatternDescr test = Conditions.patternFrom(result.getObjectType(), source, result);
      result.getDescrs().forEach(test::addConstraint);
      result.removeAllConstraint();
      Conditions.replace(rule, result, List.of(result, test));
    }
  }

  private static void requireUseOfResults(AccumulateDescr accumulate, PatternDescr result)
      throws Rejection {
    List<String> results =
        accumulate.getFunctions().stream().map(function -> function.getBind()).toList();
    for (BaseDescr constraint : result.getDescrs()) {
      List<String> words = List.of(constraint.getText().split("[^\\w$]+", -1));
      if (results.stream().noneMatch(name -> name == null || words.contains(name))) {
        throw new Rejection(
            result.getLine(),
            "Drools ignores '%1$s' before an 'if', because it uses no result of the accumulate;"
                    .formatted(constraint.getText())
                + " move it to an eval( … ) before the accumulate");
      }
    }
  }

  /** Returns whether an {@code if} follows a pattern. Its condition can use only that pattern. */
  private static boolean precedesBranch(RuleDescr rule, PatternDescr pattern) {
    List<BaseDescr> conditions = rule.getLhs().getDescrs();
    int next = conditions.indexOf(pattern) + 1;
    return next > 0
        && next < conditions.size()
        && conditions.get(next) instanceof ConditionalBranchDescr;
  }

  /**
   * Replaces {@code $x := field} by a comparison. Drools can evaluate it only if the variable is a
   * parameter of a query, and otherwise fails when the first fact is matched.
   */
  private void replaceUnifications(RuleDescr rule) {
    List<String> parameters =
        rule instanceof QueryDescr query ? List.of(query.getParameters()) : List.of();
    for (PatternDescr pattern : Conditions.find(rule, PatternDescr.class)) {
      for (BaseDescr each : isQueryCall(pattern) ? List.<BaseDescr>of() : pattern.getDescrs()) {
        Matcher parts = UNIFICATION.matcher(each.getText());
        if (parts.matches() && !parameters.contains(parts.group(1))) {
          ((ExprConstraintDescr) each).setExpression(parts.group(2) + " == " + parts.group(1));
        }
      }
    }
  }

  private boolean isQueryCall(PatternDescr pattern) {
    return policy.getRules().stream()
        .anyMatch(rule -> rule.isQuery() && rule.getName().equals(pattern.getObjectType()));
  }

  private boolean isDeclared(PatternDescr pattern) {
    return policy.getTypeDeclarations().stream()
        .anyMatch(type -> type.getTypeName().equals(pattern.getObjectType()));
  }

  private void rewriteComparisons(Code code) throws Rejection {
    if (!(code.tree() instanceof DrlxExpression tree)) {
      return;
    }
    if (tree.getBind() != null
        && ComparisonRewriter.parsesNumber(Expressions.boundPart(tree.getExpr()))) {
      parsedVariables.add(tree.getBind().asString());
    }
    Optional<String> rewritten = ComparisonRewriter.rewrite(tree.getExpr(), parsedVariables);
    if (code.owner() instanceof ExprConstraintDescr constraint) {
      if (rewritten.isPresent() || isArithmetic(tree.getExpr()) || bindsComputation(tree)) {
        replace(constraint, tree, rewritten.orElseGet(() -> printNode(tree.getExpr())));
      }
    } else if (code.owner() instanceof EvalDescr eval) {
      rewritten.ifPresent(eval::setContent);
    } else if (code.owner() instanceof AccumulateDescr accumulate) {
      AccumulateArguments.adapt(accumulate, code, rewritten.orElse(code.text()));
    }
  }

  private static boolean isArithmetic(Expression expression) {
    return expression.isBinaryExpr() && Expressions.boundPart(expression) == expression;
  }

  /** Returns whether a binding computes its value from variables, as in {@code $x : ( a * $b )}. */
  private static boolean bindsComputation(DrlxExpression tree) {
    Expression bound = Expressions.boundPart(tree.getExpr());
    return tree.getBind() != null
        && (isArithmetic(bound) || bound.isEnclosedExpr())
        && bound.findAll(DrlNameExpr.class).stream()
            .anyMatch(name -> name.getNameAsString().startsWith("$"));
  }

  @SuppressWarnings("unchecked")
  private void replace(ExprConstraintDescr constraint, DrlxExpression tree, String text)
      throws Rejection {
    if (tree.getBind() == null) {
      constraint.setExpression(text);
      return;
    }
    Expression bound = Expressions.boundPart(tree.getExpr());
    String value =
        ComparisonRewriter.rewrite(bound, parsedVariables).orElseGet(() -> printNode(bound));
    if (bindsComputation(tree)) {
      if (!AccumulateArguments.isArgument(policy, constraint, tree.getBind().asString())) {
        throw new Rejection(
            constraint.getLine(),
            "Drools cannot compute a binding from other variables; bind the field, and compute"
                + " the value where you use it");
      }
      value = AccumulateArguments.withVariables(value, bound);
    } else if (isArithmetic(bound)) {
      // Without parentheses, Drools binds only the first operand of an arithmetic expression.
      value = "(" + value + ")";
    }
    constraint.setExpression(tree.getBind() + " : " + value);
    if (bound != tree.getExpr()) {
      for (PatternDescr pattern : Conditions.find(policy, PatternDescr.class)) {
        List<BaseDescr> siblings = (List<BaseDescr>) pattern.getDescrs();
        if (siblings.contains(constraint)) {
          siblings.add(siblings.indexOf(constraint) + 1, constraint(text, constraint));
        }
      }
    }
  }

  /** Lets the statements of a consequence end without a semicolon. */
  private static void addSemicolons(Code code) {
    if (code.owner() instanceof RuleDescr rule
        && code.text().equals(rule.getConsequence())
        && code.tree() instanceof BlockStmt block) {
      StringBuilder text = new StringBuilder(code.text());
      for (int i = block.getStatements().size() - 1; i >= 0; i--) {
        int end = ParsedPolicy.span(block.getStatement(i)).end();
        if (block.getStatement(i).isExpressionStmt()
            && !text.substring(0, end).stripTrailing().endsWith(";")
            && !text.substring(end).stripLeading().startsWith(";")) {
          text.insert(end, ';');
        }
      }
      rule.setConsequence(text.toString());
    }
  }

  static ExprConstraintDescr constraint(String text, BaseDescr location) {
    ExprConstraintDescr constraint = new ExprConstraintDescr(text);
    constraint.copyLocation(location);
    return constraint;
  }
}
