package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.core.DuplicateFilter;
import io.rulemaker.engine.member.core.MemberView;
import io.rulemaker.engine.member.core.Outbox;
import io.rulemaker.engine.member.leader.control.PolicySetSelector;
import io.rulemaker.engine.member.leader.executors.RegisteredExecutors;
import io.rulemaker.engine.member.leader.registry.WatchdogPromises;
import io.rulemaker.engine.member.leader.replication.Replication;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.port.Message;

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
    if (message instanceof MemberMessage.Alive response) {
      if (response.epoch() == term.epoch()) {
        handleHeartbeatResponse(sender, response);
      }
    } else if (message instanceof MemberMessage.Report report) {
      reports.take(sender, report);
    } else if (message instanceof MemberMessage.Attend registration) {
      if (registration.epoch() > term.epoch()) {
        view.observeTerm(registration.epoch()); // it has accepted a term that has no leader
        partition.campaign().run();
      } else {
        executors.registerExecutor(sender, registration);
      }
    } else if (message instanceof MemberMessage.Forward request) {
      if ((registered.has(sender) || term.followers().has(sender))
          && forwarded.isNew(sender, request)) {
        commands.handle(
            request.command(),
            reply -> out.send(sender, new MemberMessage.Answered(request.id(), reply)));
      }
    } else if (term.followers().has(sender)) {
      handleFollowerMessage(sender, message);
    }
  }

  private void handleHeartbeatResponse(String sender, MemberMessage.Alive response) {
    term.followers().alive(sender, response);
    readmission.reported(sender, response);
    if (term.resumeIfConfirmed()) {
      loop.catchUp();
    }
    promises.recordResponse(sender, response).ifPresent(loop::submitPromise);
    policies.usableBy(sender, response.policyProblem());
  }

  private void handleFollowerMessage(String sender, Message message) {
    if (message instanceof MemberMessage.StoredBy response && response.epoch() == term.epoch()) {
      if (replication.copies().storedBy(sender, response.number(), response.problem())) {
        loop.commitIfStored();
      }
    } else if (message instanceof MemberMessage.PoliciesChecked response
        && response.epoch() == term.epoch()) {
      replication.agreement().answered(sender, response);
    } else if (message instanceof MemberMessage.Farewell request
        && request.epoch() == term.epoch()) {
      loop.handleLeaveRequest(sender, request.instance());
    } else if (message instanceof MemberMessage.Resync) {
      admission.sendStatus(sender);
    }
  }
}
