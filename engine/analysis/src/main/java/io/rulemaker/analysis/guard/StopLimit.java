package io.rulemaker.analysis.guard;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Prevents a faulty custom policy from stopping most services. The cluster property {@code
 * policy-stop-limit} sets the percentage of running services that policies may stop in one
 * decision.
 */
final class StopLimit {
  private static final String OPTION = "policy-stop-limit";

  private static final int DEFAULT_PERCENT = 50;

  /**
   * The number of services that policies may always stop. In a small cluster, even a few stops
   * would exceed the percentage limit.
   */
  private static final int MIN_LIMIT = 3;

  private StopLimit() {}

  /**
   * Checks a decision before it is executed.
   *
   * @throws PolicyFailure if custom policies would stop too many services; names one of the rules
   */
  static void check(ClusterSnapshot snapshot, Decision decision) {
    PolicySet policies = decision.cluster().policies;
    if (policies.user().isEmpty()) {
      return;
    }
    Set<String> stopped = stopped(decision);
    int running =
        (int)
            decision.cluster().resourcesById.values().stream()
                .filter(resource -> resource.seen.active() && !resource.config.fenceDevice())
                .filter(resource -> resource.children().isEmpty())
                .count();
    int limit = Math.max(MIN_LIMIT, running * percent(snapshot) / 100);
    if (stopped.size() <= limit) {
      return;
    }
    Set<String> anyway = stopped(new Scheduler(PolicySet.builtIn()).schedule(snapshot));
    stopped.removeAll(anyway);
    if (stopped.size() <= limit) {
      return; // The stops caused by custom policies are within the limit.
    }
    String problem =
        ": %s of %s services would stop; correct the rule, or allow this with"
                .formatted(stopped.size(), running)
            + " 'rulemaker property set "
            + OPTION
            + "=100%'";
    Predicate<PolicySet> exceedsLimit =
        fewer ->
            stopped(new Scheduler(fewer).schedule(snapshot)).stream()
                    .filter(id -> !anyway.contains(id))
                    .count()
                > limit;
    throw Blame.failure(decision.cluster(), stopped, exceedsLimit, problem);
  }

  private static int percent(ClusterSnapshot snapshot) {
    return ClusterProperties.of(snapshot.cib(), snapshot.now())
        .text(OPTION)
        .map(text -> text.replace("%", "").trim())
        .filter(text -> text.matches("\\d{1,3}"))
        .map(Integer::parseInt)
        .orElse(DEFAULT_PERCENT);
  }

  /** Returns the services that are stopped and not started again, without fence devices. */
  private static Set<String> stopped(Decision decision) {
    Set<String> stopped = new TreeSet<>();
    Set<String> started = new TreeSet<>();
    TransitionRun.walk(
        decision.graph(),
        action -> {
          if (action.isResourceOperation() && action.primitive() != null) {
            if (action.is(Task.STOP)) {
              stopped.add(action.primitive().id());
            } else if (action.is(Task.START) || action.is(Task.MIGRATE_FROM)) {
              started.add(action.primitive().id());
            }
          }
          return true;
        });
    stopped.removeAll(started);
    decision.cluster().primitives().stream()
        .filter(resource -> resource.config.fenceDevice())
        .forEach(device -> stopped.remove(device.id));
    return stopped;
  }
}
