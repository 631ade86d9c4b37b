package io.rulemaker.cli;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.runtime.RuleProfiler;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.place.UserFacts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A trace of the conclusions that each rule derived in one decision. */
final class RuleTrace {
  /** The maximum number of conclusions shown per rule. */
  private static final int MAX_LISTED = 8;

  private static final int MAX_WARM_UPS = 200;
  private static final long WARM_UP_NANOS = 2_000_000_000L;

  private final Map<String, String> files = new HashMap<>();
  private final Map<String, Map<String, Set<String>>> conclusions = new TreeMap<>();

  private RuleTrace() {
    BuiltInTexts.all()
        .forEach(
            (file, text) -> BuiltInTexts.rules(text).forEach(rule -> files.put(rule.name(), file)));
  }

  /**
   * Runs the scheduler on a CIB and lists the conclusions that contain {@code word}, or all
   * conclusions if {@code word} is null. If a custom rule has no conclusion in the list, explains
   * why.
   */
  static List<String> of(Element cib, PolicySet policies, long nowSeconds, String word) {
    RuleTrace trace = new RuleTrace();
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, nowSeconds);
    Decision decision =
        new Scheduler(policies.withListener((fact, rule) -> trace.add(fact, rule, word)))
            .schedule(snapshot);
    decision.cluster().userConclusions.each((fact, rule) -> trace.add(fact, rule, word));
    List<String> lines = trace.lines();
    policies
        .user()
        .ifPresent(
            user -> lines.addAll(trace.explainRulesWithoutConclusion(snapshot, policies, word)));
    return lines;
  }

  /** Lists the facts that contain {@code word}, or all facts if it is null, sorted by type. */
  static List<String> facts(Element cib, PolicySet policies, long nowSeconds, String word) {
    return UserFacts.all(new Scheduler(policies).observe(new ClusterSnapshot(cib, nowSeconds)))
        .stream()
        .map(Object::toString)
        .filter(fact -> word == null || fact.contains(word))
        .sorted()
        .toList();
  }

  /** Explains why custom rules reached no conclusion. Skips overrides of built-in rules. */
  private List<String> explainRulesWithoutConclusion(
      ClusterSnapshot snapshot, PolicySet policies, String word) {
    UserPolicies user = policies.user().orElseThrow();
    List<Derivation> silent =
        user.rules().stream()
            .filter(user::isSupplementary)
            .filter(
                rule -> !conclusions.getOrDefault(rule.policy(), Map.of()).containsKey(rule.rule()))
            .sorted(Comparator.comparing(Derivation::policy).thenComparing(user::line))
            .toList();
    if (silent.isEmpty()) {
      return List.of();
    }
    Set<String> files =
        silent.stream().map(Derivation::policy).collect(Collectors.toCollection(TreeSet::new));
    List<String> lines = new ArrayList<>();
    try {
      UnmetConditions unmet = new UnmetConditions(snapshot, policies, files);
      for (Derivation rule : silent) {
        if (files.remove(rule.policy())) {
          lines.add(rule.policy() + ": rules without a conclusion");
        }
        lines.add("  " + rule.rule());
        unmet.describe(rule.policy(), rule.rule(), word).forEach(line -> lines.add("    " + line));
      }
    } catch (PolicyException | PolicyFailure e) {
      silent.forEach(rule -> lines.add(rule + " has no conclusion"));
      lines.add("Cannot analyze their conditions: " + e.getMessage());
    }
    return lines;
  }

  /**
   * Lists the time that each custom rule takes, slowest first, and the total scheduling time.
   * Unless {@code word} is null, lists only rules whose name or file contains it.
   */
  static List<String> times(Element cib, PolicySet policies, long nowSeconds, String word) {
    Scheduler scheduler = new Scheduler(policies);
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, nowSeconds);
    long begin = System.nanoTime();
    for (int i = 0; i < MAX_WARM_UPS && System.nanoTime() - begin < WARM_UP_NANOS; i++) {
      scheduler.schedule(snapshot); // Warm up the JIT so that timings match a running service.
    }
    long[] whole = new long[1];
    List<RuleProfiler.RuleTiming> rules =
        RuleProfiler.of(
            System::nanoTime,
            () -> {
              long start = System.nanoTime();
              scheduler.schedule(snapshot);
              whole[0] = System.nanoTime() - start;
            });
    List<String> lines = new ArrayList<>();
    lines.add("%10s  %s".formatted("ms", "rule: fact combinations evaluated"));
    for (RuleProfiler.RuleTiming timing : rules) {
      Derivation rule = new Derivation(timing.file(), timing.rule());
      if (word == null || rule.toString().contains(word)) {
        lines.add(time(timing.nanos()) + rule + ": " + timing.steps());
      }
    }
    lines.add(time(whole[0]) + "total scheduling time");
    return lines;
  }

  private static String time(long nanos) {
    return String.format(Locale.ROOT, "%10.2f  ", nanos / 1e6);
  }

  private void add(Object fact, Derivation rule, String word) {
    String text = fact.toString();
    if (word == null || text.contains(word)) {
      String file = rule.policy().endsWith(".drl") ? rule.policy() : files.get(rule.rule());
      conclusions
          .computeIfAbsent(file == null ? rule.policy() : file, key -> new TreeMap<>())
          .computeIfAbsent(rule.rule(), key -> new TreeSet<>())
          .add(text);
    }
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>();
    conclusions.forEach(
        (file, rules) -> {
          lines.add(file);
          rules.forEach(
              (rule, facts) -> {
                lines.add("  " + rule);
                facts.stream().limit(MAX_LISTED).forEach(fact -> lines.add("    " + fact));
                if (facts.size() > MAX_LISTED) {
                  lines.add("    and " + (facts.size() - MAX_LISTED) + " more");
                }
              });
        });
    return lines;
  }
}
