package io.rulemaker.rules.check;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the rules of one policy file match and conclude. Types are given by their simple names.
 * Declared types, functions, queries and parent rules are private to their file.
 *
 * @param packageName the package that the file declares
 * @param declaredTypes the types that the file declares
 * @param rules the rules in file order, including disabled ones. Queries and unmodified copies of
 *     built-in rules are omitted.
 * @param references the literal names of nodes, resources, attributes and so on in enabled rules
 * @param values the literal values with which the rules compare attributes
 */
public record PolicySummary(
    String packageName,
    Set<String> declaredTypes,
    List<Rule> rules,
    List<Reference> references,
    List<ComparedValue> values) {

  /**
   * One rule. Its conditions include those of parent rules, called queries and named windows.
   *
   * @param line the line at which the rule begins
   * @param enabled false if the rule has {@code enabled false}
   * @param replacesBuiltIn whether the package has a built-in rule of this name
   * @param annotations the names of the rule's annotations, without {@code @}
   * @param matches the types that the conditions match, including declared types. A pattern on a
   *     supertype, such as {@code ClusterEvent}, counts for each subtype.
   * @param negates the matched types for which inserting a fact can make the conditions false
   * @param dependsOn the vocabulary types that the rule matches directly or through declared types
   * @param selects the values that the conditions allow for a field with {@code ==} or {@code in},
   *     keyed by {@code Type.field}. A field without an entry can have any value.
   * @param placementDependent whether the rule places a resource relative to where others run
   * @param instanceDependent whether the rule places a resource relative to where that resource
   *     runs on other nodes, which for a clone means its other instances
   */
  public record Rule(
      String name,
      int line,
      boolean enabled,
      boolean replacesBuiltIn,
      Set<String> annotations,
      Set<String> matches,
      Set<String> negates,
      Set<String> dependsOn,
      Map<String, Set<String>> selects,
      List<Conclusion> conclusions,
      boolean placementDependent,
      boolean instanceDependent) {

    /** Returns whether the rule is annotated with {@code EndangersData}. */
    public boolean endangersData() {
      return annotations.contains("EndangersData");
    }

    /** Returns the types that the rule inserts. */
    public List<String> concludes() {
      return conclusions.stream().map(Conclusion::type).distinct().toList();
    }
  }

  /**
   * A fact that a rule can insert. The checker rejects an insertion whose type it cannot determine.
   *
   * @param type a conclusion type or a declared type
   * @param line the line of the insertion
   * @param constants the literal and enum arguments, by parameter name. An absent parameter can
   *     have any value.
   * @param computed whether an argument is calculated without a bound, so that the rule could
   *     insert ever new values
   * @param logical whether the fact is retracted when the conditions no longer hold
   */
  public record Conclusion(
      String type, int line, Map<String, String> constants, boolean computed, boolean logical) {}

  /** A string literal that names something in a cluster. */
  public record Reference(NameKind kind, String name, int line) {}

  /** A string literal that is compared with the value of a named attribute, parameter or option. */
  public record ComparedValue(NameKind kind, String name, String value, int line) {}

  /** Returns whether the file overrides built-in rules rather than supplementing them. */
  public boolean overridesBuiltIn() {
    return Vocabulary.isBuiltInPackage(packageName);
  }

  /** Returns the rules that are not disabled. */
  public List<Rule> enabledRules() {
    return rules.stream().filter(Rule::enabled).toList();
  }

  /** Returns whether any enabled rule matches facts of the given type. */
  public boolean matches(Class<?> fact) {
    return enabledRules().stream().anyMatch(rule -> rule.matches().contains(fact.getSimpleName()));
  }

  /** Returns whether any supplementary rule matches placement conclusions. */
  public boolean matchesOnPlacement() {
    return !overridesBuiltIn() && Vocabulary.PLACING.stream().anyMatch(this::matches);
  }

  /** Returns whether a rule both depends on the status and changes how it is interpreted. */
  public boolean needsStatusPass() {
    return !overridesBuiltIn()
        && enabledRules().stream()
            .filter(rule -> !rule.dependsOn().stream().allMatch(Vocabulary::isConfigured))
            .flatMap(rule -> rule.concludes().stream())
            .anyMatch(Vocabulary::affectsStatus);
  }
}
