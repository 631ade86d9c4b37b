package io.rulemaker.membership.leader;

import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.core.DuplicateFilter;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.Term;
import java.util.Optional;
import java.util.function.Consumer;

/** Handles the messages that a leader receives from members and executors. */
public record FollowerMessageHandler(
    Outbox out,
    DuplicateFilter forwarded,
    Term term,
    Replication replication,
    ControlLoop loop,
    ReportHandler reports,
    MemberAdmission admission,
    ExecutorScreening executors,
    HeartbeatResponseHandler responses,
    CommandHandler commands) {

  /** Handles a message, unless it is for another term or its sender is unknown. */
  public void handle(String sender, Message message) {
    if (executors.rejects(sender, message)) {
      return;
    } else if (message instanceof MemberMessage.HeartbeatResponse response) {
      if (response.term() == term.number()) {
        responses.handle(sender, response);
      }
    } else if (message instanceof MemberMessage.Report report) {
      reports.handle(sender, report);
    } else if (message instanceof MemberMessage.RegisterExecutor registration) {
      executors.handleRegistration(sender, registration);
    } else if (message instanceof MemberMessage.ForwardRequest request) {
      if (term.followers().has(sender) && forwarded.isNew(sender, request)) {
        handleCommand(sender, request);
      }
    } else if (term.followers().has(sender)) {
      handleFollowerMessage(sender, message);
    }
  }

  private void handleCommand(String sender, MemberMessage.ForwardRequest request) {
    Consumer<Reply> client =
        reply -> out.send(sender, new MemberMessage.ForwardResponse(request.id(), reply));
    Optional<Reply> denial = executors.denial(sender, request.command());
    denial.ifPresentOrElse(client, () -> commands.handle(request.command(), client));
  }

  private void handleFollowerMessage(String sender, Message message) {
    if (message instanceof MemberMessage.ReplicateResponse response
        && response.term() == term.number()) {
      term.snapshots().recordCopy(sender, response.number(), response.hash());
      if (replication.progress().recordWrite(sender, response.number(), response.problem())) {
        loop.commitIfStored();
      }
    } else if (message instanceof MemberMessage.CheckPoliciesResponse response
        && response.term() == term.number()) {
      replication.agreement().handleResponse(sender, response);
    } else if (message instanceof MemberMessage.LeaveRequest request
        && request.term() == term.number()) {
      loop.membership().handleLeaveRequest(sender, request.instance(), request.holds());
    } else if (message instanceof MemberMessage.SnapshotProbeResponse response
        && response.term() == term.number()) {
      term.snapshots().handleProbeResponse(sender, response.number());
    } else if (message instanceof MemberMessage.Resync) {
      admission.sendStatus(sender);
    }
  }
}
