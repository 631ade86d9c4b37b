package io.rulemaker.membership.voter;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.SelfFencing;
import io.rulemaker.membership.SelfFencing.Standing;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.Voting;
import io.rulemaker.membership.core.AlertSource;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.DuplicateFilter;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.LocalPolicies;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.Reports;
import io.rulemaker.membership.core.TermFilter;
import io.rulemaker.membership.core.Watchdogs;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.leader.Leadership;
import io.rulemaker.membership.status.StatusPublisher;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.voter.MemberState.Follower;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.config.FailureTimeout;
import java.util.List;

/**
 * A cluster member as a pure state machine that maps an input and the time to outputs.
 *
 * <p>{@link QuorumState} lists the states of a member. No two leaders of a cluster ever have the
 * same term, and a member rejects terms lower than the one it voted in, so a quorum follows at most
 * one of any two leaders.
 *
 * <p>Not thread-safe: steps must not run concurrently.
 */
public final class Member implements Participant {
  private static final long DEFAULT_ESCALATION_MS = 20 * 60_000L;

  private final Outbox out = new Outbox();
  private final StatusReplica replica = new StatusReplica();
  private final QuorumState state = new QuorumState();
  private final TermFilter terms = new TermFilter(out);
  private final Disk disk;
  private final LocalNode self;
  private final MemberView view;
  private final Quorum quorum;
  private final WitnessVote witness;
  private final Watchdogs watchdog;
  private final Reports localReports;
  private final LocalActions localActions;
  private final LocalPolicies localPolicies;
  private final AlertSource alerts;
  private final PendingCommands commands;
  private final Role role;
  private final MessageHandler messages;
  private final DisasterRecovery disasterRecovery;

  /**
   * Creates a member from its persisted state.
   *
   * @param document the last persisted state; null on the first start
   */
  public Member(MemberSettings settings, PolicySet rules, MemberDocument document) {
    disk = new Disk(out, usable(document));
    self = new LocalNode(settings, out, disk.durable().cib());
    view = new MemberView(self, out, disk);
    quorum = new Quorum(self, view, rules);
    quorum.adopt(disk.durable());
    witness = new WitnessVote(self, out, disk, view, quorum);
    watchdog = new Watchdogs(self, disk, quorum, witness);
    localReports = new Reports(self.name(), self.instance());
    localActions = new LocalActions(out, view, replica);
    localPolicies = new LocalPolicies(out);
    alerts = new AlertSource(self, out, view, replica);
    commands = new PendingCommands(self, out, disk, view, replica);
    DuplicateFilter forwarded = new DuplicateFilter();
    Leadership.Factory leaderships =
        (won, campaign) ->
            new Leadership(
                self,
                out,
                disk,
                view,
                quorum,
                witness,
                watchdog,
                replica,
                localReports,
                localActions,
                localPolicies,
                alerts,
                rules,
                forwarded,
                won,
                campaign);
    VoteRequestHandler votes =
        new VoteRequestHandler(
            self, out, disk, view, quorum, replica, localReports, localActions, state);
    LeaderMessageHandler leaderMessages =
        new LeaderMessageHandler(
            self,
            out,
            disk,
            quorum,
            witness,
            watchdog,
            replica,
            localReports,
            localActions,
            localPolicies);
    role =
        new Role(
            self,
            out,
            disk,
            view,
            quorum,
            witness,
            replica,
            localActions,
            localPolicies,
            state,
            commands,
            votes,
            leaderMessages,
            leaderships);
    messages =
        new MessageHandler(
            self, out, disk, view, quorum, replica, state, commands, leaderMessages, role);
    disasterRecovery = new DisasterRecovery(self, out, disk, view, quorum, witness, state, role);
  }

  private static MemberDocument usable(MemberDocument document) {
    if (document != null && document.cib() != null) {
      return document;
    }
    // An empty disk may be a new one or a wiped one; only the other members can tell.
    return new MemberDocument(document == null ? 0 : document.promised(), 0, emptyCib(), true);
  }

  private static Element emptyCib() {
    Element cib =
        new Element("cib")
            .set("validate-with", SchemaUpgrade.LATEST_SCHEMA)
            .set("admin_epoch", "0")
            .set("epoch", "0")
            .set("num_updates", "0");
    Element configuration = cib.add(new Element("configuration"));
    List.of("crm_config", "nodes", "resources", "constraints")
        .forEach(section -> configuration.add(new Element(section)));
    return cib;
  }

  /**
   * Creates a member that resumes from a recorded cluster, including its last known status.
   *
   * @param cib the recorded configuration and status
   */
  public static Member resumed(MemberSettings settings, PolicySet policies, Element cib) {
    Element configured = cib.copy();
    configured.children("status").forEach(Element::detach);
    Member member = new Member(settings, policies, new MemberDocument(0, 0, configured));
    StatusReplica known = member.replica;
    new StatusPublisher(known, 1).begin(cib, known.copy(), true);
    if (Booleans.isTrue(cib.get("have-quorum"))) {
      member.quorum.counter().recordAllMembersSeen();
    }
    return member;
  }

  @Override
  public FailureTimeout failureTimeout() {
    return self.lease().timeout();
  }

  @Override
  public boolean leads() {
    return state.leadership() != null && !view.isIsolated();
  }

  @Override
  public boolean supersedesOtherLeaders() {
    return leads() && state.leadership().term().hadQuorum();
  }

  @Override
  public SelfFencing selfFencing(long nowMs) {
    return new SelfFencing(watchdog.mode(), standing(nowMs), failureTimeout());
  }

  private Standing standing(long nowMs) {
    Leadership leading = state.leadership();
    Follower following = state.follower();
    boolean fenced;
    boolean quorate;
    if (leading != null) {
      fenced = leading.fencings().targets().contains(self.name());
      quorate = nowMs - self.nowMs() <= self.leaseMs() && leading.term().hasConfirmedQuorum();
    } else {
      fenced = following != null && following.fenced();
      quorate = following != null && following.untilMs() >= nowMs && following.quorate();
    }
    return fenced ? Standing.FENCED : quorate ? Standing.COUNTED_ON : Standing.ALONE;
  }

  @Override
  public List<MemberOutput> step(MemberInput input, long nowMs) {
    if (role.isStopped()) {
      return List.of();
    }
    self.beginStep(nowMs);
    try {
      advance(input);
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      handleFailedStep(input, e);
    }
    return out.take();
  }

  private void advance(MemberInput input) {
    role.beginStep();
    handleInput(input);
    role.finishStep();
    alerts.detectChanges();
  }

  /** Handles an internal error during a step, and notifies the client whose command failed. */
  private void handleFailedStep(MemberInput input, Throwable defect) {
    Reply answer = out.failed(self.instance(), input, defect);
    if (input instanceof MemberInput.ClientRequest handleClientRequest) {
      commands.failed(handleClientRequest.request(), answer);
    } else if (input instanceof MemberInput.MessageReceived received
        && received.message() instanceof MemberMessage.ForwardRequest forward) {
      out.send(received.sender(), new MemberMessage.ForwardResponse(forward.id(), answer));
    }
    role.handleFailedStep(input);
  }

  private void handleInput(MemberInput input) {
    if (input instanceof MemberInput.ViewChanged event) {
      role.handleView(event.view());
    } else if (input instanceof MemberInput.Outranked event) {
      role.resign(event.reason());
    } else if (input instanceof MemberInput.MessageReceived received) {
      if (!received.sender().equals(self.name())
          && isPlausible(received.sender(), received.message())) {
        messages.handle(received.sender(), received.message());
      }
    } else if (input instanceof MemberInput.WitnessResponded event) {
      if (state.follower() != null) {
        witness.releaseAbandonedVote(event.response());
      }
      if (terms.accepts("the witness", event.response(), TermFilter.voterLimit(view.highestTerm()))
          && witness.handleResponse(event.response())) {
        role.handleWitnessResponse();
      }
    } else if (input instanceof MemberInput.WatchdogArmed armed) {
      watchdog.armed(armed.timeoutMs());
    } else if (input instanceof MemberInput.Stored stored) {
      completeWrite(stored.writeId(), null);
    } else if (input instanceof MemberInput.StoreFailed refused) {
      completeWrite(refused.writeId(), refused.reason());
    } else if (input instanceof MemberInput.Decided answer) {
      role.ifLeading(leader -> leader.loop().handleDecision(answer));
    } else if (input instanceof MemberInput.DecisionFailed answer) {
      role.ifLeading(leader -> leader.loop().handleFailedDecision(answer));
    } else if (input instanceof MemberInput.PoliciesLoaded event) {
      localPolicies.handleLoaded(event);
      role.ifLeading(leader -> leader.loop().handlePoliciesLoaded());
    } else if (input instanceof MemberInput.PoliciesChecked answer) {
      localPolicies.handleChecked(answer);
    } else if (input instanceof MemberInput.ShadowDecided event) {
      role.ifLeading(leader -> leader.handleShadowDecision(event));
    } else if (input instanceof MemberInput.SurvivalFound event) {
      role.ifLeading(leader -> leader.handleSurvivalResult(event));
    } else if (input instanceof MemberInput.LocalEvent handleLocalEvent) {
      handleLocalEvent(handleLocalEvent);
    } else if (input instanceof MemberInput.ClientRequest handleClientRequest) {
      handleClientRequest(handleClientRequest.request(), handleClientRequest.command());
    } else if (input instanceof MemberInput.ClockStepped stepped) {
      self.setWallOffsetMs(stepped.offsetMs());
      role.ifLeading(leader -> leader.loop().handleClockStep());
    } else if (input instanceof MemberInput.TimerFired fired) {
      role.handleTimer(fired.timer());
    }
  }

  private void completeWrite(long writeId, String problem) {
    for (Disk.Callback callback : disk.complete(writeId, problem)) {
      callback.done(problem);
      role.ifLeading(Leadership::handleLocalWrite);
    }
  }

  private boolean isPlausible(String sender, Message message) {
    long known = view.highestTerm();
    long limit =
        view.isMember(sender) ? TermFilter.voterLimit(known) : TermFilter.executorLimit(known);
    return terms.accepts(sender, message, limit);
  }

  private void handleLocalEvent(MemberInput.LocalEvent handleLocalEvent) {
    String targetInstance = localActions.finish(handleLocalEvent.event());
    alerts.operation(handleLocalEvent.event());
    MemberMessage.Report report =
        localReports.add(handleLocalEvent.event(), targetInstance, self.nowMs());
    Leadership leading = state.leadership();
    Follower following = state.follower();
    if (leading != null) {
      leading.messages().handle(self.name(), report);
    } else if (following != null) {
      out.send(following.leader(), report);
    }
  }

  private void handleClientRequest(long request, Command command) {
    Leadership leading = state.leadership();
    Follower following = state.follower();
    if (command instanceof Command.Query) {
      Voting voting = new Voting(role.recovery().members(), witness.verdict());
      out.add(new MemberOutput.ClientResponse(request, commands.state(state).with(voting)));
      return;
    }
    if (command instanceof Command.Recover) {
      disasterRecovery.run(reply -> out.add(new MemberOutput.ClientResponse(request, reply)));
      return;
    }
    if (command.requestsShutdownOf(self.name())
        && disk.isRecovering()
        && state.current().votedFor() == null) {
      // It cannot elect itself to stop its resources, and a leader may never appear.
      out.add(new MemberOutput.ClientResponse(request, new Reply.Done(self.name() + " exits")));
      boolean neverConfigured = disk.durable().writtenIn() == 0;
      role.stop(
          neverConfigured && localActions.runsNothing(), "it is recovering and has no leader");
      return;
    }
    if (command.requestsShutdownOf(self.name())) {
      self.requestShutdown();
      out.timer(
          Timers.ESCALATION,
          self.options(disk.durable().cib())
              .durationMs("shutdown-escalation", DEFAULT_ESCALATION_MS));
    }
    if (leading != null) {
      commands.handle(request, command, leading.commands());
    } else if (following != null) {
      commands.forward(request, command, following.leader());
    } else {
      commands.reject(request);
    }
  }
}
