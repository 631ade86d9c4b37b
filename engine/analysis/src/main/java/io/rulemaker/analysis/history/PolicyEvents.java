package io.rulemaker.analysis.history;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.ArrayList;
import java.util.List;

/** Finds the policies that are loaded, removed or disabled in a recording. */
final class PolicyEvents {
  private List<PolicySource> loaded = List.of();
  private List<DisabledPolicy> disabled = List.of();

  /** Returns the events of the next line. */
  List<TimelineEvent> take(Recording line) {
    List<TimelineEvent> events = new ArrayList<>();
    if (line instanceof Recording.SegmentBegun beginning) {
      loaded = ConfiguredPolicies.of(beginning.cib());
      disabled = PolicyRecord.of(beginning.cib()).disabled();
    } else if (line instanceof Recording.StepTaken step) {
      for (Event event : step.events()) {
        if (event instanceof Event.ConfigurationChanged change) {
          List<PolicySource> now = ConfiguredPolicies.in(change.configuration());
          now.stream()
              .filter(each -> !loaded.contains(each))
              .forEach(each -> events.add(event(step, Kind.NEWS, each.file(), "loaded")));
          loaded.stream()
              .filter(each -> !PolicySource.replaces(now, each.file()))
              .forEach(each -> events.add(event(step, Kind.NEWS, each.file(), "removed")));
          loaded = now;
        } else if (event instanceof Event.PoliciesChanged) {
          events.add(
              new TimelineEvent(
                  step.atMs(),
                  Kind.NEWS,
                  "",
                  "a policy was enabled, or a local policy file changed",
                  List.of()));
        }
      }
      if (step.disabledPolicies() != null) {
        List<DisabledPolicy> now = PolicyRecord.of(step.disabledPolicies()).disabled();
        // The reason is omitted, because it can quote a parameter, and events leave the cluster.
        now.stream()
            .filter(this::isNewFailure)
            .forEach(
                each ->
                    events.add(event(step, Kind.FAILURE, each.file(), "disabled after a failure")));
        disabled = now;
      }
    }
    return events;
  }

  /** Enabling a policy keeps its entry for one more decision, without the digest. */
  private boolean isNewFailure(DisabledPolicy policy) {
    return disabled.stream()
        .noneMatch(
            old ->
                old.equals(policy)
                    || (policy.digest().isEmpty() && old.file().equals(policy.file())));
  }

  private static TimelineEvent event(
      Recording.StepTaken step, Kind kind, String file, String what) {
    return new TimelineEvent(step.atMs(), kind, file, "policy " + file + " was " + what, List.of());
  }
}
