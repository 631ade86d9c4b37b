package io.rulemaker.engine.member.executor;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.config.FailureTimeout;
import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.OperationFinished;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.MemberInput;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.MemberSettings;
import io.rulemaker.engine.member.Participant;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.core.Disk;
import io.rulemaker.engine.member.core.EpochFilter;
import io.rulemaker.engine.member.core.ForwardIds;
import io.rulemaker.engine.member.core.KnownMembers;
import io.rulemaker.engine.member.core.Lease;
import io.rulemaker.engine.member.core.Outbox;
import io.rulemaker.engine.member.core.Reports;
import io.rulemaker.engine.member.executor.LocalResources.Ending;
import io.rulemaker.engine.port.MemberDocument;
import io.rulemaker.engine.port.Message;
import java.util.List;

/**
 * A non-voting node (L-38) that runs agents for a leader with quorum and reports the results. It
 * makes no decisions and stores no configuration. It persists the highest epoch that it has
 * accepted, so that it rejects earlier leaders even after a restart.
 *
 * <p>Without a leader, its resources keep running. After a timeout it applies the {@code
 * no-quorum-policy} received from the last leader. If it is asked to shut down in that state, it
 * stops its resources and exits. It reports a clean shutdown only if it is certain that no resource
 * is running.
 */
public final class ExecutorNode implements Participant {
  /** The attribute of the stored document that records whether the cluster unfences nodes. */
  private static final String STORAGE_FENCING = "storage-fencing";

  private static final String ALONE = "alone";

  private static final String ISOLATION_REASON = "no quorate leader is in touch, ";
  private static final String SURE = "and it runs no resources";
  private static final String UNSURE = "and it may run resources that were not probed yet";

  /** The request number for this node's own requests to the leader; never used by clients. */
  private static final long INTERNAL_REQUEST_ID = -1;

  /**
   * How long this node waits without a leader that has quorum before it applies the no-quorum
   * policy, in ms.
   */
  private final long patienceMs;

  private final MemberSettings settings;
  private final KnownMembers members;
  private final Outbox out = new Outbox();
  private final EpochFilter epochs = new EpochFilter(out);
  private final Disk disk;
  private final Lease lease;
  private final LocalResources here;

  private final ForwardedCommands commands;
  private Reports reports;
  private String instance;
  private List<String> view = List.of();
  private String leader;
  private boolean attended;
  private boolean promiseFailed;
  private boolean dismissed;
  private String noQuorumPolicy = "stop";
  private long nowMs;
  private int runs;
  private boolean gone;

  /** When a leader with quorum was last heard from; initially, the time of the first step. */
  private Long heardMs;

  /** Whether this node has accepted a shutdown request. */
  private boolean leaving;

  /**
   * Whether this node is shutting down without a leader, so no other node takes over its resources.
   */
  private boolean leavingWithoutLeader;

  /**
   * Creates an executor.
   *
   * @param settings the settings of a node that is not a member
   * @param patienceMs how long to wait without a leader before applying the no-quorum policy, in ms
   * @param document the last persisted state; null on the first start
   */
  public ExecutorNode(MemberSettings settings, long patienceMs, MemberDocument document) {
    this.settings = settings;
    this.members = new KnownMembers(settings.members());
    this.commands =
        new ForwardedCommands(settings.node(), new ForwardIds(settings.instance()), out);
    this.patienceMs = patienceMs;
    this.lease = new Lease(out, new FailureTimeout(settings.leaseMs()));
    long promised = document == null ? 0 : document.promised();
    this.disk =
        new Disk(out, new MemberDocument(promised, 0, stored(usesStorageFencing(document))));
    this.here = new LocalResources(settings.node(), disk, out);
    beginAnew();
  }

  /**
   * Returns whether the cluster used storage fencing when an executor last heard from a leader.
   *
   * @param document the executor's stored document; null if there is none
   */
  public static boolean usesStorageFencing(MemberDocument document) {
    return document != null
        && document.cib() != null
        && document.cib().get(STORAGE_FENCING) != null;
  }

  private static Element stored(boolean storageFencing) {
    return storageFencing ? new Element("cib").set(STORAGE_FENCING, "true") : new Element("cib");
  }

  /** Switches to a new instance name, so that the leader probes this node. */
  private void beginAnew() {
    instance = settings.instance() + (runs++ == 0 ? "" : "~" + runs);
    reports = new Reports(settings.node(), instance);
    reports.add(new Event.RemoteJoined(settings.node()), null, nowMs);
    here.beginAnew(instance);
    attended = false;
  }

  /** Returns the instance name by which leaders currently identify this node. */
  public String instance() {
    return instance;
  }

  @Override
  public FailureTimeout failureTimeout() {
    return lease.timeout();
  }

  @Override
  public boolean leads() {
    return false;
  }

  @Override
  public List<MemberOutput> step(MemberInput input, long now) {
    if (gone) {
      return List.of();
    }
    nowMs = now;
    heardMs = heardMs == null ? now : heardMs;
    try {
      take(input);
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      Reply answer = out.failed(instance, input, e);
      if (input instanceof MemberInput.Asked asked) {
        commands.replyLocally(asked.request(), answer);
      }
    }
    return out.take();
  }

  private void take(MemberInput input) {
    if (input instanceof MemberInput.Viewed news) {
      viewed(news.view().members());
    } else if (input instanceof MemberInput.Heard heard) {
      if (!heard.sender().equals(settings.node())
          && epochs.accepts(
              heard.sender(), heard.message(), EpochFilter.voterLimit(disk.promised()))) {
        heard(heard.sender(), heard.message());
      }
    } else if (input instanceof MemberInput.Stored stored) {
      disk.complete(stored.ticket(), null).forEach(callback -> callback.done(null));
    } else if (input instanceof MemberInput.NotStored refused) {
      disk.complete(refused.ticket(), refused.why())
          .forEach(callback -> callback.done(refused.why()));
    } else if (input instanceof MemberInput.Happened happened) {
      happened(happened.event());
    } else if (input instanceof MemberInput.Asked asked) {
      asked(asked.request(), asked.command());
    } else if (input instanceof MemberInput.TimerFired fired && fired.timer().equals(ALONE)) {
      applyNoQuorumPolicy();
    }
  }

  private void viewed(List<String> members) {
    view = members;
    if (leader != null && !members.contains(leader)) {
      handleLeaderLoss();
    }
  }

  private void handleLeaderLoss() {
    leader = null;
    attended = false;
    commands.leaderLost();
  }

  private void heard(String sender, Message message) {
    if (!members.has(sender)) {
      if (message instanceof MemberMessage.Heartbeat) {
        requestMemberList();
      }
      return; // ignore messages from other executors
    }
    if (message instanceof MemberMessage.Hello hello && members.learn(hello)) {
      out.add(new MemberOutput.KnowMembers(members.members()));
    }
    if (message instanceof MemberMessage.Heartbeat beat) {
      heartbeat(sender, beat);
    } else if (message instanceof MemberMessage.FencedInstance fenced) {
      if (fenced.instance().equals(instance)) {
        leave(false, "this node was fenced, or confirmed to be down, and must not go on");
      }
    } else if (!sender.equals(leader)) {
      return; // accept actions and responses only from the leader
    } else if (message instanceof MemberMessage.Attended word) {
      handleRegistrationResponse(word);
    } else if (message instanceof MemberMessage.Probed word) {
      if (word.epoch() == disk.promised() && word.instance().equals(instance)) {
        here.probed();
      }
    } else if (message instanceof PerformOperation order) {
      ordered(order);
    } else if (message instanceof MemberMessage.Answered answered) {
      leaving |= commands.answer(answered.id(), answered.reply());
    } else if (message instanceof MemberMessage.Resign) {
      handleLeaderLoss();
    } else if (message instanceof Effect.LetLeave order && order.epoch() == disk.promised()) {
      if (!dismissed) {
        dismissed = true;
        here.end(Ending.ALL); // resources the leader did not track or could not stop
      }
      leaveWhenEmpty();
    }
  }

  private void leaveWhenEmpty() {
    if (!dismissed && !leavingWithoutLeader) {
      return;
    }
    if (!here.stuck().isEmpty()) {
      leave(false, here.stuck() + " cannot be stopped");
    } else if (here.empty()) {
      boolean clean = dismissed || here.isConfirmedEmpty();
      leave(
          clean, dismissed ? "its resources are gone" : ISOLATION_REASON + (clean ? SURE : UNSURE));
    }
  }

  /**
   * Requests the newest member list, because the leader is not in this node's list. Membership may
   * have changed while this node was disconnected.
   */
  private void requestMemberList() {
    MemberMessage.Attend question = attendance(disk.durable().promised());
    view.stream().filter(members::has).forEach(member -> out.send(member, question));
  }

  /**
   * Handles a heartbeat. Only a leader with quorum is accepted; at most one connected leader has
   * it.
   */
  private void heartbeat(String sender, MemberMessage.Heartbeat beat) {
    if (!beat.quorate() || beat.epoch() < disk.promised()) {
      if (beat.quorate() && nowMs - heardMs > patienceMs) {
        // This node has promised an epoch that has no leader.
        out.send(sender, attendance(disk.promised()));
      }
      return;
    }
    if (!sender.equals(leader) || beat.epoch() > disk.promised()) {
      handleLeaderLoss();
      leader = sender;
      dismissed = false; // the permission to leave came from the previous leader
    }
    lease.use(new FailureTimeout(beat.leaseMs()), nowMs);
    heardMs = nowMs;
    leavingWithoutLeader = false;
    if (!dismissed) {
      here.resumeControl();
    }
    out.timer(ALONE, patienceMs);
    if (beat.epoch() > disk.promised()) {
      disk.promise(beat.epoch(), this::promised);
    } else if (!acceptsLeaderEpoch(beat.epoch())) {
      if (!disk.isBusy()) {
        disk.promise(beat.epoch(), this::promised); // retry: disk space may be available again
      }
    } else if (!attended) {
      registerExecutor();
    } else {
      reports.dueForResend(nowMs, beat.leaseMs() / 2).forEach(each -> out.send(sender, each));
    }
  }

  private boolean acceptsLeaderEpoch(long epoch) {
    return disk.durable().promised() == epoch && disk.promised() == epoch;
  }

  private void promised(String problem) {
    if (problem != null) { // retried on the next heartbeat
      if (!promiseFailed) {
        String what =
            "this executor cannot obey a leader, because it could not store the promise: "
                + problem;
        out.note(what);
      }
      promiseFailed = true;
      return;
    }
    promiseFailed = false;
    if (leader != null && acceptsLeaderEpoch(disk.promised())) {
      registerExecutor();
    }
  }

  private void registerExecutor() {
    if (here.hasLocalChanges()) {
      beginAnew();
      out.add(
          new MemberOutput.LookForStarted(
              instance)); // regular probes miss resources deleted since then
    }
    out.send(leader, attendance(disk.promised()));
  }

  private MemberMessage.Attend attendance(long epoch) {
    return new MemberMessage.Attend(epoch, instance, reports.taken(), reports.last(), here.busy());
  }

  private void handleRegistrationResponse(MemberMessage.Attended word) {
    if (word.epoch() != disk.promised() || !word.instance().equals(instance)) {
      return;
    }
    noQuorumPolicy = word.noQuorumPolicy() == null ? noQuorumPolicy : word.noQuorumPolicy();
    if (word.storageFencing() != null
        && word.storageFencing() != usesStorageFencing(disk.durable())) {
      disk.keep(0, stored(word.storageFencing()), problem -> {});
    }
    reports.taken(List.of(new MemberMessage.Taken(settings.node(), instance, word.taken())));
    if (word.missed()) { // regular probes miss resources deleted since then
      out.add(new MemberOutput.LookForStarted(instance));
    }
    if (!attended) {
      attended = true;
      reports.open().forEach(each -> out.send(leader, each));
      if (leaving && !dismissed) { // an earlier leader may not have replicated the request
        Event wish = new Event.ShutdownRequested(settings.node());
        out.send(leader, new MemberMessage.Forward(INTERNAL_REQUEST_ID, new Command.Happen(wish)));
      }
    }
  }

  private void ordered(PerformOperation order) {
    // Ignore actions from another epoch or for another node; no leader is waiting for them.
    if (acceptsLeaderEpoch(order.epoch()) && order.request().node().equals(settings.node())) {
      here.perform(order);
    }
  }

  private void happened(Event event) {
    if (event instanceof OperationFinished done) {
      here.ended(done);
    }
    MemberMessage.Report report = reports.add(event, null, nowMs);
    if (leader != null && attended) {
      out.send(leader, report);
    }
    leaveWhenEmpty();
  }

  /** Applies {@code no-quorum-policy} after the timeout without a leader has expired (08). */
  private void applyNoQuorumPolicy() {
    out.note(
        "no quorate leader was in touch for ["
            + patienceMs / 1000
            + " s]: this executor follows no-quorum-policy ["
            + noQuorumPolicy
            + "]");
    switch (noQuorumPolicy) {
      case "stop" -> here.stopAllLocalResources();
      case "demote" -> here.end(Ending.PROMOTED);
      case "suicide", "fence" -> leave(false, "no leader was heard for too long");
      default -> {} // ignore and freeze: resources keep running
    }
  }

  private void asked(long request, Command command) {
    String executor = "executor [" + settings.node() + "] ";
    if (leader != null && attended) {
      commands.forward(request, command, leader);
    } else if (command.requestsShutdownOf(settings.node()) && nowMs - heardMs >= patienceMs) {
      String what = executor + "stops its resources and leaves, without a leader";
      commands.replyLocally(request, new Reply.Done(what));
      leaveAlone();
    } else {
      String why = executor + "is in touch with no quorate leader, only with " + view;
      commands.replyLocally(request, new Reply.Refused(Reply.Kind.NO_LEADER, why));
    }
  }

  private void leaveAlone() {
    leaving = true;
    if (!leavingWithoutLeader) {
      leavingWithoutLeader = true;
      here.stopAllLocalResources();
      leaveWhenEmpty();
    }
  }

  private void leave(boolean clean, String why) {
    gone = true;
    out.add(new MemberOutput.Leave(clean, why));
  }
}
