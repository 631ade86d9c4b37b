package io.rulemaker.cli;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rulemaker.admin.SchedulerQueries;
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
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
  private final Set<String> customFiles = new HashSet<>();

  /** The conclusions, by file and rule. */
  @JsonProperty private final Map<String, Map<String, Set<String>>> conclusions = new TreeMap<>();

  /** The explanations of the custom rules without a conclusion, by file and rule. */
  @JsonProperty private final Map<String, Map<String, List<String>>> unmet = new TreeMap<>();

  /** The ages of the timed conditions, and the time that remains for the rules that read them. */
  @JsonProperty private final List<String> durations = new ArrayList<>();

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
  static RuleTrace of(Element cib, PolicySet policies, long nowSeconds, String word) {
    RuleTrace trace = new RuleTrace();
    policies
        .user()
        .ifPresent(user -> user.rules().forEach(rule -> trace.customFiles.add(rule.policy())));
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, nowSeconds);
    Decision decision =
        new Scheduler(policies.withListener((fact, rule) -> trace.add(fact, rule, word)))
            .schedule(snapshot);
    decision.cluster().userConclusions.each((fact, rule) -> trace.add(fact, rule, word));
    policies.user().ifPresent(user -> trace.explainMissingConclusions(snapshot, policies, word));
    policies
        .user()
        .ifPresent(user -> trace.durations.addAll(PendingDurations.of(decision.cluster(), user)));
    return trace;
  }

  /** Lists the facts that contain {@code word}, or all facts if it is null, sorted by type. */
  static List<String> facts(Element cib, PolicySet policies, long nowSeconds, String word) {
    return UserFacts.all(new Scheduler(policies).observe(new ClusterSnapshot(cib, nowSeconds)))
        .stream()
        .map(SchedulerQueries::describe)
        .filter(fact -> word == null || fact.contains(word))
        .sorted()
        .toList();
  }

  /** Explains why custom rules reached no conclusion. */
  private void explainMissingConclusions(
      ClusterSnapshot snapshot, PolicySet policies, String word) {
    UserPolicies user = policies.user().orElseThrow();
    List<Derivation> silent =
        user.rules().stream()
            .filter(
                rule -> !conclusions.getOrDefault(rule.policy(), Map.of()).containsKey(rule.rule()))
            .sorted(Comparator.comparing(Derivation::policy).thenComparing(user::line))
            .toList();
    if (silent.isEmpty()) {
      return;
    }
    Set<String> silentFiles = silent.stream().map(Derivation::policy).collect(Collectors.toSet());
    try {
      UnmetConditions conditions = new UnmetConditions(snapshot, policies, silentFiles);
      silent.forEach(rule -> explain(rule, conditions.describe(rule.policy(), rule.rule(), word)));
    } catch (PolicyException | PolicyFailure e) {
      silent.forEach(rule -> explain(rule, List.of("cannot be analyzed: " + e.getMessage())));
    }
  }

  private void explain(Derivation rule, List<String> reasons) {
    unmet.computeIfAbsent(rule.policy(), file -> new LinkedHashMap<>()).put(rule.rule(), reasons);
  }

  /**
   * Lists the time that each custom rule takes, slowest first, and the total scheduling time.
   * Unless {@code word} is null, lists only rules whose name or file contains it.
   */
  static Timings times(Element cib, PolicySet policies, long nowSeconds, String word) {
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
    return new Timings(
        rules.stream().filter(timing -> word == null || name(timing).contains(word)).toList(),
        whole[0]);
  }

  /** The time that each custom rule takes, and the time of the whole decision. */
  record Timings(List<RuleProfiler.RuleTiming> rules, long totalNanos) {
    List<String> lines() {
      List<String> lines = new ArrayList<>();
      lines.add("%10s  %s".formatted("ms", "rule: fact combinations evaluated"));
      rules.forEach(rule -> lines.add(time(rule.nanos()) + name(rule) + ": " + rule.steps()));
      lines.add(time(totalNanos) + "total scheduling time");
      return lines;
    }
  }

  private static String name(RuleProfiler.RuleTiming timing) {
    return new Derivation(timing.file(), timing.rule()).toString();
  }

  private static String time(long nanos) {
    return String.format(Locale.ROOT, "%10.2f  ", nanos / 1e6);
  }

  private void add(Object fact, Derivation rule, String word) {
    String text = SchedulerQueries.describe(fact);
    if (word == null || text.contains(word)) {
      String file = rule.policy().matches("(?is).*\\.drl") ? rule.policy() : files.get(rule.rule());
      conclusions
          .computeIfAbsent(file == null ? rule.policy() : file, key -> new TreeMap<>())
          .computeIfAbsent(rule.rule(), key -> new TreeSet<>())
          .add(text);
    }
  }

  /** Returns the trace as text, with the custom rules before the built-in ones. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    List<String> builtIn = new ArrayList<>();
    conclusions.forEach(
        (file, rules) ->
            print(file, rules, MAX_LISTED, customFiles.contains(file) ? lines : builtIn));
    unmet.forEach(
        (file, rules) ->
            print(file + ": rules without a conclusion", rules, Integer.MAX_VALUE, lines));
    if (!durations.isEmpty()) {
      lines.add("timed conditions");
      durations.forEach(line -> lines.add("  " + line));
    }
    lines.addAll(builtIn);
    return lines;
  }

  private static void print(
      String heading, Map<String, ? extends Collection<String>> rules, int max, List<String> out) {
    out.add(heading);
    rules.forEach(
        (rule, details) -> {
          out.add("  " + rule);
          details.stream().limit(max).forEach(detail -> out.add("    " + detail));
          if (details.size() > max) {
            out.add("    and " + (details.size() - max) + " more");
          }
        });
  }
}
