package io.rulemaker.membership.leader;

import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.core.DuplicateFilter;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.control.PolicySetSelector;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.Term;

/**
 * Handles the messages that a leader receives from its followers and executors.
 *
 * @param forwarded the commands that this member has executed, in this term or an earlier one
 */
public record FollowerMessageHandler(
    Outbox out,
    MemberView view,
    DuplicateFilter forwarded,
    Term term,
    PolicySetSelector policies,
    WatchdogPromises promises,
    RegisteredExecutors registered,
    Replication replication,
    ControlLoop loop,
    Executors executors,
    Partition partition,
    ReportHandler reports,
    FollowerAdmission admission,
    Readmission readmission,
    CommandHandler commands) {
  /** Handles a message, unless it is for another term or its sender is unknown. */
  public void handle(String sender, Message message) {
    if (message instanceof MemberMessage.HeartbeatResponse response) {
      if (response.term() == term.number()) {
        handleHeartbeatResponse(sender, response);
      }
    } else if (message instanceof MemberMessage.Report report) {
      reports.handle(sender, report);
    } else if (message instanceof MemberMessage.RegisterExecutor registration) {
      if (registration.term() > term.number()) {
        view.observeTerm(registration.term()); // it has accepted a term that has no leader
        partition.campaign().run();
      } else {
        executors.registerExecutor(sender, registration);
      }
    } else if (message instanceof MemberMessage.ForwardRequest request) {
      if ((registered.has(sender) || term.followers().has(sender))
          && forwarded.isNew(sender, request)) {
        commands.handle(
            request.command(),
            reply -> out.send(sender, new MemberMessage.ForwardResponse(request.id(), reply)));
      }
    } else if (term.followers().has(sender)) {
      handleFollowerMessage(sender, message);
    }
  }

  private void handleHeartbeatResponse(String sender, MemberMessage.HeartbeatResponse response) {
    term.followers().recordResponse(sender, response);
    readmission.handleResponse(sender, response);
    if (term.resumeIfConfirmed()) {
      loop.catchUp();
    }
    promises.recordResponse(sender, response).ifPresent(loop::submitPromise);
    policies.usableBy(sender, response.policyProblem());
  }

  private void handleFollowerMessage(String sender, Message message) {
    if (message instanceof MemberMessage.ReplicateResponse response
        && response.term() == term.number()) {
      if (replication.progress().storedBy(sender, response.number(), response.problem())) {
        loop.commitIfStored();
      }
    } else if (message instanceof MemberMessage.CheckPoliciesResponse response
        && response.term() == term.number()) {
      replication.agreement().handleResponse(sender, response);
    } else if (message instanceof MemberMessage.LeaveRequest request
        && request.term() == term.number()) {
      loop.handleLeaveRequest(sender, request.instance());
    } else if (message instanceof MemberMessage.Resync) {
      admission.sendStatus(sender);
    }
  }
}
