package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.OptionAliases;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds invalid or unsafe settings of the loss detection time, watchdog fencing and {@code
 * no-quorum-policy}. {@code verify} reports them; the leader and {@code replay} reject a
 * configuration with errors.
 */
public final class TimeoutCheck {
  /**
   * Properties that must not depend on rules: members evaluate them at different times and could
   * disagree.
   */
  private static final Set<String> UNCONDITIONAL =
      Set.of(LossDetection.PROPERTY, WatchdogOptions.PROPERTY, WatchdogOptions.DEVICE_PROPERTY);

  private final Element section;
  private final ClusterProperties properties;
  private final WatchdogOptions watchdog;
  private final List<Problem> problems = new ArrayList<>();

  private TimeoutCheck(Element cib, Element section) {
    this.section = section;
    this.properties = ClusterProperties.of(cib, 0);
    this.watchdog = new WatchdogOptions(properties::value);
  }

  /**
   * Returns the errors and warnings of a CIB.
   *
   * @param minMs the shortest loss detection time that the cluster's transport supports, in ms
   */
  public static List<Problem> problems(Element cib, long minMs) {
    Element configuration = cib.child("configuration");
    Element section = configuration == null ? null : configuration.child("crm_config");
    if (section == null) {
      return List.of();
    }
    TimeoutCheck check = new TimeoutCheck(cib, section);
    check.lossDetection(minMs);
    check.watchdogTimeout();
    check.deviceTimeout();
    check.checkConditionalProperties();
    check.noQuorumPolicy();
    if (IgnoredQuorum.isUnsafe(cib, List.of())) {
      check.report(Severity.ERROR, Code.UNSAFE, IgnoredQuorum.PROBLEM, IgnoredQuorum.REMEDY);
    }
    return check.problems;
  }

  /** Returns the errors found by {@link #problems}, each formatted as one line with its remedy. */
  public static List<String> errors(Element cib, long minMs) {
    return problems(cib, minMs).stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .map(problem -> problem.message() + "; " + problem.remedy())
        .toList();
  }

  private void lossDetection(long minMs) {
    String value = properties.value(LossDetection.PROPERTY);
    long ms = Durations.exactInterval(value).orElse(0);
    if (value != null && (!LossDetection.isValid(ms) || ms < minMs)) {
      report(
          Severity.ERROR,
          Code.INVALID_VALUE,
          "invalid " + LossDetection.PROPERTY + " '" + value + "'",
          "specify a duration from " + new LossDetection(minMs) + " to 10min");
    }
  }

  private void watchdogTimeout() {
    String value = watchdog.value();
    if (value != null && !watchdog.isEnabled() && Durations.interval(value).isEmpty()) {
      report(
          Severity.ERROR,
          Code.INVALID_VALUE,
          "invalid " + WatchdogOptions.PROPERTY + " '" + value + "'",
          "specify a minimum wait such as 10s, -1 to derive the wait, or 0 to disable watchdog"
              + " fencing",
          WatchdogOptions.PROPERTY);
    }
  }

  private void deviceTimeout() {
    String value = properties.value(WatchdogOptions.DEVICE_PROPERTY);
    long ms = watchdog.deviceTimeoutMs().orElse(-1);
    if (value != null && ms != 0 && !WatchdogOptions.isValidDeviceTimeout(ms)) {
      report(
          Severity.ERROR,
          Code.INVALID_VALUE,
          "invalid " + WatchdogOptions.DEVICE_PROPERTY + " '" + value + "'",
          "specify " + WatchdogOptions.DEVICE_RANGE + ", or 0 to disarm the watchdogs");
    }
  }

  private void checkConditionalProperties() {
    for (Element set : section.children("cluster_property_set")) {
      if (set.child("rule") == null) {
        continue;
      }
      for (Element pair : set.children("nvpair")) {
        String name = pair.get("name", "");
        if (UNCONDITIONAL.contains(OptionAliases.nameOf(name))) {
          report(
              Severity.ERROR,
              Code.UNSAFE,
              name + " depends on a rule in '" + set.id() + "', so members could disagree on it",
              "move it to a property set without a rule");
        }
      }
    }
  }

  private void noQuorumPolicy() {
    if (!watchdog.isEnabled()) {
      return;
    }
    String policy = "no-quorum-policy '" + properties.value("no-quorum-policy") + "'";
    if (watchdog.noQuorumPolicyIs("ignore")) {
      report(
          Severity.ERROR,
          Code.UNSAFE,
          policy
              + " cannot be combined with watchdog fencing: a partition without quorum would assume"
              + " that the other nodes were reset, and start their resources a second time",
          "set no-quorum-policy=stop, or use fence devices and set "
              + WatchdogOptions.PROPERTY
              + "=0");
    } else if (watchdog.noQuorumPolicyIs("freeze") || watchdog.noQuorumPolicyIs("demote")) {
      report(
          Severity.WARNING,
          Code.NO_EFFECT,
          policy
              + " does not keep resources running with watchdog fencing: a node that runs"
              + " resources without quorum is reset",
          "to keep them running, use fence devices and set " + WatchdogOptions.PROPERTY + "=0");
    }
  }

  private void report(
      Severity severity, Code code, String text, String remedy, Object... arguments) {
    problems.add(new Problem(severity, code, section.toString(), text, remedy, arguments));
  }
}
