package io.rulemaker.membership.voter;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.SelfFencing;
import io.rulemaker.controller.port.SelfFencing.Standing;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.TermFilter;
import io.rulemaker.membership.election.Candidacy;
import io.rulemaker.membership.leader.Leadership;
import io.rulemaker.membership.leader.LeadershipFactory;
import io.rulemaker.membership.status.StatusPublisher;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.voter.MemberState.Follower;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.OptionsReader;
import io.rulemaker.scheduler.fence.FencingDigest;
import io.rulemaker.scheduler.model.Holder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cluster member as a pure state machine that maps an input and the time to outputs.
 *
 * <p>{@link QuorumState} lists the states of a member. No two leaders of a cluster ever have the
 * same term, and a member rejects terms lower than the term of its last vote, so two leaders cannot
 * be followed by the same quorum.
 *
 * <p>Not thread-safe: steps must not run concurrently.
 */
public final class Member implements Participant {
  private final QuorumState state = new QuorumState();
  private final MemberContext member;
  private final LocalNode self;
  private final Outbox out;
  private final TermFilter terms;
  private final StepDown stepDown;
  private final ElectionHandler elections;
  private final Role role;
  private final ViewHandler views;
  private final SilentNodes silence;
  private final ClientHandler clients;
  private final MessageHandler messages;
  private final MemberInvariants invariants;

  /**
   * Until when the last heartbeat lets this member feed its watchdog. This outlasts the loss of the
   * leader, because an election cannot end sooner if that loss is detected early.
   */
  private long countedOnUntilMs = Long.MIN_VALUE;

  /** Creates a member from its last persisted state, which is null on the first start. */
  public Member(MemberSettings settings, PolicySet rules, @Nullable MemberDocument document) {
    member = MemberContext.create(settings, rules, usable(document));
    self = member.self();
    out = member.out();
    terms = new TermFilter(out);
    self.tables().add(terms.reportedSenders());
    member.localActions().rule().readStandingFrom(this::standing);
    Candidacy candidacy = new Candidacy(member);
    stepDown = new StepDown(member, state, candidacy.timer());
    Campaigner campaigner = new Campaigner(member, state, candidacy);
    Recovery recovery = new Recovery(member, campaigner);
    LeaderMessageHandler leaderMessages = new LeaderMessageHandler(member);
    LeadershipFactory leaderships = new LeadershipFactory(member, campaigner);
    MemberView view = member.view();
    Quorum quorum = member.quorum();
    elections =
        new ElectionHandler(out, view, quorum, state, candidacy, campaigner, stepDown, leaderships);
    role = new Role(member, state, leaderMessages, elections, recovery);
    views = new ViewHandler(member, state, elections, recovery, role);
    silence = new SilentNodes(member, state, this::handleView);
    invariants = new MemberInvariants(self, member.disk(), view, member.replica(), state);
    clients = new ClientHandler(member, state, recovery, stepDown, campaigner);
    messages =
        new MessageHandler(
            self,
            out,
            member.disk(),
            view,
            quorum,
            member.requests(),
            state,
            clients,
            leaderMessages,
            elections,
            recovery,
            stepDown,
            role,
            silence);
  }

  private static MemberDocument usable(@Nullable MemberDocument document) {
    if (document != null && document.cib() != null) {
      return document;
    }
    // The disk may be empty because the node is new or because its data was lost. Only the other
    // members know which, so start as a recovering member without a vote.
    return new MemberDocument(document == null ? 0 : document.promised(), 0, emptyCib(), true);
  }

  /** Returns the CIB of a cluster that has never been configured. */
  public static Element emptyCib() {
    Element cib =
        new Element("cib")
            .set("validate-with", SchemaUpgrade.LATEST_SCHEMA)
            .set("admin_epoch", "0")
            .set("epoch", "0")
            .set("num_updates", "0");
    Element configuration = cib.add(new Element("configuration"));
    List.of("crm_config", "nodes", "resources", "constraints")
        .forEach(section -> configuration.add(new Element(section)));
    // If all disks are empty, this becomes the configuration of a new cluster.
    configuration
        .add(new Element("rsc_defaults"))
        .add("meta_attributes", "rsc-options")
        .addPair("rsc-options-resource-stickiness", "resource-stickiness", "1");
    return cib;
  }

  /**
   * Creates a member that resumes from a recorded cluster, including its last known status.
   *
   * @param cib the recorded configuration and status
   */
  public static Member resumed(MemberSettings settings, PolicySet policies, Element cib) {
    Element configured = cib.copy().set(Holder.REPORTED, null);
    configured.children("status").forEach(Element::detach);
    Member resumed = new Member(settings, policies, new MemberDocument(0, 0, configured));
    StatusReplica replica = resumed.member.replica();
    new StatusPublisher(replica, 1).begin(cib, replica.copy(), true);
    if (Booleans.isTrue(cib.get("have-quorum"))) {
      resumed.member.quorum().counter().recordAllMembersSeen();
    }
    return resumed;
  }

  @Override
  public void setWallOffsetMs(long offsetMs) {
    self.setWallOffsetMs(offsetMs);
  }

  @Override
  public LossDetection lossDetection() {
    return self.lease().timeout();
  }

  @Override
  public Optional<String> currentLeader() {
    return state.leadership() != null
        ? Optional.of(member.self().name())
        : Optional.ofNullable(state.follower()).map(MemberState.Follower::leader);
  }

  @Override
  public boolean isQuorate() {
    return state.isQuorate();
  }

  /** Returns the CIB of a leader's controller, to check its replicas. It must not be modified. */
  public Optional<Element> workingCib() {
    return Optional.ofNullable(state.leadership()).map(leader -> leader.context().control().cib());
  }

  @Override
  public Reply.Findings findings() {
    return member.replica().findings();
  }

  @Override
  public boolean leads() {
    return state.leadership() != null && !member.view().isIsolated();
  }

  @Override
  public boolean supersedesOtherLeaders() {
    return leads() && requireNonNull(state.leadership()).term().hadQuorum();
  }

  @Override
  public SelfFencing selfFencing(long nowMs) {
    return new SelfFencing(
        member.watchdog().mode(),
        standing(nowMs),
        countedOnUntilMs == Long.MIN_VALUE ? Long.MAX_VALUE : Math.max(0, nowMs - countedOnUntilMs),
        member.localActions().holdings().isActivating(),
        self.lease().promised());
  }

  @Override
  public SelfFencing.Mode selfFencingMode(long nowMs) {
    return member.watchdog().mode();
  }

  private Standing standing(long nowMs) {
    Leadership leading = state.leadership();
    Follower following = state.follower();
    boolean fenced = following != null && following.fenced();
    boolean quorate = nowMs <= countedOnUntilMs;
    if (leading != null) {
      fenced = leading.fencings().targets().contains(self.name());
      quorate |= leading.term().hasStandingAt(nowMs);
    }
    return fenced ? Standing.FENCED : quorate ? Standing.COUNTED_ON : Standing.ALONE;
  }

  @Override
  public List<MemberOutput> step(MemberInput input, long nowMs) {
    if (stepDown.isStopped()) {
      return List.of();
    }
    self.beginStep(nowMs);
    Follower before = state.follower();
    member.contacts().recordRole(state.leadership() != null);
    try {
      silence.arm();
      role.beginStep();
      handleInput(input);
      updateSelfFencing();
      invariants.check();
      role.finishStep();
      silence.arm();
      member.alerts().detectChanges();
      self.tables().sweep(nowMs, member::existingNodes);
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      handleFailedStep(input, e);
    }
    member.contacts().recordRole(state.leadership() != null);
    Follower following = state.follower();
    if (following != null
        && !following.equals(before)
        && following.quorate()
        && !following.fenced()) {
      countedOnUntilMs = following.leaseUntilMs();
    }
    return out.take();
  }

  /**
   * Handles an internal error during a step, and notifies the client whose command failed. After a
   * violated invariant, the state that it concerns must be discarded. A leader does that by
   * resigning; any other member has to exit, and starts again from its disk.
   */
  private void handleFailedStep(MemberInput input, Throwable defect) {
    boolean exits =
        defect instanceof Invariant.ViolationException
            && state.leadership() == null
            && !stepDown.isStopped();
    if (exits) {
      out.discard();
    }
    Reply answer = out.failed(self.instance(), input, defect);
    if (input instanceof MemberInput.ClientRequest client) {
      member.requests().reply(client.request(), answer);
    } else if (input instanceof MemberInput.MessageReceived received
        && received.message() instanceof MemberMessage.ForwardRequest forward) {
      out.send(received.sender(), new MemberMessage.ForwardResponse(forward.id(), answer));
    }
    if (exits) {
      stepDown.stop(false, Invariant.EXIT_REASON);
    } else {
      role.handleFailedStep(input);
    }
  }

  private void handleInput(MemberInput input) {
    if (input instanceof MemberInput.ViewChanged event) {
      silence.handleView(event.view());
    } else if (input instanceof MemberInput.PowerQueried answer) {
      silence.handleAnswer(answer);
    } else if (input instanceof MemberInput.Outranked event) {
      stepDown.resign(event.reason());
    } else if (input instanceof MemberInput.DeciderUnavailable event) {
      stepDown.resignIfReplaceable("this node cannot compute decisions: " + event.reason());
    } else if (input instanceof MemberInput.MessageReceived received) {
      handleMessage(received.sender(), received.message());
    } else if (input instanceof MemberInput.WitnessResponded event) {
      handleWitnessResponse(event.response());
    } else if (input instanceof MemberInput.WatchdogArmed armed) {
      member.watchdog().armed(armed.timeoutMs());
    } else if (input instanceof MemberInput.Stored stored) {
      completeWrite(stored.writeId(), null);
    } else if (input instanceof MemberInput.StoreFailed failure) {
      completeWrite(failure.writeId(), failure.reason());
    } else if (input instanceof MemberInput.PoliciesLoaded event) {
      member.localPolicies().handleLoaded(event);
    } else if (input instanceof MemberInput.PoliciesChecked result) {
      member.localPolicies().handleChecked(result);
    } else if (input instanceof MemberInput.ResourcesInherited inherited) {
      member.localActions().holdings().inherit(inherited.started());
    } else if (input instanceof MemberInput.LocalEvent local) {
      handleLocalEvent(local.dated(self.wallMs()));
    } else if (input instanceof MemberInput.ClientRequest client) {
      clients.handle(client.request(), client.command());
    } else if (input instanceof MemberInput.ClockStepped stepped) {
      self.setWallOffsetMs(stepped.offsetMs());
    } else if (input instanceof MemberInput.TimerFired fired) {
      switch (fired.timer()) {
        case Timers.VOTE_REQUEST -> elections.handleRoundTimeout();
        case Timers.SILENCE -> silence.handleTimer();
        case Timers.ANNOUNCEMENT -> views.announceView(List.of());
        default -> role.handleTimer(fired.timer());
      }
    }
    state.ifLeading(leader -> leader.handleControllerInput(input));
  }

  private void handleView(ClusterView next) {
    if (member.quorum().counter().usesTwoNodeQuorum()
        && !next.members().containsAll(member.view().others())) {
      member.executorTerms().recordPeerLost();
    }
    views.handleView(next);
  }

  private void handleMessage(String sender, Message message) {
    long known = member.view().highestTerm();
    boolean voter = member.view().isMember(sender);
    long limit = voter ? TermFilter.voterLimit(known) : TermFilter.executorLimit(known);
    if (!sender.equals(self.name()) && terms.accepts(sender, message, limit)) {
      member.contacts().recordMessage(sender);
      silence.handleMessage(sender);
      if (message instanceof MemberMessage.Heartbeat heartbeat) {
        member.contacts().recordTargeted(heartbeat.fencingTargets().contains(self.name()));
      }
      if (!(formsQuorum(message) && isAboutToBeFenced())) {
        messages.handle(sender, message);
      }
    }
  }

  private static boolean formsQuorum(Message message) {
    return message instanceof MemberMessage.VoteRequest
        || message instanceof MemberMessage.VoteResponse
        || message instanceof MemberMessage.FetchResponse;
  }

  /**
   * Returns whether this member has called a device to fence itself for lack of quorum. A quorum
   * that depended on it would be lost at once, and its other members would fence themselves in
   * turn.
   */
  private boolean isAboutToBeFenced() {
    return member.localActions().fenceCalls().stream().anyMatch(call -> call.fences(self.name()))
        && !state.isQuorate()
        && FencingDigest.hasDevices(member.disk().cib())
        && self.options(member.disk().cib()).selfFencesWithoutQuorum();
  }

  private void updateSelfFencing() {
    QuorumCounter counter = member.quorum().counter();
    boolean before = counter.isFencingItself();
    counter.setFencingItself(counter.usesTwoNodeQuorum() && isAboutToBeFenced());
    if (before && !counter.isFencingItself() && !member.view().isSelfFenced()) {
      state.ifLeading(Leadership::handleVoteRestored);
    }
  }

  private void handleWitnessResponse(WitnessVoteResponse response) {
    if (state.follower() != null) {
      member.witness().releaseAbandonedVote(response);
    }
    long limit = TermFilter.voterLimit(member.view().highestTerm());
    if (terms.accepts("the witness", response, limit)
        && member.witness().handleResponse(response)) {
      elections.handleWitnessResponse();
    }
  }

  private void completeWrite(long writeId, @Nullable String problem) {
    if (problem == null
        && member.disk().omitsConfiguration()
        && member.quorum().counter().usesTwoNodeQuorum()) {
      // The discarded configuration may be committed, so this member must not continue alone.
      stepDown.resign("it cannot store the configuration");
      member.quorum().counter().setAllMembersSeen(self.name(), false);
    }
    for (Disk.Callback callback : member.disk().complete(writeId, problem)) {
      callback.done(problem);
      elections.handleCompletedWrite();
      state.ifLeading(Leadership::handleLocalWrite);
    }
  }

  private void handleLocalEvent(Event event) {
    String targetInstance = member.localActions().finish(event);
    member.alerts().operation(event);
    MemberMessage.Report report = member.localReports().add(event, targetInstance, self.nowMs());
    if (event instanceof Event.FencingFinished fencing && mayLoseStorageUnnoticed(fencing)) {
      exitAsFenced();
    }
    if (state.leadership() != null) {
      state.leadership().messages().handle(self.name(), report);
    } else if (state.follower() != null) {
      out.send(state.follower().leader(), report);
      return; // The leader records a fencing of this node before it makes the node exit.
    }
    if (event instanceof Event.FencingFinished fencing
        && fencing.confirmsTargetDown()
        && !fencing.result().byWatchdog()
        && fencing.request().target().equals(self.name())) {
      exitAsFenced();
    }
  }

  /** Returns whether this node has given up on a storage fencing of itself, which may still act. */
  private boolean mayLoseStorageUnnoticed(Event.FencingFinished fencing) {
    return fencing.result().unanswered()
        && !fencing.request().unfences()
        && fencing.request().target().equals(self.name())
        && OptionsReader.isUnfencingInUse(new CibDocument(member.disk().cib()));
  }

  private void exitAsFenced() {
    NodeRecord own = NodeRecord.NONE.joined(self.instance());
    member.view().learnFencing(self.name(), own.fencedByDevice());
  }
}
