package io.rulemaker.engine.member;

import io.rulemaker.engine.Decision;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.port.ClusterView;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.survive.Survival;
import java.util.List;

/** The inputs of a member. */
public sealed interface MemberInput {

  /** The view has changed. */
  record Viewed(ClusterView view) implements MemberInput {}

  /** The bus refuses messages of this leader, because its epoch is over. */
  record Outranked(String why) implements MemberInput {}

  /** A message came from a member, perhaps from this one. */
  record Heard(String sender, Message message) implements MemberInput {}

  /** The witness answered {@link MemberOutput.AskWitness}. */
  record WitnessAnswered(WitnessMessage.VoteAnswer answer) implements MemberInput {}

  /** The document of {@link MemberOutput.Store} is durably on disk. */
  record Stored(long ticket) implements MemberInput {}

  /** The disk refused the document of {@link MemberOutput.Store}. */
  record NotStored(long ticket, String why) implements MemberInput {}

  /** The decision for {@link MemberOutput.Decide}. */
  record Decided(long question, Decision decision) implements MemberInput {}

  /**
   * There is no decision for {@link MemberOutput.Decide}, and its snapshot is not used any more.
   *
   * @param why one line for the operator: what [value], where, what to do
   */
  record Undecided(long question, String why) implements MemberInput {}

  /**
   * The operator's policies on this node.
   *
   * @param sets the names of the sets, made from their content, newest first: earlier sets serve if
   *     a later one fails. An empty name stands for no policies
   * @param rules how many rules the newest set has
   * @param problem why this program cannot use the policies of the configuration, so that they are
   *     not the newest set; null if it can
   */
  record PoliciesLoaded(List<String> sets, int rules, String problem) implements MemberInput {
    public PoliciesLoaded {
      sets = List.copyOf(sets);
    }
  }

  /**
   * The answer to {@link MemberOutput.CheckPolicies}.
   *
   * @param problem why this program cannot use the policies, in one line; null if it can
   */
  record PoliciesChecked(long question, String problem) implements MemberInput {}

  /**
   * Policies in shadow mode decided the input of a {@link MemberOutput.KeepInput}.
   *
   * @param policies the name of the set, made from its content
   * @param decision the number of the decision
   * @param difference what would have been different, as {@link Reply.ShadowDifference} says it;
   *     null if there was no decision
   */
  record ShadowDecided(String policies, long decision, List<String> difference)
      implements MemberInput {}

  /** What would follow from each loss, by the input of a {@link MemberOutput.KeepInput}. */
  record SurvivalFound(Survival survival) implements MemberInput {}

  /** The executor or the fencer of this node reports an event. */
  record Happened(Event event) implements MemberInput {}

  /** A client's command; {@link MemberOutput.Answer} with that number answers it. */
  record Asked(long request, Command command) implements MemberInput {}

  /**
   * The wall clock was set.
   *
   * @param offsetMs wall time minus monotonic time from now on
   */
  record ClockStepped(long offsetMs) implements MemberInput {}

  /**
   * The watchdog of this machine is armed, so the member may promise to fence itself.
   *
   * @param timeoutMs the timeout that the device confirmed; 0 withdraws the promise
   */
  record WatchdogArmed(long timeoutMs) implements MemberInput {}

  /** A timer ran out. */
  record TimerFired(String timer) implements MemberInput {}
}
