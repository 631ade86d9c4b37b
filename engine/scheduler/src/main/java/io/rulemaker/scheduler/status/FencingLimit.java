package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.observe.FencingWithheld;
import io.rulemaker.rules.observe.RecurringFailure;
import io.rulemaker.rules.observe.StopRetry;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OnFail;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Subjects;
import io.rulemaker.scheduler.status.RecordedEvent.Type;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Asks the rules whether a failure that has got a node fenced before may do so again. */
public final class FencingLimit {
  /** The meta-attribute of a fencing action that a custom rule has demanded. */
  public static final String DEMANDED = "demanded_by_policy";

  /** A failure is a new one if nothing of its kind has happened for this long, in ms. */
  private static final long RECURRENCE_MS = 30 * 60_000L;

  /**
   * The highest age and number of failures that the rules see, which bounds their cached answers.
   */
  private static final int MAX_COUNT = 1_000;

  private final Cluster cluster;
  private final Map<List<Object>, Withheld> withheld = new LinkedHashMap<>();

  private final Set<List<Object>> retries = new HashSet<>();

  private FencingLimit(Cluster cluster) {
    this.cluster = cluster;
  }

  public static FencingLimit of(Cluster cluster) {
    return cluster.part(FencingLimit.class, FencingLimit::new);
  }

  /** A failure whose fencing is withheld, and the number of fencings that it has caused. */
  public record Withheld(Primitive resource, Node node, String task, int fencings) {}

  /** Returns the failures that still block their resources. */
  public List<Withheld> withheld() {
    return withheld.values().stream()
        .filter(each -> each.resource.seen.activeOn.contains(each.node) && !each.node.unclean())
        .toList();
  }

  /**
   * Returns whether the limit has made a resource unmanaged, which must not prevent all fencing.
   */
  public boolean hasBlocked() {
    return !withheld.isEmpty();
  }

  /** Returns the reaction to a failure that calls for fencing. */
  OnFail reactionTo(ResourceHistory history, OperationEntry entry) {
    Node node = history.node;
    Primitive resource = history.resource;
    if (!node.isOnlineAndClean()) {
      return OnFail.FENCE;
    }
    String cause = RecordedEvent.cause(entry.xml());
    long failedMs = entry.changedAt() * 1000;
    Series series = series(node, resource.historyId(), cause, entry.operation(), failedMs);
    RecurringFailure failure = series.describe(entry.operation(), minutesSince(failedMs));
    PolicySet rules = Subjects.about(cluster, resource, node);
    if (!isWithheld(rules, failure, failedMs)) {
      return OnFail.FENCE;
    }
    withheld.put(
        List.of(resource, node), new Withheld(resource, node, failure.task(), failure.fencings()));
    if (entry.is(Task.STOP)
        && resource.isManaged()
        && !rules.ask(Phase.OBSERVE, failure, StopRetry.class).isEmpty()) {
      retries.add(List.of(resource, node));
    }
    return OnFail.BLOCK;
  }

  /**
   * Returns the failed stops that are due again. Their resources stay blocked, so that no other
   * resource is moved in the expectation of a success.
   */
  public List<Withheld> stopsToRetry() {
    return withheld().stream()
        .filter(each -> retries.contains(List.of(each.resource, each.node)))
        .filter(each -> each.node.isOnlineAndClean() && !each.node.maintenance())
        .filter(each -> !each.resource.placement.isUnmanaged())
        .filter(each -> each.resource.seen.pendingTask() != Task.STOP)
        .toList();
  }

  /** Returns whether the fencing that a custom rule demands has been repeated too often. */
  public boolean withholdsDemand(Node node) {
    Series series = series(node, "", RecordedEvent.POLICY, "", cluster.now * 1000);
    return node.isOnlineAndClean()
        && isWithheld(
            Subjects.about(cluster, node),
            series.describe(RecordedEvent.POLICY, minutesSince(series.lastMs)),
            series.lastMs);
  }

  private boolean isWithheld(PolicySet rules, RecurringFailure failure, long sinceMs) {
    if (failure.fencings() == 0
        || rules.ask(Phase.OBSERVE, failure, FencingWithheld.class).isEmpty()) {
      return false;
    }
    cluster.requestRecheckAt(sinceMs / 1000 + 60L * (failure.minutes() + 1));
    return true;
  }

  private int minutesSince(long timeMs) {
    return (int) Math.max(0, Math.min(MAX_COUNT, (cluster.now - timeMs / 1000) / 60));
  }

  /** The occurrences of one failure that follow each other closely. */
  private record Series(int fencings, int failures, long lastMs) {
    static final Series NONE = new Series(0, 0, 0);

    Series continuedAt(long timeMs) {
      return timeMs - lastMs > RECURRENCE_MS ? NONE : this;
    }

    RecurringFailure describe(String task, int minutes) {
      return new RecurringFailure(task, fencings, Math.min(MAX_COUNT, failures), minutes);
    }
  }

  private Series series(Node node, String resource, String cause, String task, long endMs) {
    Series series = Series.NONE;
    for (RecordedEvent event : RecordedEvent.in(cluster.cib)) {
      if (event.resource().equals(resource) && event.node().equalsIgnoreCase(node.name)) {
        Series before = series.continuedAt(event.timeMs());
        if (event.type() == Type.FENCING_CAUSE && event.detail().equals(cause)) {
          series = new Series(before.fencings + 1, 0, event.timeMs());
        } else if (event.type() == Type.FAILURE && event.detail().equals(task)) {
          series = new Series(before.fencings, before.failures + 1, event.timeMs());
        }
      }
    }
    return series.continuedAt(endMs);
  }
}
