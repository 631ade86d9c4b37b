package io.rulemaker.cli.live;

import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.fencing.sbd.SbdProblems;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A condition that does no harm yet, but turns the next failure into an outage or a split brain.
 *
 * @param node the affected node; null if the whole cluster is affected
 * @param message the condition, its consequence and its remedy, in one line
 */
public record SafetyWarning(Kind kind, String node, String message) {
  /** The type of a warning. */
  public enum Kind {
    SBD_NOT_READY;

    /** Returns the stable identifier for programs, such as {@code sbd-not-ready}. */
    public String id() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Returns all current warnings. */
  public static List<SafetyWarning> of(Reply.State state, Cluster cluster) {
    List<SafetyWarning> warnings = new ArrayList<>();
    SbdProblems.byNode(state.cib(), cluster)
        .forEach(
            (node, problem) ->
                warnings.add(
                    new SafetyWarning(
                        Kind.SBD_NOT_READY, node, "SBD cannot fence " + node + ": " + problem)));
    return warnings;
  }
}
