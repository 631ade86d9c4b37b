package io.rulemaker.rules.check;

import io.rulemaker.rules.check.PolicySummary.Rule;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The built-in rules of the package that a file declares, and the limits on overriding them. */
final class BuiltInPackage {
  /** A rule name within this edit distance of a built-in name is reported as a misspelling. */
  private static final int MAX_TYPO_DISTANCE = 3;

  private static final String CONTROL = "io.rulemaker.policies.control";

  /** The packages in which an added conclusion cannot remove a protection. */
  private static final Set<String> ADDITIVE =
      Set.of("io.rulemaker.policies.place", "io.rulemaker.policies.relate");

  private final String packageName;
  private final Collection<String> files;
  private final Map<String, List<String>> bodies = new TreeMap<>();
  private final Set<String> matched = new HashSet<>();

  /** For each concluded type, the types that its rules match. */
  private final Map<String, Set<String>> concluded = new HashMap<>();

  /** The names of the rules that are annotated with {@code ProtectsData}. */
  private final Set<String> protecting = new HashSet<>();

  /** The types that those rules conclude. */
  private final Set<String> protectedTypes = new HashSet<>();

  /**
   * Parses the built-in rules of a package. A package of the operator's own has none.
   *
   * @param files the texts of all built-in policies, each beginning with its package statement
   */
  BuiltInPackage(String packageName, Collection<String> files) {
    this.packageName = packageName;
    this.files = files;
    SourceText source =
        new SourceText(
            files.stream()
                .filter(file -> packageOf(file).equals(packageName))
                .collect(Collectors.joining("\n"))
                .replaceAll("\npackage [\\w.]+;", "\n"));
    ParsedPolicy parsed = PolicyParser.parse(source);
    parsed.descriptor().getRules().forEach(rule -> bodies.put(rule.getName(), source.body(rule)));
    for (Rule rule : PolicyChecker.summarize(source, parsed).rules()) {
      matched.addAll(rule.matches());
      rule.concludes()
          .forEach(
              type ->
                  concluded.computeIfAbsent(type, any -> new HashSet<>()).addAll(rule.matches()));
      if (rule.annotations().contains("ProtectsData")) {
        protecting.add(rule.name());
        protectedTypes.addAll(rule.concludes());
      }
    }
  }

  private static String packageOf(String file) {
    return file.substring("package ".length(), file.indexOf(';'));
  }

  /** Replaces the former name of a fact in an override, so that the override keeps working. */
  static String withCurrentFactNames(String text) {
    return text.contains("io.rulemaker.policies.observe")
        ? text.replaceAll("\\bFailedOperation\\b", "OnFailSetting")
        : text;
  }

  boolean isEmpty() {
    return bodies.isEmpty();
  }

  boolean has(String rule) {
    return bodies.containsKey(rule);
  }

  /** Returns whether the package has a rule with this name whose body consists of these tokens. */
  boolean has(String rule, List<String> body) {
    return body.equals(bodies.get(rule));
  }

  /** Returns the package of the built-in rule with this name, unless that is this package. */
  Optional<String> otherPackageOf(String rule) {
    return has(rule) ? Optional.empty() : findOther("\nrule \"" + Pattern.quote(rule) + "\"");
  }

  /** Returns another package whose built-in rules match or conclude a type. */
  Optional<String> otherPackageUsing(String type) {
    return findOther("\\b" + Pattern.quote(type) + "\\(");
  }

  private Optional<String> findOther(String expression) {
    return files.stream()
        .filter(Pattern.compile(expression).asPredicate())
        .map(BuiltInPackage::packageOf)
        .filter(other -> !other.equals(packageName))
        .findFirst();
  }

  /**
   * Rejects a change to this package that is not allowed. Rules that count votes or failures cannot
   * be changed. Only an existing rule can be disabled. A change that affects data protection must
   * be annotated with {@code EndangersData}.
   */
  void checkChange(Rule rule) {
    if (packageName.equals(CONTROL)) {
      throw mistake(rule, "counts votes or failures and cannot be overridden; remove it");
    }
    if (!rule.enabled() && !rule.replacesBuiltIn()) {
      throw mistake(
          rule,
          "is disabled, but no built-in rule has that name; list them with 'rulemaker policy"
              + " rules'");
    }
    if (!rule.endangersData() && protecting.contains(rule.name())) {
      throw mistake(
          rule,
          "prevents a resource from being active on several nodes; add @EndangersData after its"
              + " name to override it anyway");
    }
    if (!rule.endangersData()
        && !ADDITIVE.contains(packageName)
        && !Collections.disjoint(rule.concludes(), protectedTypes)) {
      throw mistake(
          rule,
          "inserts a conclusion that affects split-brain protection; add @EndangersData after its"
              + " name to accept the risk");
    }
  }

  private static Mistake mistake(Rule rule, String problem) {
    return new Mistake(rule.line(), "rule '%s' %s", rule.name(), problem);
  }

  /** Warns if a new rule's name differs only slightly from that of a built-in rule. */
  void warnIfMisspelled(RuleAnalysis rule, String name, int line) {
    String format =
        "is added as a new rule because no built-in rule has that name; did you mean '%s'";
    bodies.keySet().stream()
        .filter(
            other -> !has(name) && Math.abs(other.length() - name.length()) <= MAX_TYPO_DISTANCE)
        .filter(other -> WordSuggester.distance(other, name) <= MAX_TYPO_DISTANCE)
        .findFirst()
        .ifPresent(other -> rule.warn(line, format, other));
  }

  /** Returns whether a built-in rule of the package matches or concludes a type. */
  boolean uses(String type) {
    return matched.contains(type) || concluded.containsKey(type);
  }

  boolean concludes(String type) {
    return concluded.containsKey(type);
  }

  /** Returns the types from which a type is concluded. A declared type can follow from any. */
  Set<String> matchedFor(Type conclusion) {
    return conclusion.declared() != null
        ? matched
        : concluded.getOrDefault(conclusion.name(), Set.of());
  }
}
