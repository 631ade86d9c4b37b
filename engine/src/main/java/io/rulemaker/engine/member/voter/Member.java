package io.rulemaker.engine.member.voter;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.config.FailureTimeout;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.MemberInput;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.MemberSettings;
import io.rulemaker.engine.member.Participant;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.SelfFencing;
import io.rulemaker.engine.member.SelfFencing.Standing;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.Voting;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.core.EpochFilter;
import io.rulemaker.engine.member.election.Candidacy;
import io.rulemaker.engine.member.election.ElectionTimer;
import io.rulemaker.engine.member.election.FollowedLeader;
import io.rulemaker.engine.member.leader.CommandHandler;
import io.rulemaker.engine.member.leader.Leadership;
import io.rulemaker.engine.member.leader.PendingCommands;
import io.rulemaker.engine.member.status.StatusPublisher;
import io.rulemaker.engine.member.status.StatusReplica;
import io.rulemaker.engine.port.MemberDocument;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.value.Booleans;
import io.rulemaker.rules.PolicySet;
import java.util.List;

/**
 * A cluster member as a pure state machine that maps an input and the time to outputs.
 *
 * <p>A member is the leader ({@link Leadership}), a follower ({@link FollowedLeader}), or without a
 * leader and possibly a candidate ({@link Candidacy}). No two leaders of a cluster ever have the
 * same epoch, and a member rejects epochs lower than the one it promised, so a quorum follows at
 * most one of any two leaders.
 *
 * <p>Not thread-safe: steps must not run concurrently.
 */
public final class Member implements Participant {
  private final Core core;
  private final PendingCommands commands;
  private final ElectionTimer electionTimer;
  private final Role role;
  private final MessageHandler messages;
  private final EpochFilter epochs;

  /**
   * Creates a member from its persisted state.
   *
   * @param document the last persisted state; null on the first start
   */
  public Member(MemberSettings settings, PolicySet policies, MemberDocument document) {
    this.core = new Core(settings, policies, document);
    this.epochs = new EpochFilter(core.out);
    this.commands = new PendingCommands(core);
    this.electionTimer = new ElectionTimer(core);
    this.role = new Role(core, commands, electionTimer);
    this.messages = new MessageHandler(core, commands, role);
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
    StatusReplica known = member.core.status;
    new StatusPublisher(known, 1).begin(cib, known.copy(), true);
    if (Booleans.isTrue(cib.get("have-quorum"))) {
      member.core.votes.recordAllMembersSeen();
    }
    return member;
  }

  @Override
  public FailureTimeout failureTimeout() {
    return core.lease.timeout();
  }

  @Override
  public boolean leads() {
    return role.leading() != null && !core.cutOff();
  }

  @Override
  public boolean supersedesOtherLeaders() {
    return leads() && role.leading().term().hadQuorum();
  }

  @Override
  public SelfFencing selfFencing(long nowMs) {
    return new SelfFencing(core.watchdogs.mode(), standing(nowMs), failureTimeout());
  }

  private Standing standing(long nowMs) {
    Leadership leading = role.leading();
    FollowedLeader following = role.follower().following();
    boolean fenced;
    boolean quorate;
    if (leading != null) {
      fenced = leading.fencings().targets().contains(core.node());
      quorate = nowMs - core.nowMs() <= core.leaseMs() && leading.term().hasConfirmedQuorum();
    } else {
      fenced = following != null && following.fenced();
      quorate = following != null && following.untilMs() >= nowMs && following.quorate();
    }
    return fenced ? Standing.FENCED : quorate ? Standing.COUNTED_ON : Standing.ALONE;
  }

  @Override
  public List<MemberOutput> step(MemberInput input, long nowMs) {
    if (role.gone()) {
      return List.of();
    }
    core.begin(nowMs);
    try {
      advance(input);
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      failed(input, e);
    }
    return core.out.take();
  }

  private void advance(MemberInput input) {
    role.check();
    take(input);
    role.finishStep();
    core.alerts.look();
  }

  /** Handles an internal error during a step, and notifies the client whose command failed. */
  private void failed(MemberInput input, Throwable defect) {
    Reply answer = core.out.failed(core.settings.instance(), input, defect);
    if (input instanceof MemberInput.Asked asked) {
      commands.failed(asked.request(), answer);
    } else if (input instanceof MemberInput.Heard heard
        && heard.message() instanceof MemberMessage.Forward forward) {
      core.out.send(heard.sender(), new MemberMessage.Answered(forward.id(), answer));
    }
    role.failed(input);
  }

  private void take(MemberInput input) {
    if (input instanceof MemberInput.Viewed news) {
      role.viewed(news.view());
    } else if (input instanceof MemberInput.Outranked news) {
      role.resign(news.why());
    } else if (input instanceof MemberInput.Heard heard) {
      if (!heard.sender().equals(core.node()) && isPlausible(heard.sender(), heard.message())) {
        messages.take(heard.sender(), heard.message());
      }
    } else if (input instanceof MemberInput.WitnessAnswered news) {
      if (role.follower().following() != null) {
        core.witness.releaseAbandonedVote(news.answer());
      }
      if (epochs.accepts("the witness", news.answer(), EpochFilter.voterLimit(core.highestEpoch()))
          && core.witness.answered(news.answer())) {
        role.handleWitnessResponse();
      }
    } else if (input instanceof MemberInput.WatchdogArmed armed) {
      core.watchdogs.armed(armed.timeoutMs());
    } else if (input instanceof MemberInput.Stored stored) {
      core.disk.answered(stored.ticket(), null);
    } else if (input instanceof MemberInput.NotStored refused) {
      core.disk.answered(refused.ticket(), refused.why());
    } else if (input instanceof MemberInput.Decided answer) {
      role.ifLeading(leader -> leader.control().decided(answer));
    } else if (input instanceof MemberInput.Undecided answer) {
      role.ifLeading(leader -> leader.undecided(answer));
    } else if (input instanceof MemberInput.PoliciesLoaded news) {
      core.policiesLoaded(news);
      role.ifLeading(leader -> leader.control().policiesChanged());
    } else if (input instanceof MemberInput.PoliciesChecked answer) {
      core.handlePoliciesChecked(answer);
    } else if (input instanceof MemberInput.ShadowDecided news) {
      role.ifLeading(leader -> leader.handleShadowDecision(news));
    } else if (input instanceof MemberInput.SurvivalFound news) {
      role.ifLeading(leader -> leader.handleSurvivalResult(news));
    } else if (input instanceof MemberInput.Happened happened) {
      happened(happened);
    } else if (input instanceof MemberInput.Asked asked) {
      asked(asked.request(), asked.command());
    } else if (input instanceof MemberInput.ClockStepped stepped) {
      core.setWallOffsetMs(stepped.offsetMs());
      role.ifLeading(leader -> leader.control().clockStepped());
    } else if (input instanceof MemberInput.TimerFired fired) {
      role.timer(fired.timer());
    }
  }

  private boolean isPlausible(String sender, Message message) {
    long known = core.highestEpoch();
    long limit =
        core.votes(sender) ? EpochFilter.voterLimit(known) : EpochFilter.executorLimit(known);
    return epochs.accepts(sender, message, limit);
  }

  private void happened(MemberInput.Happened happened) {
    String about = null;
    if (happened.event() instanceof Event.FencingFinished fencing) {
      about = core.fenced(fencing);
    } else if (happened.event() instanceof Event.OperationFinished end) {
      core.underWay.remove(end.key().toString());
    }
    core.alerts.operation(happened.event());
    MemberMessage.Report report = core.reports.add(happened.event(), about, core.nowMs());
    Leadership leading = role.leading();
    FollowedLeader following = role.follower().following();
    if (leading != null) {
      leading.reports().take(core.node(), report);
    } else if (following != null) {
      core.out.send(following.leader(), report);
    }
  }

  private void asked(long request, Command command) {
    Leadership leading = role.leading();
    FollowedLeader following = role.follower().following();
    if (command instanceof Command.Query) {
      Voting voting = new Voting(role.recovery().members(), core.witness.verdict());
      core.out.add(
          new MemberOutput.Answer(request, commands.state(leading, following).with(voting)));
      return;
    }
    if (command instanceof Command.Recover) {
      new DisasterRecovery(core, role)
          .run(reply -> core.out.add(new MemberOutput.Answer(request, reply)));
      return;
    }
    if (command.requestsShutdownOf(core.node())
        && core.isRecovering()
        && !role.follower().isBound()) {
      // It cannot elect itself to stop its resources, and a leader may never appear.
      core.out.add(new MemberOutput.Answer(request, new Reply.Done(core.node() + " exits")));
      boolean neverConfigured = core.disk.durable().writtenIn() == 0;
      role.leave(neverConfigured && core.runsNothing(), "it is recovering and has no leader");
      return;
    }
    if (command.requestsShutdownOf(core.node())) {
      core.leave();
      core.out.timer(Timers.ESCALATION, electionTimer.escalationMs());
    }
    if (leading != null) {
      commands.handle(request, command, new CommandHandler(core, leading));
    } else if (following != null) {
      commands.forward(request, command, following.leader());
    } else {
      commands.refuse(request);
    }
  }
}
