package io.rulemaker.membership.voter;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.Voting;
import io.rulemaker.membership.core.ClientRequests;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.leader.Leadership;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.voter.MemberState.Follower;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Answers the commands of this member's clients, or passes them to the leader. */
final class ClientHandler {
  private static final String SELF_FENCING_MESSAGE =
      "A Kafka outage can reset healthy nodes, because they fence themselves without quorum. To"
          + " prevent that, use fence devices, run 'rulemaker cluster watchdog disable' and unset"
          + " no-quorum-policy";
  private static final String ISOLATED_MESSAGE =
      "this node is isolated: it cannot reach the message brokers";

  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final WitnessVote witness;
  private final StatusReplica replica;
  private final LocalActions localActions;
  private final ClientRequests requests;
  private final QuorumState state;
  private final Recovery recovery;
  private final StepDown stepDown;
  private final DisasterRecovery disasterRecovery;

  ClientHandler(
      MemberContext member,
      QuorumState state,
      Recovery recovery,
      StepDown stepDown,
      Campaigner campaigner) {
    this.self = member.self();
    this.out = member.out();
    this.disk = member.disk();
    this.view = member.view();
    this.witness = member.witness();
    this.replica = member.replica();
    this.localActions = member.localActions();
    this.requests = member.requests();
    this.state = state;
    this.recovery = recovery;
    this.stepDown = stepDown;
    this.disasterRecovery =
        new DisasterRecovery(
            self, out, disk, view, member.quorum(), witness, state, recovery, campaigner, stepDown);
  }

  void handle(long request, Command command) {
    if (command instanceof Command.Query) {
      out.add(
          new MemberOutput.BuildReply(
              captureState(new Voting(recovery.members(), witness.verdict())),
              reply -> new MemberOutput.ClientResponse(request, reply)));
    } else if (command instanceof Command.Recover recover) {
      disasterRecovery.run(recover.lost(), reply -> requests.reply(request, reply));
    } else if (command.requestsShutdownOf(self.name())
        || command.equals(new Command.Leave(self.name()))) {
      shutDown(request, command);
    } else {
      passToLeader(request, command);
    }
  }

  private void shutDown(long request, Command command) {
    if (disk.isRecovering() && state.current().votedFor() == null) {
      // Exit now. Stopping the resources needs a leader, but a recovering member cannot elect
      // itself, and no other leader may ever appear.
      requests.reply(request, new Reply.Done(self.name() + " is shutting down immediately"));
      boolean neverConfigured = disk.durable().writtenIn() == 0;
      stepDown.stop(
          neverConfigured && localActions.runsNothing(), "it is recovering and has no leader");
      return;
    }
    if (command instanceof Command.Leave) {
      requests.whenDone(request, this::beginShutdown);
    } else {
      beginShutdown();
    }
    passToLeader(request, command);
  }

  private void beginShutdown() {
    self.requestShutdown();
    out.timer(Timers.ESCALATION, self.options(disk.cib()).shutdownEscalationMs());
  }

  private void passToLeader(long request, Command command) {
    if (state.leadership() != null) {
      state.leadership().commands().handle(command, requests.register(request, command));
    } else if (state.follower() != null) {
      requests.forward(request, command, state.follower().leader());
    } else {
      String reason =
          view.isIsolated()
              ? ISOLATED_MESSAGE + "; try again when it has reconnected"
              : "the connected members " + view.members() + " have no leader yet; try again";
      requests.reply(request, new Reply.Refused(Reply.Kind.NO_LEADER, reason));
    }
  }

  /** Captures the cluster state as seen by this member. The result copies the CIB on any thread. */
  Supplier<Reply.State> captureState(Voting voting) {
    Leadership leading = state.leadership();
    Supplier<Element> configured =
        leading != null ? leading.captureConfiguration() : disk.cib()::copy;
    StatusSnapshot status = replica.copy();
    Reply.State summary = stateWithoutCib(voting);
    return () -> summary.with(StatusReplica.addStatus(configured.get(), status), summary.notes());
  }

  private Reply.State stateWithoutCib(Voting voting) {
    Leadership leading = state.leadership();
    Follower following = state.follower();

    String leader = null;
    long term = 0;
    boolean settled = false;
    if (leading != null) {
      leader = self.name();
      term = leading.term().number();
      settled = leading.loop().isSettled();
    } else if (following != null && replica.term() == following.term()) {
      // Until the leader has sent its status, this member's copy is stale, as if there were no
      // leader.
      leader = following.leader();
      term = following.term();
      settled = replica.settled();
    }
    List<String> notes = new ArrayList<>(replica.notes());
    if (view.isIsolated()) {
      notes.add(ISOLATED_MESSAGE);
    } else if (view.isBrokered() && self.options(disk.cib()).selfFencesWithoutQuorum()) {
      notes.add(SELF_FENCING_MESSAGE);
    }
    return new Reply.State(
        self.name(),
        leader,
        term,
        state.isQuorate(),
        view.members(),
        settled,
        /* cib= */ null,
        notes,
        replica.fencings(),
        List.of(),
        List.of(),
        replica.findings(),
        voting,
        List.of());
  }
}
