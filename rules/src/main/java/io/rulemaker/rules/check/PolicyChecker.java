package io.rulemaker.rules.check;

import io.rulemaker.rules.check.PolicySummary.ComparedValue;
import io.rulemaker.rules.check.PolicySummary.Reference;
import io.rulemaker.rules.check.PolicySummary.Rule;
import io.rulemaker.rules.check.RuleAnalysis.Insertion;
import io.rulemaker.rules.check.RuleAnalysis.Match;
import io.rulemaker.rules.check.RuleBlocks.Block;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.FunctionDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;

/** Finds the mistakes in one custom policy, without compiling or running it. */
public final class PolicyChecker {
  /** The package of a file that declares none. */
  private static final String DEFAULT_PACKAGE = "policies";

  /** Each syntax error makes the checker parse the file again. */
  private static final int MAX_SYNTAX_ERRORS = 100;

  /** Bounds the time that a large file with many syntax errors takes. */
  private static final int MAX_PARSED_CHARACTERS = 4_000_000;

  private final SourceText source;
  private final PackageDescr file;
  private final Set<Diagnostic> problems = new LinkedHashSet<>();
  private final Set<Diagnostic> warnings = new LinkedHashSet<>();
  private final Names names;

  /** The built-in rules of the file's package; null if the file itself is built in. */
  private final BuiltInPackage builtIn;

  /** The rules without errors, in file order. Disabled rules have an empty analysis. */
  private final Map<RuleDescr, RuleAnalysis> rules = new LinkedHashMap<>();

  /** The rules that have errors, as far as they could be analyzed. */
  private final Map<RuleDescr, RuleAnalysis> invalid = new LinkedHashMap<>();

  /** The rules that were removed because of their syntax errors. */
  private final List<Block> removed = new ArrayList<>();

  private final Set<ComparedValue> values = new LinkedHashSet<>();
  private final List<RuleAnalysis> analyses = new ArrayList<>();

  /** The names in all rules, including the invalid ones. */
  private final Set<Reference> references = new LinkedHashSet<>();

  private PolicyChecker(SourceText source, ParsedPolicy parsed, BuiltInPackage builtIn) {
    this.source = source;
    this.file = parsed.descriptor();
    this.names = new Names(parsed, problems);
    this.builtIn = builtIn;
  }

  /**
   * Checks one file. See {@link PolicySetChecker} for the mistakes that can span files.
   *
   * @param builtInTexts the texts of all built-in policies
   */
  public static CheckedPolicy check(String text, Collection<String> builtInTexts) {
    List<Diagnostic> errors = new ArrayList<>();
    List<Block> removed = new ArrayList<>();
    String rest = text;
    for (long parsed = 0; ; parsed += rest.length()) {
      Diagnostic fatal;
      try {
        SourceText source = new SourceText(BuiltInPackage.withCurrentFactNames(rest));
        ParsedPolicy policy = PolicyParser.parse(source);
        // The remaining rules may use a removed query, function or type.
        if (!removed.stream().allMatch(Block::isRule)) {
          break;
        }
        BuiltInPackage builtIn = new BuiltInPackage(policy.descriptor().getName(), builtInTexts);
        PolicyChecker checker = new PolicyChecker(source, policy, builtIn);
        checker.problems.addAll(errors);
        checker.removed.addAll(removed);
        PolicySummary summary = checker.check();
        return new CheckedPolicy(
            sorted(checker.problems),
            sorted(checker.warnings),
            errors.isEmpty() ? Optional.of(policy) : Optional.empty(),
            summary);
      } catch (Mistake mistake) {
        fatal = mistake.diagnostic();
      } catch (StackOverflowError e) {
        fatal = new Diagnostic(1, "an expression is too long or nested too deeply; simplify it");
      }
      if (errors.contains(fatal)) {
        break;
      }
      errors.add(fatal);
      Optional<Block> block =
          rest.length() > SourceText.MAX_LENGTH
              ? Optional.empty()
              : RuleBlocks.around(rest, fatal.line());
      if (block.isEmpty()) {
        break;
      }
      if (errors.size() >= MAX_SYNTAX_ERRORS || parsed > MAX_PARSED_CHARACTERS) {
        errors.add(
            new Diagnostic(
                fatal.line(), "too many syntax errors; correct them, and check the file again"));
        break;
      }
      removed.add(block.get());
      rest = block.get().rest();
    }
    PolicySummary empty =
        new PolicySummary(DEFAULT_PACKAGE, Set.of(), List.of(), List.of(), List.of());
    return new CheckedPolicy(sorted(errors), List.of(), Optional.empty(), empty);
  }

  /** Summarizes the rules of a built-in package. */
  static PolicySummary summarize(SourceText source, ParsedPolicy parsed) {
    PolicyChecker checker = new PolicyChecker(source, parsed, null);
    parsed.descriptor().getRules().forEach(checker::analyze);
    if (!checker.problems.isEmpty()) {
      throw new IllegalStateException("The built-in rules are invalid: " + checker.problems);
    }
    return checker.summary(checker.flow());
  }

  private static List<Diagnostic> sorted(Collection<Diagnostic> diagnostics) {
    return diagnostics.stream().sorted(Comparator.comparingInt(Diagnostic::line)).toList();
  }

  private PolicySummary check() {
    new Declarations(file, names, problems).check();
    file.getFunctions().forEach(this::analyze);
    file.getRules().forEach(this::analyze);
    FactFlow flow = flow();
    // Skip the data flow check after an error, because the invalid rule may insert a needed type.
    if (problems.isEmpty() && (!names.overridesBuiltIn() || !builtIn.isEmpty())) {
      analyses.forEach(rule -> attempt(() -> flow.check(rule, packageName(), builtIn)));
    }
    file.getRules().forEach(this::checkPackage);
    lint();
    analyses.forEach(analysis -> warnings.addAll(analysis.warnings));
    PolicySummary summary = summary(flow);
    if (problems.isEmpty() && names.overridesBuiltIn()) {
      checkChanges(summary, flow);
    }
    return summary;
  }

  /**
   * Reports a rule that has the name of a built-in rule of another package, and so does not
   * override it. A rule that is valid where it is gets only a warning.
   */
  private void checkPackage(RuleDescr rule) {
    String format =
        "rule '%s' does not override the built-in rule of that name, because the file's package is"
            + " '%s'; write 'package %s;', or rename the rule";
    boolean usable =
        problems.isEmpty() && Declarations.isEnabled(rule) && !names.overridesBuiltIn();
    builtIn
        .otherPackageOf(rule.getName())
        .map(other -> new Mistake(rule.getLine(), format, rule.getName(), packageName(), other))
        .ifPresent(mistake -> (usable ? warnings : problems).add(mistake.diagnostic()));
  }

  private void checkChanges(PolicySummary summary, FactFlow flow) {
    if (builtIn.isEmpty()) {
      String format = "package '%s' has no built-in rules; list them with 'rulemaker policy rules'";
      problems.add(new Mistake(1, format, packageName()).diagnostic());
    } else {
      summary.rules().forEach(rule -> attempt(() -> builtIn.checkChange(rule)));
      rules.forEach(
          (rule, analysis) ->
              attempt(() -> Questions.check(analysis, source.body(rule), flow, builtIn)));
    }
  }

  /** Runs a check and records its error, if any. Returns true if the check passed. */
  private boolean attempt(Runnable check) {
    try {
      check.run();
      return true;
    } catch (Mistake mistake) {
      problems.add(mistake.diagnostic());
      return false;
    }
  }

  private void analyze(FunctionDescr function) {
    RuleAnalysis analysis = new RuleAnalysis(names, "function '" + function.getName() + "'");
    attempt(() -> ConsequenceChecker.checkFunction(analysis, function));
    problems.addAll(analysis.errors);
    references.addAll(analysis.references);
    analyses.add(analysis);
  }

  /** Returns whether a rule inherits its conditions from one that has a syntax error. */
  private boolean extendsRemovedRule(RuleDescr rule) {
    RuleDescr oldest = rule;
    Set<String> seen = new HashSet<>();
    while (names.rules().containsKey(oldest.getParentName()) && seen.add(oldest.getName())) {
      oldest = names.rules().get(oldest.getParentName());
    }
    if (!oldest.hasParent()) {
      return false;
    }
    Pattern header =
        Pattern.compile("\\s*rule\\s+[\"']?" + Pattern.quote(oldest.getParentName()) + "[\"'\\s]");
    return removed.stream().anyMatch(block -> header.matcher(block.text()).lookingAt());
  }

  private void analyze(RuleDescr rule) {
    if (!removed.isEmpty() && extendsRemovedRule(rule)) {
      return;
    }
    RuleAnalysis analysis =
        new RuleAnalysis(names, (rule.isQuery() ? "query '" : "rule '") + rule.getName() + "'");
    Runnable check =
        () -> {
          ConditionChecker.check(analysis, rule);
          ConsequenceChecker.checkRule(analysis, rule);
        };
    boolean valid = !Declarations.isEnabled(rule) || (attempt(check) && analysis.errors.isEmpty());
    problems.addAll(analysis.errors);
    references.addAll(analysis.references);
    values.addAll(analysis.comparedValues());
    if (valid) {
      analyses.add(analysis);
    } else {
      warnings.addAll(analysis.warnings);
      if (!rule.isQuery()) {
        invalid.put(rule, analysis);
      }
    }
    if (valid && !rule.isQuery()) {
      rules.put(rule, analysis);
    }
  }

  private FactFlow flow() {
    return new FactFlow(names, rules.values());
  }

  private String packageName() {
    return file.getName().isEmpty() ? DEFAULT_PACKAGE : file.getName();
  }

  /** Returns whether a rule is a copy of a built-in rule, and so overrides nothing. */
  private boolean isUnmodified(RuleDescr rule) {
    return builtIn != null
        && rule.getAttributes().keySet().stream().allMatch("enabled"::equals)
        && Declarations.isEnabled(rule)
        && builtIn.has(rule.getName(), source.body(rule));
  }

  private void lint() {
    Map<List<String>, RuleDescr> byBody = new HashMap<>();
    boolean orderMatters = rules.values().stream().anyMatch(RuleAnalysis::dependsOnFiringOrder);
    for (RuleDescr rule : rules.keySet()) {
      if (!Declarations.isEnabled(rule) || isUnmodified(rule)) {
        continue;
      }
      RuleAnalysis analysis = rules.get(rule);
      if (names.overridesBuiltIn()) {
        builtIn.warnIfMisspelled(analysis, rule.getName(), rule.getLine());
      } else {
        attempt(() -> new RuleLint(rule, analysis, source.body(rule)).check(orderMatters));
      }
      RuleDescr earlier = byBody.putIfAbsent(source.body(rule), rule);
      if (earlier != null) {
        analysis.warn(
            rule.getLine(), "duplicates rule '%s'; remove one of them", earlier.getName());
      }
    }
    if (problems.isEmpty()
        && !rules.isEmpty()
        && rules.keySet().stream().allMatch(this::isUnmodified)) {
      RuleDescr first = rules.keySet().iterator().next();
      String format =
          "is identical to the built-in rule, and the file overrides nothing; edit a rule or"
              + " remove the file";
      rules.get(first).warn(first.getLine(), format);
    }
  }

  private PolicySummary summary(FactFlow flow) {
    List<Rule> summaries = new ArrayList<>();
    rules.forEach(
        (rule, analysis) -> {
          if (!isUnmodified(rule)) {
            summaries.add(summary(rule, analysis, flow));
          }
        });
    invalid.forEach((rule, analysis) -> summaries.add(summary(rule, analysis, flow)));
    List<Reference> byLine =
        references.stream().sorted(Comparator.comparingInt(Reference::line)).toList();
    return new PolicySummary(
        packageName(),
        new TreeSet<>(names.declared().keySet()),
        List.copyOf(summaries),
        names.overridesBuiltIn() ? List.of() : byLine,
        names.overridesBuiltIn() ? List.of() : List.copyOf(values));
  }

  private Rule summary(RuleDescr rule, RuleAnalysis analysis, FactFlow flow) {
    List<Match> matches = analysis.allMatches();
    return new Rule(
        rule.getName(),
        rule.getLine(),
        Declarations.isEnabled(rule),
        builtIn != null && builtIn.has(rule.getName()),
        new TreeSet<>(rule.getAnnotationNames()),
        flow.types(matches),
        flow.types(matches.stream().filter(Match::negated).toList()),
        flow.dependencies(matches),
        analysis.selections(),
        analysis.insertions.stream().map(Insertion::conclusion).toList(),
        !names.overridesBuiltIn() && flow.isPlacementDependent(analysis),
        !names.overridesBuiltIn() && FactFlow.isInstanceDependent(analysis));
  }
}
