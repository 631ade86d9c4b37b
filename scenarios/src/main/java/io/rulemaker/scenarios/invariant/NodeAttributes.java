package io.rulemaker.scenarios.invariant;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.simulator.CibQueries;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the node attributes that a cluster has and that its policies read. Names and values are
 * taken from the literals in the policies' text, so a name that a rule computes is not found.
 */
public final class NodeAttributes {
  private static final Pattern COMMENT = Pattern.compile("(?ms)^\\s*//.*?$|/\\*.*?\\*/");
  private static final Pattern STRING = Pattern.compile("\"([^\"\\n]+)\"");
  private static final Pattern CONSTRAINTS =
      Pattern.compile("\\bNodeAttribute\\s*\\(((?:[^()]++|\\([^()]*+\\))*+)");
  private static final Pattern NAME =
      Pattern.compile("\\bname\\s*(==\\s*\"[^\"]+\"|in\\s*\\([^)]*\\))");
  private static final Pattern VARIABLE_NAME = Pattern.compile("\\bname\\s*==\\s*[^\"\\s]");
  private static final Pattern VARIABLE_VALUE =
      Pattern.compile("\\bvalue\\s*(?:[=!]=|contains)\\s*[^\"\\s\\d]");
  private static final Pattern THRESHOLD = Pattern.compile("[<>=]\\s*(-?\\d+(?:\\.\\d+)?)");

  private NodeAttributes() {}

  /** Returns the values of each permanent or transient node attribute in a CIB. */
  public static Map<String, Set<String>> of(Element cib) {
    Map<String, Set<String>> values = new TreeMap<>();
    addPairs(CibQueries.section(cib, "nodes").descendants("instance_attributes"), values);
    addPairs(cib.descendants("transient_attributes"), values);
    return values;
  }

  /**
   * Returns the attributes that policies read, each with the values that are worth trying: those
   * that nodes have, those that rules mention, and the numbers around each threshold.
   */
  public static Map<String, Set<String>> readBy(List<PolicySource> policies, Element cib) {
    Map<String, Set<String>> present = of(cib);
    Map<String, Set<String>> read = new TreeMap<>();
    for (PolicySource policy : policies) {
      String text = COMMENT.matcher(policy.text()).replaceAll("");
      Set<String> literals = all(STRING, text);
      Set<String> settings = settings(cib, literals);
      for (String constraints : all(CONSTRAINTS, text)) {
        Set<String> values = thresholds(text);
        values.addAll(all(STRING, NAME.matcher(constraints).replaceAll("")));
        values.addAll(VARIABLE_VALUE.matcher(constraints).find() ? settings : Set.of());
        Set<String> names = all(STRING, String.join(" ", all(NAME, constraints)));
        names.addAll(VARIABLE_NAME.matcher(constraints).find() ? settings : Set.of());
        names.forEach(name -> valuesOf(name, read).addAll(values));
      }
      literals.stream()
          .filter(present::containsKey)
          .forEach(name -> valuesOf(name, read).addAll(thresholds(text)));
    }
    read.forEach((name, values) -> values.addAll(present.getOrDefault(name, Set.of())));
    return read;
  }

  /** Returns the attributes that a node has, a policy reads or a step of a scenario sets. */
  public static Set<String> knownIn(Scenario scenario, Element cib, List<PolicySource> policies) {
    Set<String> names = new TreeSet<>(of(cib).keySet());
    names.addAll(readBy(policies, cib).keySet());
    names.addAll(readBy(ConfiguredPolicies.of(cib), cib).keySet());
    names.addAll(setBy(scenario));
    return names;
  }

  /** Returns the attributes that the steps of a scenario set. */
  public static Set<String> setBy(Scenario scenario) {
    Set<String> names = new TreeSet<>();
    for (Scenario.Step step : scenario.steps()) {
      for (StepAction action : step.actions()) {
        if (action instanceof StepAction.SetNodeAttribute set) {
          names.add(set.name());
        } else if (action instanceof StepAction.SetTransientAttribute set) {
          names.add(set.name());
        }
      }
    }
    return names;
  }

  /** Returns the values of the named meta attributes and parameters, which rules can bind. */
  private static Set<String> settings(Element cib, Set<String> names) {
    Map<String, Set<String>> values = new TreeMap<>();
    addPairs(List.of(CibQueries.section(cib, "resources")), values);
    values.keySet().retainAll(names);
    return values.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
  }

  private static Set<String> thresholds(String text) {
    Set<String> values = new TreeSet<>();
    for (String number : all(THRESHOLD, text)) {
      BigDecimal threshold = new BigDecimal(number);
      values.add(number);
      values.add(threshold.subtract(BigDecimal.ONE).toPlainString());
      values.add(threshold.add(BigDecimal.ONE).toPlainString());
      values.add(threshold.multiply(BigDecimal.TEN).toPlainString());
    }
    return values;
  }

  private static void addPairs(List<Element> owners, Map<String, Set<String>> values) {
    for (Element owner : owners) {
      for (Element pair : owner.descendants("nvpair")) {
        if (pair.has("name") && pair.has("value")) {
          valuesOf(pair.get("name"), values).add(pair.get("value"));
        }
      }
    }
  }

  private static Set<String> valuesOf(String name, Map<String, Set<String>> values) {
    return values.computeIfAbsent(name, key -> new TreeSet<>());
  }

  /** Returns the first group of every match. */
  private static Set<String> all(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
