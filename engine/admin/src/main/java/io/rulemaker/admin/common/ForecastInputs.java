package io.rulemaker.admin.common;

import io.rulemaker.analysis.survive.InterpretedAgents;
import io.rulemaker.cib.Derived;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ChangedResources;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ReadAttributes;
import io.rulemaker.scheduler.policy.ReadNames;
import io.rulemaker.scheduler.status.RecordedEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Everything that a failure analysis reads. Whatever is not known to be irrelevant counts as an
 * input.
 *
 * @param cib includes the status and the {@code execution-date}; it must not be modified
 * @param idle whether the cluster has no pending actions
 */
public record ForecastInputs(
    Element cib, List<PolicySource> policies, RuntimeFacts facts, boolean idle) {
  private static final Set<String> BOOKKEEPING = Set.of("num_updates", "cib-last-written");

  private static final Set<String> AUTHORSHIP =
      Set.of("epoch", "update-client", "update-reason", "update-kind", "update-subject");

  /** What differs between two runs of an operation that have the same result. */
  private static final Set<String> RUN_DETAILS =
      Set.of(
          "call-id",
          "transition-key",
          "transition-magic",
          "last-rc-change",
          "queue-time",
          "exec-time",
          "op-digest",
          "op-restart-digest",
          "op-secure-digest");

  /** A change of an operation's duration that does not justify a new estimate of the downtime. */
  private static final long NOISE_MS = 1_000;

  private static final Derived<Boolean> READS_TIME =
      Derived.fromEntries(
          entry -> !entry.descendants("date_expression").isEmpty(),
          found -> found.anyMatch(any -> any));

  /** Whether a monitor that failed in the past can affect the placement. */
  private static final Derived<Boolean> COUNTS_FAILURES =
      Derived.fromEntries(
          entry ->
              !entry
                  .findAll(
                      each ->
                          each.has("on-fail")
                              || Set.of("on-fail", "migration-threshold")
                                  .contains(each.get("name", "")))
                  .isEmpty(),
          found -> found.anyMatch(any -> any));

  /** Returns whether both give the same forecasts. This costs only what differs between them. */
  public boolean isEquivalentTo(ForecastInputs earlier) {
    if (!policies.equals(earlier.policies) || !facts.equals(earlier.facts)) {
      return false;
    }
    Element configuration = cib.child("configuration");
    // A custom policy can read the time and any attribute. The expiry of a failure needs no special
    // case, because the leader then clears it from the status.
    boolean readsAll = !policies.isEmpty();
    Comparison comparison =
        new Comparison(
            readsAll
                ? ReadNames.ALL
                : ReadAttributes.BUILT_IN.and(ReadAttributes.in(configuration)),
            readsAll || READS_TIME.of(configuration),
            !readsAll && idle && earlier.idle,
            !COUNTS_FAILURES.of(configuration));
    return comparison.isSameConfiguration(earlier.cib.child("configuration"), configuration)
        && comparison.isSame(earlier.cib.copy(), cib.copy());
  }

  /**
   * Compares two CIBs.
   *
   * @param ignoresRestarts whether a completed restart leaves nothing behind that is read
   * @param ignoresRecoveries whether the same holds for a restart after a failed monitor
   */
  private record Comparison(
      ReadNames attributes, boolean readsTime, boolean ignoresRestarts, boolean ignoresRecoveries) {
    boolean isSameConfiguration(Element before, Element after) {
      if (before.contentEquals(after)) {
        return true;
      }
      ChangedResources changed = ChangedResources.of(before, after);
      return ignoresRestarts
          && changed.onlyParametersDiffer()
          && changed.primitives().stream().noneMatch(InterpretedAgents::includes);
    }

    boolean isSame(Element one, Element other) {
      if (one.contentEquals(other)) {
        return true;
      }
      List<Element> ones = relevantChildren(one);
      List<Element> others = relevantChildren(other);
      boolean same =
          ones.size() == others.size()
              && relevantAttributes(one).contentEquals(relevantAttributes(other))
              && Math.abs(durationMs(one) - durationMs(other)) < NOISE_MS;
      for (int i = 0; same && i < ones.size(); i++) {
        same = isSame(ones.get(i), others.get(i));
      }
      return same;
    }

    private static long durationMs(Element operation) {
      return Integers.exactLong(operation.get("exec-time"), 0);
    }

    private Element relevantAttributes(Element element) {
      Element relevant = element.copyWithoutChildren();
      if (element.is("cib")) {
        BOOKKEEPING.forEach(name -> relevant.set(name, null));
        AUTHORSHIP.forEach(name -> relevant.set(name, null));
        relevant.set("execution-date", readsTime ? element.get("execution-date") : null);
      } else if (ignoresRestarts && element.is("lrm_rsc_op") && !isFailure(element)) {
        RUN_DETAILS.forEach(name -> relevant.set(name, null));
      }
      return relevant;
    }

    private List<Element> relevantChildren(Element element) {
      if (element.is("lrm_resources")) {
        return element.children();
      }
      var relevant = element.children().stream().filter(child -> !isIrrelevant(child));
      return element.is("lrm_resource")
          ? relevant.sorted(Comparator.comparing(each -> each.get("id", ""))).toList()
          : relevant.toList();
    }

    private boolean isIrrelevant(Element element) {
      boolean recovered = ignoresRestarts && ignoresRecoveries;
      String name = element.get("name", "");
      return switch (element.name()) {
        case "configuration" -> true; // It is compared separately.
        case RecordedEvent.SECTION -> ignoresRestarts;
        case "transient_attributes", "instance_attributes" ->
            element.children().stream().allMatch(this::isIrrelevant);
        case "nvpair" ->
            !attributes.includes(name)
                || (recovered && name.startsWith("last-failure-"))
                || (recovered
                    && name.startsWith("fail-count-")
                    && Score.parse(element.get("value")).orElse(0) < Score.INFINITY / 2);
        case "lrm_rsc_op" -> recovered && isFailure(element) && isCrash(element);
        default -> false;
      };
    }

    private static boolean isFailure(Element operation) {
      return operation.get("id", "").endsWith("_last_failure_0");
    }

    /** Other exit codes can ban a resource, even without a threshold. */
    private static boolean isCrash(Element operation) {
      int exitCode = Integers.parse(operation.get("rc-code"), 0);
      Task task = Task.of(operation.get("operation", ""));
      boolean recurring = task == Task.MONITOR && Integers.parse(operation.get("interval"), 0) > 0;
      return (recurring || task == Task.ASYNCMON)
          && (exitCode == ExitCode.NOT_RUNNING || exitCode == ExitCode.ERROR);
    }
  }
}
