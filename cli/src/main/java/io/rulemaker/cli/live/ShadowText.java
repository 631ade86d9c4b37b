package io.rulemaker.cli.live;

import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.policy.ConfiguredPolicies;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.PolicyStore;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats a human-readable report of what the shadow policies would have done. */
final class ShadowText {
  private ShadowText() {}

  /**
   * Returns one line that names the shadow policies and how often their decisions differed; empty
   * if there are none.
   */
  static Optional<String> formatOneLine(Reply.State state) {
    List<PolicySource> shadows = ConfiguredPolicies.shadows(state.cib());
    if (shadows.isEmpty()) {
      return Optional.empty();
    }
    String names = String.join(", ", shadows.stream().map(PolicySource::file).toList());
    Reply.Shadow known = known(state, shadows);
    if (known == null) {
      return Optional.of(names + ": nothing was decided since");
    }
    String missed =
        known.missed() == 0 ? "" : "; " + known.missed() + " were left out for want of time";
    return Optional.of(
        "%s: %d of %d decisions since %s would have been different%s"
            .formatted(names, known.different(), known.decisions(), time(known.sinceMs()), missed));
  }

  /**
   * Returns the summary line followed by the most recent differences, each with its time and
   * actions.
   */
  static List<String> lines(Reply.State state) {
    List<String> lines = new ArrayList<>();
    lines.add(formatOneLine(state).orElse("no policy is in shadow mode"));
    Reply.Shadow known = known(state, ConfiguredPolicies.shadows(state.cib()));
    if (known != null) {
      for (Reply.ShadowDifference each : known.last()) {
        lines.add(time(each.atMs()) + ", decision " + each.decision() + ":");
        each.lines().forEach(line -> lines.add("  " + line));
      }
    }
    return lines;
  }

  /** Returns the results for exactly these shadow policies, or null if there are none. */
  private static Reply.Shadow known(Reply.State state, List<PolicySource> shadows) {
    Reply.Shadow known = state.findings().shadow();
    return known != null && known.policies().equals(PolicyStore.nameOf(shadows)) ? known : null;
  }

  private static String time(long atMs) {
    return Instant.ofEpochMilli(atMs).truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
