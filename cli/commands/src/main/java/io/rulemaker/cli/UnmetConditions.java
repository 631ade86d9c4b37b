package io.rulemaker.cli;

import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.check.ConditionProbes;
import io.rulemaker.rules.check.ConditionProbes.Probe;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the first condition of a custom rule that no combination of facts meets. Uses probes:
 * generated rules that match only the leading conditions of the original rule.
 */
final class UnmetConditions {
  private static final int MAX_LISTED = 5;

  private final Map<String, ConditionProbes> probesByFile = new LinkedHashMap<>();

  /** The rules that fired. For a probe, the variable values with which it matched. */
  private final Map<Derivation, SortedSet<String>> matches = new HashMap<>();

  /**
   * Adds probes to the given policy files, runs the scheduler, and records the matches.
   *
   * @throws PolicyException if the probes cannot be compiled
   * @throws PolicyFailure if the probes exceed the limits of a policy
   */
  UnmetConditions(ClusterSnapshot snapshot, PolicySet policies, Set<String> files)
      throws PolicyException {
    List<PolicySource> sources = new ArrayList<>();
    for (PolicySource source : policies.sources()) {
      if (files.contains(source.file())) {
        ConditionProbes probes = new ConditionProbes(source.text());
        probesByFile.put(source.file(), probes);
        sources.add(new PolicySource(source.file(), probes.text()));
      } else {
        sources.add(source);
      }
    }
    new Scheduler(PolicySet.of(sources).withListener(this::record))
        .schedule(snapshot)
        .cluster()
        .userConclusions
        .each(this::record);
  }

  private void record(Object conclusion, Derivation rule) {
    matches.computeIfAbsent(rule, key -> new TreeSet<>()).add(ConditionProbes.bindings(conclusion));
  }

  /**
   * Describes why a rule has no conclusion.
   *
   * @param word a value to focus on, or null; once a condition binds a variable to it, all other
   *     matches are ignored
   */
  List<String> describe(String file, String rule, String word) {
    List<String> reached = List.of();
    boolean follows = false;
    for (Probe probe : probesByFile.get(file).probes()) {
      if (!probe.rule().equals(rule)) {
        continue;
      }
      List<String> all =
          List.copyOf(matches.getOrDefault(new Derivation(file, probe.name()), new TreeSet<>()));
      List<String> mentioning = all.stream().filter(each -> binds(each, word)).toList();
      follows |= !mentioning.isEmpty();
      List<String> matched = follows ? mentioning : all;
      if (matched.isEmpty()) {
        return unmet(probe, reached);
      }
      reached = matched;
    }
    if (word != null && !follows) {
      return List.of("no conclusion mentions '" + word + "', and no variable has that value");
    }
    return List.of(
        word != null && matches.containsKey(new Derivation(file, rule))
            ? "all conditions are met, but no conclusion mentions '"
                + word
                + "', or the rule"
                + " repeats the conclusion of another rule"
            : "all conditions are met, but the rule is outside its dates, inserts nothing, loses a"
                + " conflict, or repeats the conclusion of another rule");
  }

  private static boolean binds(String bindings, String word) {
    return word != null && (bindings + " ").contains("=" + word + " ");
  }

  private static List<String> unmet(Probe probe, List<String> reached) {
    List<String> lines = new ArrayList<>();
    lines.add("not met, line " + probe.line() + ": " + probe.condition());
    reached.stream()
        .filter(bindings -> !bindings.isEmpty())
        .limit(MAX_LISTED)
        .forEach(bindings -> lines.add("  for " + bindings));
    if (reached.size() > MAX_LISTED) {
      lines.add("  and " + (reached.size() - MAX_LISTED) + " more");
    }
    return lines;
  }
}
