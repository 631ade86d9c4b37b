package io.rulemaker.membership.lease;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.RegisterExecutor;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.Reply;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The work of a leader that {@link LeaseGuard} may defer. {@code Leadership} performs it. */
public sealed interface LeaderWork {
  /** Runs a step of the controller. */
  record RunController(List<Event> events) implements LeaderWork {}

  /** Continues the step that requested a decision. The plan is null if the decision has failed. */
  record ApplyDecision(@Nullable TransitionPlan plan) implements LeaderWork {}

  /** Checks a deferred action again, and sends it if it is still needed. */
  record SendAction(Effect action) implements LeaderWork {}

  /** Processes any number of operation results, or one other report. */
  record ProcessReports(List<Received> batch) implements LeaderWork {
    public record Received(String node, Report report) {}
  }

  record ExecuteCommand(Command command, Consumer<Reply> client) implements LeaderWork {}

  record SendReply(Reply reply, Consumer<Reply> client) implements LeaderWork {}

  record ApplyDampened(String attribute) implements LeaderWork {}

  record AdmitMember(String node, FetchResponse state) implements LeaderWork {}

  record AdmitExecutor(String node, RegisterExecutor request) implements LeaderWork {}

  /** The work that depends only on the state of the leader when it runs. */
  enum Update implements LeaderWork {
    STATUS,
    REPLICATION,
    WATCHDOGS,
    LOSS_DETECTION
  }
}
