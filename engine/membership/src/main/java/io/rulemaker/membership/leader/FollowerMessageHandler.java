package io.rulemaker.membership.leader;

import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.configuration.ExecutorAccess;
import io.rulemaker.membership.core.DuplicateFilter;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.PolicySelector;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.Term;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Handles the messages that a leader receives from members and executors. */
public final class FollowerMessageHandler {
  private final Outbox out;
  private final MemberView view;
  private final DuplicateFilter forwarded;
  private final Term term;
  private final PolicySelector policies;
  private final WatchdogPromises promises;
  private final Replication replication;
  private final ControlLoop loop;
  private final Partition partition;
  private final ReportHandler reports;
  private final FollowerAdmission admission;
  private final Readmission readmission;
  private final CommandHandler commands;

  FollowerMessageHandler(
      LeaderContext leader,
      Replication replication,
      ControlLoop loop,
      Partition partition,
      ReportHandler reports,
      FollowerAdmission admission,
      CommandHandler commands) {
    this.out = leader.member().out();
    this.view = leader.member().view();
    this.forwarded = leader.member().forwarded();
    this.term = leader.term();
    this.policies = leader.policies();
    this.promises = leader.promises();
    this.replication = replication;
    this.loop = loop;
    this.partition = partition;
    this.reports = reports;
    this.admission = admission;
    this.readmission =
        new Readmission(
            out, leader.member().quorum(), term, leader.committed(), replication, partition);
    this.commands = commands;
  }

  /** Handles a message, unless it is for another term or its sender is unknown. */
  public void handle(String sender, Message message) {
    if (message instanceof MemberMessage.HeartbeatResponse response) {
      if (response.term() == term.number()) {
        handleHeartbeatResponse(sender, response);
      }
    } else if (message instanceof MemberMessage.Report report) {
      reports.handle(sender, report);
    } else if (message instanceof MemberMessage.RegisterExecutor registration) {
      handleRegistration(sender, registration);
    } else if (message instanceof MemberMessage.ForwardRequest request) {
      if (term.followers().has(sender) && forwarded.isNew(sender, request)) {
        handleCommand(sender, request);
      }
    } else if (term.followers().has(sender)) {
      handleFollowerMessage(sender, message);
    }
  }

  private void handleRegistration(String sender, MemberMessage.RegisterExecutor registration) {
    if (registration.term() <= term.number()) {
      admission.admit(sender, registration);
    } else if (term.quorate()) {
      // The executor has accepted a higher term and rejects this leader, so start a new term.
      view.observeTerm(registration.term());
      partition.requestNewTerm();
    } else if (term.followers().executors().contains(sender)) {
      partition.drop(List.of(sender)); // It follows the leader of another partition.
    }
  }

  private void handleCommand(String sender, MemberMessage.ForwardRequest request) {
    Consumer<Reply> client =
        reply -> out.send(sender, new MemberMessage.ForwardResponse(request.id(), reply));
    Optional<Reply> denial =
        view.isMember(sender) ? Optional.empty() : ExecutorAccess.denial(sender, request.command());
    denial.ifPresentOrElse(client, () -> commands.handle(request.command(), client));
  }

  private void handleHeartbeatResponse(String sender, MemberMessage.HeartbeatResponse response) {
    boolean wasSoleWriter = replication.isSoleWriter();
    term.followers().recordResponse(sender, response);
    if (!wasSoleWriter && replication.isSoleWriter()) {
      term.whenLeaseValid(loop::advanceReplication);
    }
    readmission.handleResponse(sender, response);
    if (term.resumeIfConfirmed()) {
      loop.catchUp();
    }
    promises.recordResponse(sender, response).ifPresent(loop::submitPromise);
    policies.usableBy(sender, response.policyProblem());
    if (response.migrationTarget()
        && term.heartbeats().acknowledgeMigration(sender, response.sentMs())) {
      term.whenLeaseValid(loop::updateRegistry);
    }
  }

  private void handleFollowerMessage(String sender, Message message) {
    if (message instanceof MemberMessage.ReplicateResponse response
        && response.term() == term.number()) {
      if (replication.progress().recordWrite(sender, response.number(), response.problem())) {
        loop.commitIfStored();
      }
    } else if (message instanceof MemberMessage.CheckPoliciesResponse response
        && response.term() == term.number()) {
      replication.agreement().handleResponse(sender, response);
    } else if (message instanceof MemberMessage.LeaveRequest request
        && request.term() == term.number()) {
      loop.handleLeaveRequest(sender, request.instance(), request.holds());
    } else if (message instanceof MemberMessage.Resync) {
      admission.sendStatus(sender);
    }
  }
}
