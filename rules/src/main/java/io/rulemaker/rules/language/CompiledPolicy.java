package io.rulemaker.rules.language;

import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.check.WordSuggester;
import io.rulemaker.rules.language.Syntax.Condition;
import io.rulemaker.rules.language.Syntax.PolicyFile;
import io.rulemaker.rules.language.Syntax.RuleText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.model.Rule;

/** A user policy file that has been validated and compiled for the rule engine, but not run. */
public final class CompiledPolicy {
  private static final String BUILT_IN = "io.rulemaker.policies.";

  /**
   * A rule name within this edit distance of a built-in rule's name is reported as a likely
   * misspelling.
   */
  private static final int MAX_TYPO_DISTANCE = 3;

  private final String file;
  private final PolicyFile policy;
  private final List<Diagnostic> problems = new ArrayList<>();
  private final List<Diagnostic> warnings = new ArrayList<>();
  private final Map<Rule, RuleText> rules = new LinkedHashMap<>();

  /** The bodies of the built-in rules in the same package, keyed by rule name. */
  private final Map<String, String> builtIn = new HashMap<>();

  private CompiledPolicy(String file, String text, UnaryOperator<String> builtInTexts) {
    this.file = file;
    PolicyFile read = Parser.parse(text, problems);
    if (overridesBuiltIn(read.packageName())) {
      Parser.parse(builtInTexts.apply(read.packageName()), new ArrayList<>())
          .rules()
          .forEach(rule -> builtIn.put(rule.name(), rule.body()));
      List<RuleText> written = read.rules().stream().map(RenamedRules::withCurrentName).toList();
      read = new PolicyFile(read.packageName(), read.imports(), changed(written));
    }
    this.policy = read;
  }

  /** Returns the rules that differ from the built-in rules; an unmodified copy is no override. */
  private List<RuleText> changed(List<RuleText> written) {
    List<RuleText> changed =
        written.stream()
            .filter(rule -> !rule.on() || !rule.body().equals(builtIn.get(rule.name())))
            .toList();
    if (changed.isEmpty() && !written.isEmpty()) {
      String what =
          "is identical to the built-in rule, and the file overrides nothing; edit a"
              + " rule or remove the file";
      warnings.add(warning(written.get(0).line(), written.get(0), what));
    }
    for (RuleText rule : changed) {
      if (rule.on() && !builtIn.containsKey(rule.name())) {
        warnIfMisspelled(rule);
      }
    }
    return changed;
  }

  private void warnIfMisspelled(RuleText rule) {
    String what = "is added as a new rule because no built-in rule has that name; did you mean '";
    builtIn.keySet().stream()
        .filter(name -> WordSuggester.distance(name, rule.name()) <= MAX_TYPO_DISTANCE)
        .sorted()
        .findFirst()
        .ifPresent(name -> warnings.add(warning(rule.line(), rule, what + name + "'")));
  }

  /**
   * Validates and compiles a file. The result is usable only if {@link #problems} is empty.
   *
   * @param builtIn returns the source text of the built-in rules of a package
   */
  public static CompiledPolicy of(String file, String text, UnaryOperator<String> builtIn) {
    CompiledPolicy compiled = new CompiledPolicy(file, text, builtIn);
    compiled.compile();
    return compiled;
  }

  /** Returns whether rules in the given package override built-in ones. */
  static boolean overridesBuiltIn(String packageName) {
    return (packageName + ".").startsWith(BUILT_IN);
  }

  private void compile() {
    TypeResolver vocabulary = new TypeResolver(policy.imports(), overridesBuiltIn(), problems);
    Map<String, RuleText> byBody = new HashMap<>();
    for (RuleText rule : enabledRules()) {
      List<Diagnostic> ruleWarnings = new ArrayList<>();
      BiConsumer<Integer, String> warn =
          (line, what) -> ruleWarnings.add(warning(line, rule, what));
      ExpressionCompiler expressions =
          new ExpressionCompiler(vocabulary, rule.body().contains(" matches "), warn);
      ConclusionCompiler conclusions = new ConclusionCompiler(vocabulary, expressions, warn);
      try {
        int number = 0;
        for (List<Condition> branch : BranchExpander.of(rule.conditions())) {
          // Each branch of an "or" becomes a separate engine rule, which needs a unique name.
          String id = rule.name() + "\n".repeat(number++);
          RuleCompiler compiler = new RuleCompiler(file, rule, id, expressions, conclusions);
          rules.put(compiler.compile(policy.packageName(), branch), rule);
        }
        if (!overridesBuiltIn()) {
          ruleWarnings.addAll(RuleLint.warnings(rule, vocabulary));
        }
        RuleText earlier = byBody.putIfAbsent(rule.body(), rule);
        if (earlier != null) {
          warn.accept(rule.line(), "duplicates rule '" + earlier.name() + "'; remove one of them");
        }
      } catch (Diagnostic diagnostic) {
        problems.add(diagnostic);
      }
      ruleWarnings.stream()
          .filter(each -> warnings.stream().noneMatch(other -> same(each, other)))
          .forEach(warnings::add);
    }
  }

  private static boolean same(Diagnostic a, Diagnostic b) {
    return a.line() == b.line() && a.getMessage().equals(b.getMessage());
  }

  static Diagnostic warning(int line, RuleText rule, String what) {
    return new Diagnostic(line, "rule '" + rule.name() + "' " + what);
  }

  /** Returns the errors that make the file unusable, as {@code file:line: problem; remedy}. */
  public List<String> problems() {
    return lines(problems);
  }

  /** Returns warnings about valid but suspicious rules, as {@code file:line: problem; remedy}. */
  public List<String> warnings() {
    return lines(warnings);
  }

  /**
   * Reports the nodes and resources that the rules reference but the cluster does not have, as
   * {@code file:line: problem; remedy}.
   *
   * @param known the names that exist in the cluster, under the keys {@code node} and {@code
   *     resource}
   */
  public List<String> unknownNames(Map<String, Collection<String>> known) {
    return lines(
        supplementaryRules().stream()
            .flatMap(rule -> NameReferenceCheck.unknownNames(rule, known).stream())
            .toList());
  }

  private List<String> lines(List<Diagnostic> diagnostics) {
    return diagnostics.stream()
        .sorted(Comparator.comparingInt(Diagnostic::line))
        .map(diagnostic -> file + ":" + diagnostic.line() + ": " + diagnostic.getMessage())
        .toList();
  }

  /** Returns the engine rules, each mapped to the name of the user rule it was compiled from. */
  public Map<Rule, String> rules() {
    Map<Rule, String> named = new LinkedHashMap<>();
    rules.forEach((engineRule, rule) -> named.put(engineRule, rule.name()));
    return named;
  }

  /** Returns the names of the rules that are annotated with {@code EndangersData}. */
  public List<String> endangeringRules() {
    return policy.rules().stream().filter(RuleText::endangers).map(RuleText::name).toList();
  }

  /** Returns the first line of each rule, keyed by rule name. */
  public Map<String, Integer> lines() {
    Map<String, Integer> lines = new HashMap<>();
    policy.rules().forEach(rule -> lines.put(rule.name(), rule.line()));
    return lines;
  }

  public String file() {
    return file;
  }

  /** Returns the package that the file declares. */
  public String packageName() {
    return policy.packageName();
  }

  /** Returns whether the file overrides built-in rules rather than supplementing them. */
  public boolean overridesBuiltIn() {
    return overridesBuiltIn(policy.packageName());
  }

  /**
   * A change that this file makes to the built-in rules.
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

  /** Returns the built-in rules that the file replaces, disables or adds. */
  public List<Change> changes() {
    return !overridesBuiltIn() ? List.of() : policy.rules().stream().map(this::change).toList();
  }

  private Change change(RuleText rule) {
    return new Change(
        rule.name(),
        rule.line(),
        rule.on(),
        builtIn.containsKey(rule.name()),
        rule.endangers(),
        concluded(Stream.of(rule)));
  }

  /**
   * Returns the simple names of the conclusion types inserted by the rules whose names match the
   * predicate.
   */
  public static Set<String> concluded(String text, Predicate<String> rules) {
    return concluded(
        Parser.parse(text, new ArrayList<>()).rules().stream()
            .filter(rule -> rules.test(rule.name())));
  }

  private static Set<String> concluded(Stream<RuleText> rules) {
    // Strip the package, and any enum constant or factory method that follows the type name.
    return rules
        .flatMap(rule -> rule.conclusions().stream())
        .map(each -> each.call().type().replaceFirst("^([a-z]\\w*\\.)*(\\w+).*", "$2"))
        .collect(Collectors.toSet());
  }

  /**
   * Returns an error for each rule whose name is already in use.
   *
   * @param known the location of each rule name seen so far; this file's names are added to it
   */
  public List<String> findDuplicateNames(Map<String, String> known) {
    List<String> problems = new ArrayList<>();
    for (RuleText rule : policy.rules()) {
      String earlier =
          known.putIfAbsent(policy.packageName() + "/" + rule.name(), file + ":" + rule.line());
      if (earlier != null) {
        problems.add(
            "%s:%s: rule '%s' is already defined at %s; rename it or use another package"
                .formatted(file, rule.line(), rule.name(), earlier));
      }
    }
    return problems;
  }

  /**
   * Returns whether any rule both matches status facts and changes how the cluster status is
   * interpreted.
   */
  public static boolean needsStatusPass(Collection<CompiledPolicy> policies) {
    return policies.stream()
        .flatMap(policy -> policy.supplementaryRules().stream())
        .filter(
            rule -> !rule.patterns().map(Syntax.Pattern::type).allMatch(Vocabulary::isConfigured))
        .flatMap(rule -> rule.conclusions().stream())
        .anyMatch(conclusion -> Vocabulary.affectsStatus(conclusion.call().type()));
  }

  /** Returns the names of the rules that place resources relative to the placement of others. */
  public List<String> placementDependentRules() {
    return supplementaryRules().stream()
        .filter(RelativePlacementLint::dependsOnOtherPlacements)
        .map(RuleText::name)
        .toList();
  }

  /** Returns whether any enabled rule matches facts of the given type. */
  public boolean matches(Class<? extends Record> fact) {
    return match(enabledRules(), fact);
  }

  /** Returns whether any supplementary rule matches on placement conclusions. */
  public boolean matchesOnPlacement() {
    return Vocabulary.PLACING.stream().anyMatch(type -> match(supplementaryRules(), type));
  }

  private static boolean match(List<RuleText> rules, Class<?> fact) {
    return rules.stream()
        .flatMap(RuleText::patterns)
        .anyMatch(pattern -> Vocabulary.isNamed(fact, pattern.type()));
  }

  /** Returns the enabled rules, or an empty list if the file overrides built-in rules. */
  private List<RuleText> supplementaryRules() {
    return overridesBuiltIn() ? List.of() : enabledRules();
  }

  /** Returns the syntax trees of the enabled rules. */
  List<RuleText> enabledRules() {
    return policy.rules().stream().filter(RuleText::on).toList();
  }
}
