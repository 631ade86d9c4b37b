package io.rulemaker.admin.status;

import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A report of how the shadow policies would have changed the cluster's decisions.
 *
 * @param policies the names of the shadow policies
 * @param statistics the results for the current set of shadow policies; null before their first
 *     decision
 */
public record ShadowReport(List<String> policies, Reply.Shadow statistics) {

  public static ShadowReport of(Reply.State state) {
    List<PolicySource> shadows = ConfiguredPolicies.shadows(state.cib());
    Reply.Shadow known = state.findings().shadow();
    boolean current = known != null && known.policies().equals(PolicySource.digest(shadows));
    return new ShadowReport(
        shadows.stream().map(PolicySource::file).toList(), current ? known : null);
  }

  /**
   * Returns a one-line summary of how many decisions would have differed, or empty if there are no
   * shadow policies.
   */
  public Optional<String> summary() {
    if (policies.isEmpty()) {
      return Optional.empty();
    }
    String names = String.join(", ", policies);
    if (statistics == null) {
      return Optional.of(names + ": no decisions yet");
    }
    String skipped =
        statistics.missed() == 0 ? "" : "; " + statistics.missed() + " skipped under load";
    return Optional.of(
        "%s: %d of %d decisions since %s would have been different%s"
            .formatted(
                names,
                statistics.different(),
                statistics.decisions(),
                time(statistics.sinceMs()),
                skipped));
  }

  /** Returns the summary, followed by the most recent differences. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(List.of(summary().orElse("No policy is in shadow mode.")));
    if (statistics != null) {
      for (Reply.ShadowDifference difference : statistics.last()) {
        lines.add(time(difference.atMs()) + ", decision " + difference.decision() + ":");
        difference.lines().forEach(line -> lines.add("  " + line));
      }
    }
    return lines;
  }

  private static Instant time(long atMs) {
    return Instant.ofEpochSecond(atMs / 1000);
  }
}
