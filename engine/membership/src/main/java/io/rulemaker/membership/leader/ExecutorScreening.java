package io.rulemaker.membership.leader;

import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.configuration.ExecutorAccess;
import io.rulemaker.membership.core.ExecutorTerms;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the claims and commands of executors, which may be compromised. */
final class ExecutorScreening {
  private final MemberView view;
  private final ExecutorTerms executorTerms;
  private final Term term;
  private final LeaderController control;
  private final ControlLoop loop;
  private final Partition partition;
  private final ExecutorAdmission admission;
  private final Dampening dampening;

  /** The executors that were reported for an implausible message. */
  private final Set<String> distrusted = new HashSet<>();

  ExecutorScreening(
      LeaderContext leader,
      ControlLoop loop,
      Partition partition,
      ExecutorAdmission admission,
      Dampening dampening) {
    this.view = leader.member().view();
    this.executorTerms = leader.member().executorTerms();
    this.term = leader.term();
    this.control = leader.control();
    this.loop = loop;
    this.partition = partition;
    this.admission = admission;
    this.dampening = dampening;
    leader.member().self().tables().addForTerm(distrusted);
  }

  /** Returns whether a message must be ignored because an executor has made it too large. */
  boolean rejects(String sender, Message message) {
    boolean oversized = !view.isMember(sender) && ExecutorQuota.isOversized(message, control.cib());
    if (oversized) {
      distrust(
          sender,
          "is ignored because it lists far more resources than are configured. Check that host for a compromise, and reboot it");
    }
    return oversized;
  }

  /** Returns the rejection of a command that its sender may not run. */
  Optional<Reply> denial(String sender, Command command) {
    if (view.isMember(sender)) {
      return Optional.empty();
    }
    return ExecutorAccess.denial(sender, command)
        .or(
            () ->
                ExecutorQuota.attributeDenial(command, control.cib(), dampening.pendingOf(sender)));
  }

  void handleRegistration(String sender, MemberMessage.RegisterExecutor registration) {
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
}
