package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.expr.Expression;
import io.rulemaker.rules.check.PolicySummary.ComparedValue;
import io.rulemaker.rules.check.PolicySummary.Conclusion;
import io.rulemaker.rules.check.PolicySummary.Reference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.PatternDescr;

/** Collects the checkers' findings about one rule, query or function. */
final class RuleAnalysis {
  /**
   * A pattern on facts in the session.
   *
   * @param tests the constraints that must all hold, without their bindings
   * @param bindings the source text of each bound expression, by variable name
   * @param required whether the rule can fire only if a fact matches this pattern
   * @param negated whether a new matching fact can make the conditions false
   */
  record Match(
      PatternDescr pattern,
      Type type,
      List<Expression> tests,
      Map<String, String> bindings,
      boolean required,
      boolean negated) {

    /** Compares by identity, because two patterns with the same text match different facts. */
    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      return pattern.getStartCharacter();
    }

    List<Comparison> comparisons() {
      return tests.stream().map(Comparison::of).filter(Objects::nonNull).toList();
    }
  }

  /**
   * An insertion of a fact.
   *
   * @param arguments the expressions by parameter name; empty unless the insertion itself creates
   *     the fact
   */
  record Insertion(Type type, Conclusion conclusion, Map<String, Expression> arguments) {}

  final Names names;
  final Scope scope = new Scope();
  final List<Match> matches = new ArrayList<>();
  final List<Insertion> insertions = new ArrayList<>();

  /** The types that the rule modifies or deletes. */
  final Set<String> changedTypes = new HashSet<>();

  final Set<Reference> references = new LinkedHashSet<>();
  final Set<Diagnostic> warnings = new LinkedHashSet<>();

  /**
   * The patterns of the queries that the rule calls. Their variables are not visible in the rule.
   */
  final List<Match> matchesOfQueries = new ArrayList<>();

  final Set<Diagnostic> errors = new LinkedHashSet<>();

  /** The variables of invalid parts, whose types are unknown. */
  final Set<String> unresolved = new HashSet<>();

  private static final Pattern VARIABLE = Pattern.compile("\\$\\w+|\\b\\w++(?=\\s*(:|=(?!=)))");

  private int failures;
  private final String subject;

  /** Starts an analysis. Each message is prefixed with the subject, such as {@code rule 'name'}. */
  RuleAnalysis(Names names, String subject) {
    this.names = names;
    this.subject = subject;
  }

  /** Returns the rule's own patterns and those of the queries that it calls. */
  List<Match> allMatches() {
    return Stream.concat(matches.stream(), matchesOfQueries.stream()).toList();
  }

  /** Returns whether the rule changes the session in a way that Drools does not undo. */
  boolean dependsOnFiringOrder() {
    return !changedTypes.isEmpty()
        || insertions.stream().anyMatch(each -> !each.conclusion().logical());
  }

  /** See {@link PolicySummary.Rule#selects}. */
  Map<String, Set<String>> selections() {
    Map<String, Set<String>> selections = new TreeMap<>();
    for (Match match : matches) {
      boolean alone =
          matches.stream()
                  .filter(each -> !each.negated() && each.type().equals(match.type()))
                  .count()
              == 1;
      for (Comparison test :
          match.required() && alone ? match.comparisons() : List.<Comparison>of()) {
        if (test.selects() && test.constants() != null) {
          selections.putIfAbsent(match.type().name() + "." + source(test.left()), test.constants());
        }
      }
    }
    return selections;
  }

  /** Returns the literal values of the patterns that select one attribute by name. */
  List<ComparedValue> comparedValues() {
    List<ComparedValue> values = new ArrayList<>();
    for (Match match : matches) {
      NameKind kind = NameKind.of(match.type().raw(), "name").orElse(null);
      List<Expression> selected = operands(match, "name", Comparison::selects);
      if (kind != null
          && selected.size() == 1
          && Expressions.literal(selected.get(0)) instanceof String name) {
        for (Expression value :
            operands(match, "value", test -> test.selects() || test.excludes())) {
          if (Expressions.literal(value) instanceof String text) {
            values.add(new ComparedValue(kind, name, text, ParsedPolicy.line(value)));
          }
        }
      }
    }
    return values;
  }

  private static List<Expression> operands(
      Match match, String field, Predicate<Comparison> filter) {
    return match.comparisons().stream()
        .filter(test -> source(test.left()).equals(field) && filter.test(test))
        .flatMap(test -> test.right().stream())
        .toList();
  }

  /** Adds a warning, prefixed with the subject. */
  void warn(int line, String format, Object... arguments) {
    warnings.add(mistake(line, format, arguments).diagnostic());
  }

  /** Returns an error, prefixed with the subject. */
  Mistake mistake(int line, String format, Object... arguments) {
    return new Mistake(line, subject.replace("%", "%%") + " " + format, arguments);
  }

  /**
   * Records a reference to a node or resource if {@code value} is a string literal. {@code meaning}
   * is "node", "resource", or null if the value names neither.
   */
  void refer(String meaning, Expression value) {
    if (meaning != null) {
      refer(NameKind.ofMeaning(meaning), value);
    }
  }

  void refer(NameKind kind, Expression value) {
    if (Expressions.literal(value) instanceof String name && !name.isEmpty()) {
      references.add(new Reference(kind, name, ParsedPolicy.line(value)));
    }
  }

  /**
   * Checks a part of the rule, and records its error so that the other parts are still checked.
   *
   * @param code the part's text. If it is invalid, its variables cause no further errors.
   * @return whether the part has no errors
   */
  boolean attempt(Supplier<String> code, Runnable check) {
    int before = failures;
    try {
      check.run();
    } catch (Mistake mistake) {
      failures++;
      errors.add(mistake.diagnostic());
      VARIABLE.matcher(code.get()).results().forEach(name -> unresolved.add(name.group()));
    }
    return failures == before;
  }
}
