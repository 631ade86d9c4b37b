package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.port.Message;
import io.rulemaker.scheduler.model.Holder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the recording of a controller's steps. The controller is deterministic, so a
 * recording can be replayed later or elsewhere and yields the same decisions. The contained
 * elements are never modified.
 */
public sealed interface Recording extends Message {

  /**
   * A checkpoint that begins a segment of a recording, for example under a new leader. A segment
   * always begins between transitions.
   *
   * @param atMs the time, in ms since the Unix epoch
   * @param controller the controller whose steps follow
   * @param cib its configuration and status at this point
   * @param transitions the number of transitions that the controller has computed
   * @param timers the number of timers that the controller has set
   * @param failedFencings the number of consecutive failed fencing attempts, by node
   * @param causes the causes of a decision that is due in the next step regardless of its events;
   *     empty if none is due
   * @param ownPolicies the number of active custom rules, in addition to the built-in ones
   * @param holders all possible holders of resources, according to the exclusion check
   */
  record SegmentBegun(
      long atMs,
      Controller.Identity controller,
      Element cib,
      long transitions,
      long timers,
      Map<String, Integer> failedFencings,
      List<String> causes,
      int ownPolicies,
      List<Holder> holders)
      implements Recording {
    public SegmentBegun {
      Require.present(controller, "controller");
      Require.present(cib, "cib");
      failedFencings =
          failedFencings == null ? Map.of() : Require.all(failedFencings, "failedFencings");
      causes = Require.copyOrEmpty(causes, "causes");
      holders = Require.copyOrEmpty(holders, "holders");
    }

    /** Returns a copy with the given causes for a decision in the next step. */
    public SegmentBegun withDecisionCauses(List<String> why) {
      return new SegmentBegun(
          atMs, controller, cib, transitions, timers, failedFencings, why, ownPolicies, holders);
    }

    /** Returns a copy with what the leader knows in addition to its controller. */
    public SegmentBegun withLeaderState(int customRules, List<Holder> allHolders) {
      return new SegmentBegun(
          atMs,
          controller,
          cib,
          transitions,
          timers,
          failedFencings,
          causes,
          customRules,
          allHolders);
    }
  }

  /**
   * One step of the controller.
   *
   * @param atMs the time, in ms since the Unix epoch
   * @param decisions the decisions made in this step, in order
   * @param ending whether the step began one more decision that was never executed
   * @param disabledPolicies an element whose attributes list the policies that are disabled from
   *     this step on, and their bans; null if they are unchanged
   */
  record StepTaken(
      long atMs,
      List<Event> events,
      List<Decided> decisions,
      Ending ending,
      @Nullable Element disabledPolicies)
      implements Recording {
    public StepTaken {
      events = Require.copyOrEmpty(events, "events");
      decisions = Require.copyOrEmpty(decisions, "decisions");
      ending = ending == null ? Ending.COMPLETED : ending;
    }
  }

  /** How a step ended. */
  enum Ending {
    /** The step executed every decision that it began. */
    COMPLETED,
    /** The next step or segment began while a decision was being computed. */
    INTERRUPTED,
    /** A decision could not be computed; see {@link Controller#undecided}. */
    DECISION_FAILED
  }

  /** One decision of the controller; the fields are those of {@link Effect.Decided}. */
  record Decided(long transition, List<String> causes, List<String> summary, Element graph) {
    public Decided {
      causes = Require.copyOrEmpty(causes, "causes");
      summary = Require.copyOrEmpty(summary, "summary");
    }
  }
}
