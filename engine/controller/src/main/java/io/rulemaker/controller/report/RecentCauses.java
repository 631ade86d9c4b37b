package io.rulemaker.controller.report;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.port.AnalysisResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The causes of the leader's latest decisions, which it publishes to all members.
 *
 * @param decisions oldest first; only the last one may have no actions
 */
public record RecentCauses(List<Explained> decisions) implements AnalysisResult {
  public static final RecentCauses NONE = new RecentCauses(List.of());

  /** The maximum number of causes, which limits the size of a status update. */
  private static final int MAX_CAUSES = 100;

  public RecentCauses {
    decisions = Require.all(decisions, "decisions");
  }

  /**
   * The causes of one decision.
   *
   * @param time when the decision was made, in epoch seconds
   * @param digest identifies its transition summary
   */
  public record Explained(long time, int digest, List<Cause> causes) {
    public Explained {
      causes = Require.all(causes, "causes");
    }

    /** Returns a digest of a transition summary that ignores its layout and remarks. */
    public static int digestOf(List<String> summary) {
      return String.join("", summary).replaceAll("\\[[^\\]]*]| ", "").hashCode();
    }
  }

  /** Returns the causes in a published result, which may be null. */
  public static RecentCauses of(@Nullable AnalysisResult published) {
    return published instanceof RecentCauses recent ? recent : NONE;
  }

  /** Adds a decision, and drops the oldest ones that exceed the size limit. */
  public RecentCauses and(Explained latest) {
    List<Cause> causes =
        latest.causes.stream()
            .sorted(Comparator.comparing(cause -> !cause.down()))
            .limit(MAX_CAUSES)
            .toList();
    List<Explained> kept = new ArrayList<>(decisions);
    kept.removeIf(
        each ->
            each.causes.stream().allMatch(Cause::down)
                || Math.abs(latest.time - each.time) * 1000 > Incident.QUIET_MS);
    kept.add(new Explained(latest.time, latest.digest, causes));
    while (kept.stream().mapToInt(each -> each.causes.size()).sum() > MAX_CAUSES) {
      kept.remove(0);
    }
    return new RecentCauses(kept);
  }

  /** Returns why a service is down after the latest decision, if it is. */
  public Optional<Cause> outageOf(String service) {
    return latest().filter(cause -> cause.down() && cause.subject().equals(service)).findFirst();
  }

  /** Returns why the latest decision recovers, restarts or relocates a service, if it does. */
  public Optional<Cause> recoveryOf(String service) {
    String name = service.split(" ", 2)[0];
    return latest()
        .filter(
            cause ->
                !cause.origin().isEmpty()
                    && InstanceIds.stripInstanceNumber(cause.subject()).equals(name))
        .findFirst();
  }

  /** Returns the causes of the latest decision. */
  public Stream<Cause> latest() {
    return decisions.stream()
        .skip(Math.max(0, decisions.size() - 1))
        .flatMap(each -> each.causes.stream());
  }
}
