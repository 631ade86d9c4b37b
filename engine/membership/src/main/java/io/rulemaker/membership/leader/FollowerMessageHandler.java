package io.rulemaker.membership.leader;

import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.configuration.ExecutorAccess;
import io.rulemaker.membership.core.DuplicateFilter;
import io.rulemaker.membership.core.ExecutorTerms;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.control.PolicySelector;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Handles the messages that a leader receives from members and executors. */
public final class FollowerMessageHandler {
  private final Outbox out;
  private final MemberView view;
  private final DuplicateFilter forwarded;
  private final ExecutorTerms executorTerms;
  private final LeaderController control;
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

  /** The executors that were reported for an implausible message. */
  private final Set<String> distrusted = new HashSet<>();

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
    this.executorTerms = leader.member().executorTerms();
    this.control = leader.control();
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
    if (!view.isMember(sender) && ExecutorQuota.isOversized(message, control.cib())) {
      distrust(
          sender,
          "is ignored because it lists far more resources than are configured. Check that host for a compromise, and reboot it");
    } else if (message instanceof MemberMessage.HeartbeatResponse response) {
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
      handleHigherTerm(sender, registration.term());
    } else if (term.followers().executors().contains(sender)) {
      partition.drop(List.of(sender)); // It follows the leader of another partition.
    }
  }

  /** Handles an executor that rejects this leader. The next term will be higher than its own. */
  private void handleHigherTerm(String executor, long accepted) {
    view.observeTerm(accepted);
    if (!term.hasConfirmedQuorum()) {
      return; // This leader may have been replaced. If not, the executor repeats its request.
    }
    if (executorTerms.tryBelieve(executor)) {
      partition.requestNewTerm();
    } else {
      distrust(
          executor,
          "rejects the leader because it claims to have accepted the higher term "
              + accepted
              + ". If that host is not compromised, restart the service on the leader");
    }
  }

  private void distrust(String executor, String problem) {
    if (distrusted.add(executor)) {
      control.note(
          "Executor '" + executor + "' " + problem, () -> view.executors().contains(executor));
      loop.publish();
    }
  }

  private void handleCommand(String sender, MemberMessage.ForwardRequest request) {
    Consumer<Reply> client =
        reply -> out.send(sender, new MemberMessage.ForwardResponse(request.id(), reply));
    Optional<Reply> denial =
        view.isMember(sender) ? Optional.empty() : executorDenial(sender, request.command());
    denial.ifPresentOrElse(client, () -> commands.handle(request.command(), client));
  }

  private Optional<Reply> executorDenial(String executor, Command command) {
    return ExecutorAccess.denial(executor, command)
        .or(
            () ->
                ExecutorQuota.attributeDenial(
                    command, control.cib(), commands.dampening().pendingOf(executor)));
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
    } else if (message instanceof MemberMessage.SnapshotProbeResponse response
        && response.term() == term.number()) {
      term.snapshots().handleProbeResponse(sender, response.number());
    } else if (message instanceof MemberMessage.Resync) {
      admission.sendStatus(sender);
    }
  }
}
