package io.rulemaker.membership.executor;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.configuration.ExecutorAccess;
import io.rulemaker.membership.core.ClientRequests;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.KnownMembers;
import io.rulemaker.membership.core.Lease;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Reports;
import io.rulemaker.membership.core.TermFilter;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A non-voting node (L-38) that runs agents for a leader with quorum and reports the results. It
 * makes no decisions and stores no configuration. It persists the highest term that it has
 * accepted, so that it rejects earlier leaders even after a restart.
 *
 * <p>Without a leader, its resources keep running. After a timeout it applies the {@code
 * no-quorum-policy} received from the last leader. If it receives a shutdown request while it has
 * no leader and the timeout has expired, it stops its resources and exits. It reports a clean
 * shutdown only if it is certain that no resource is running.
 */
public final class ExecutorNode implements Participant {
  private static final String ISOLATION_TIMER = "alone";

  /** The ID of the requests that this node itself sends to the leader; never used by clients. */
  private static final long INTERNAL_REQUEST_ID = -1;

  /** How long this node waits without a quorate leader before applying no-quorum-policy, in ms. */
  private final long timeoutMs;

  private final MemberSettings settings;
  private final KnownMembers members;
  private final Outbox out = new Outbox();
  private final TermFilter terms = new TermFilter(out);
  private final Disk disk;
  private final Lease lease;
  private final ExecutorActions resources;

  private final ClientRequests requests;
  private final Reports reports;
  private final String instance;
  private List<String> view = List.of();

  /** The members whose last heartbeat announced no quorum. */
  private final Set<String> minorityLeaders = new HashSet<>();

  private boolean cutOff;
  private @Nullable String leader;
  private boolean registered;
  private long registrationDueMs = Long.MIN_VALUE;
  private boolean promiseFailed;

  /** Whether this node has asked its leader to release it, and accepts no further actions. */
  private boolean departing;

  /** Whether a leader has probed every resource since this node's Rulemaker service started. */
  private boolean probed;

  /** What the disk should contain. */
  private ExecutorRecord wanted;

  private long nowMs;
  private long wallOffsetMs;
  private boolean stopped;

  /**
   * When the last heartbeat from a leader with quorum arrived; initially the time of the first
   * step.
   */
  private long lastHeartbeatMs = Long.MIN_VALUE;

  /** Whether this node has accepted a shutdown request. */
  private boolean leaving;

  /** Whether this node is shutting down without a leader, so no node takes over its resources. */
  private boolean leavingWithoutLeader;

  /**
   * Creates an executor.
   *
   * @param settings the settings of a node that is not a member
   * @param timeoutMs how long to wait without a leader before applying no-quorum-policy, in ms
   * @param document the last persisted state; null on the first start
   */
  public ExecutorNode(MemberSettings settings, long timeoutMs, @Nullable MemberDocument document) {
    this.settings = settings;
    this.members = new KnownMembers(settings.members());
    this.requests = new ClientRequests(out, settings.instance());
    this.timeoutMs = timeoutMs;
    this.lease = new Lease(out, new LossDetection(settings.lossDetectionMs()));
    long promised = document == null ? 0 : document.promised();
    this.wanted = ExecutorRecord.of(document);
    this.disk = new Disk(out, new MemberDocument(promised, 0, wanted.toElement()));
    this.instance = settings.instance();
    this.reports = new Reports(settings.node(), instance);
    this.resources = new ExecutorActions(settings.node(), instance, disk, out);
    resources.setStopOrder(wanted.stopOrder());
  }

  /** Returns whether an executor's stored document, which may be null, records storage fencing. */
  public static boolean usesStorageFencing(@Nullable MemberDocument document) {
    return ExecutorRecord.of(document).storageFencing();
  }

  @Override
  public LossDetection lossDetection() {
    return lease.timeout();
  }

  @Override
  public boolean leads() {
    return false;
  }

  @Override
  public List<MemberOutput> step(MemberInput input, long now) {
    if (stopped) {
      return List.of();
    }
    nowMs = now;
    lastHeartbeatMs = lastHeartbeatMs == Long.MIN_VALUE ? now : lastHeartbeatMs;
    try {
      handleInput(input);
      Invariant.check(!registered || leader != null, "a registered executor has a leader");
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      // An executor's state can be rebuilt only by a restart, after which it is probed.
      boolean exits = e instanceof Invariant.ViolationException && !stopped;
      if (exits) {
        out.discard();
      }
      Reply answer = out.failed(instance, input, e);
      if (input instanceof MemberInput.ClientRequest client) {
        requests.reply(client.request(), answer);
      }
      if (exits) {
        leave(false, Invariant.EXIT_REASON);
      }
    }
    return out.take();
  }

  private void handleInput(MemberInput input) {
    if (input instanceof MemberInput.ViewChanged change) {
      cutOff = change.view().cutOff();
      handleViewChange(change.view().members());
    } else if (input instanceof MemberInput.MessageReceived received) {
      String sender = received.sender();
      long limit = TermFilter.voterLimit(disk.promised());
      if (!sender.equals(settings.node()) && terms.accepts(sender, received.message(), limit)) {
        handleMessage(sender, received.message());
      }
    } else if (input instanceof MemberInput.Stored stored) {
      disk.complete(stored.writeId(), null).forEach(callback -> callback.done(null));
    } else if (input instanceof MemberInput.StoreFailed failure) {
      disk.complete(failure.writeId(), failure.reason())
          .forEach(callback -> callback.done(failure.reason()));
    } else if (input instanceof MemberInput.ResourcesInherited inherited) {
      resources.holdings().inherit(inherited.started());
      if (wanted.noQuorumPolicy() != null && !resources.holdings().all().isEmpty()) {
        out.timer(ISOLATION_TIMER, isolationTimeoutMs()); // No leader may ever be heard.
      }
    } else if (input instanceof MemberInput.LocalEvent local) {
      handleLocalEvent(local.dated(nowMs + wallOffsetMs));
    } else if (input instanceof MemberInput.ClockStepped step) {
      setWallOffsetMs(step.offsetMs());
    } else if (input instanceof MemberInput.ClientRequest client) {
      handleClientRequest(client.request(), client.command());
    } else if (input instanceof MemberInput.TimerFired fired) {
      handleTimer(fired.timer());
    }
  }

  private void handleTimer(String name) {
    if (name.equals(ISOLATION_TIMER)) {
      applyNoQuorumPolicy();
    } else if (name.equals(Timers.LEAVE_REQUEST) && departing) {
      depart(false, ", but no leader confirmed the shutdown");
    }
  }

  private void handleViewChange(List<String> members) {
    view = members;
    registrationDueMs = Long.MIN_VALUE; // The bus drops messages to nodes outside its view.
    if (leader != null && !members.contains(leader)) {
      handleLeaderLoss();
    }
  }

  private void handleLeaderLoss() {
    leader = null;
    registrationDueMs = Long.MIN_VALUE;
    registered = false;
    requests.handleLeaderLoss();
    if (departing) {
      depart(false, ", and the leader was lost");
    }
  }

  private void handleMessage(String sender, Message message) {
    if (!members.has(sender)) {
      if (message instanceof MemberMessage.Heartbeat) {
        registerWithAllMembers(); // The members have changed, and respond with the newest list.
      }
      return; // Ignore messages from other executors.
    }
    if (message instanceof MemberMessage.Hello hello && members.learn(hello)) {
      out.add(new MemberOutput.UpdateMembers(members.members()));
      out.add(new MemberOutput.SaveMembers(members.members()));
    }
    if (message instanceof MemberMessage.Heartbeat heartbeat) {
      handleHeartbeat(sender, heartbeat);
    } else if (message instanceof MemberMessage.FencedInstance fenced) {
      if (fenced.node().equals(settings.node()) && fenced.instance().equals(instance)) {
        leave(MemberOutput.Leave.FENCED);
      }
    } else if (message instanceof MemberMessage.Dispatch dispatch) {
      handleDispatch(sender, dispatch);
    } else if (!sender.equals(leader)) {
      return; // Accept responses only from the leader.
    } else if (message instanceof MemberMessage.RegisterExecutorResponse response) {
      handleRegistrationResponse(response);
    } else if (message instanceof MemberMessage.ForwardResponse response) {
      relay(response);
    } else if (message instanceof MemberMessage.Resign) {
      handleLeaderLoss();
    } else if (message instanceof Effect.LetLeave permission
        && permission.term() == disk.promised()) {
      if (registered && !departing) {
        departing = true;
        out.timer(Timers.LEAVE_REQUEST, 2 * lease.timeout().ms());
      }
      repeatLeaveRequest();
    } else if (message instanceof MemberMessage.LeaveResponse response
        && departing
        && response.instance().equals(instance)) {
      depart(response.committed(), "");
    }
  }

  private void repeatLeaveRequest() {
    if (departing) {
      sendToLeader(
          new MemberMessage.LeaveRequest(disk.promised(), instance, resources.holdings().all()));
    }
  }

  private void depart(boolean committed, String circumstance) {
    leave(MemberOutput.Leave.graceful(resources.holdings(), committed, circumstance));
  }

  private void relay(MemberMessage.ForwardResponse response) {
    Reply reply = response.reply();
    Command command =
        requests.relay(
            response.id(), reply instanceof Reply.State state ? state.on(settings.node()) : reply);
    leaving |=
        command != null
            && reply instanceof Reply.Done
            && command.requestsShutdownOf(settings.node());
  }

  /** Exits without a leader once every held resource has been stopped, or has failed to stop. */
  private void leaveWhenEmpty() {
    if (!leavingWithoutLeader || !resources.busy().isEmpty()) {
      return;
    }
    List<String> stuck = resources.holdings().all().stream().map(Hold::resource).toList();
    if (!stuck.isEmpty()) {
      leave(false, stuck + " cannot be stopped");
    } else if (probed) {
      leave(true, "no quorate leader is connected, and no resources are running");
    } else {
      leave(
          false,
          "no quorate leader is connected, and resources that were not probed may be running");
    }
  }

  private void sendToLeader(Message message) {
    out.send(requireNonNull(leader), message);
  }

  private void registerWithAllMembers() {
    MemberMessage.RegisterExecutor registration = registration();
    view.stream().filter(members::has).forEach(member -> out.send(member, registration));
  }

  /**
   * Handles a heartbeat. Accepts the sender as leader only if it has quorum. At most one connected
   * leader can have quorum.
   */
  private void handleHeartbeat(String sender, MemberMessage.Heartbeat heartbeat) {
    if (heartbeat.quorate()) {
      minorityLeaders.remove(sender);
    } else {
      minorityLeaders.add(sender);
    }
    if (!heartbeat.quorate() || heartbeat.term() < disk.promised()) {
      if (heartbeat.quorate()
          && heartbeat.term() < disk.durable().promised()
          && nowMs - lastHeartbeatMs > isolationTimeoutMs()) {
        // This node has already accepted a higher term than the sender's, but has no leader in that
        // term. Report it to all members, so that the next election has a higher term.
        registerWithAllMembers();
      }
      return;
    }
    if (!sender.equals(leader) || heartbeat.term() > disk.promised()) {
      departing = false; // The permission to leave came from the previous leader.
      handleLeaderLoss();
      leader = sender;
    }
    lease.use(heartbeat.lossDetection(), nowMs);
    // A node that cannot persist the term cannot register, so the leader will consider it lost.
    if (!promiseFailed || acceptsLeaderTerm(heartbeat.term())) {
      endIsolation();
    }
    if (heartbeat.term() > disk.promised()) {
      disk.promise(heartbeat.term(), this::handlePromiseStored);
    } else if (!acceptsLeaderTerm(heartbeat.term())) {
      if (!disk.isBusy()) {
        // Retry, because disk space may be available again.
        disk.promise(heartbeat.term(), this::handlePromiseStored);
      }
    } else if (!registered) {
      // A backlog of heartbeats must not multiply the requests to a leader that is already slow.
      if (nowMs >= registrationDueMs) {
        registerExecutor();
      }
    } else {
      if (heartbeat.watchesExecutors()) {
        out.send(sender, new MemberMessage.ExecutorHeartbeat());
      }
      repeatLeaveRequest();
      reports
          .dueForResend(nowMs, lease.timeout().leaseMs() / 2)
          .forEach(each -> out.send(sender, each));
    }
  }

  private void endIsolation() {
    lastHeartbeatMs = nowMs;
    leavingWithoutLeader = false;
    resources.resumeControl();
    out.timer(ISOLATION_TIMER, isolationTimeoutMs());
  }

  /** Returns the configured timeout, unless a tolerated disturbance could outlast it, in ms. */
  private long isolationTimeoutMs() {
    return Math.max(timeoutMs, lease.timeout().responseTimeoutMs());
  }

  private boolean acceptsLeaderTerm(long term) {
    return disk.durable().promised() == term && disk.promised() == term;
  }

  private void handlePromiseStored(@Nullable String problem) {
    if (problem != null) { // The write is retried on the next heartbeat.
      if (!promiseFailed) {
        out.note(
            "Cannot persist the leader's term, so this executor cannot accept actions: " + problem);
        // Without fencing, only this stop precedes the recovery of the resources elsewhere.
        out.timer(ISOLATION_TIMER, Math.min(timeoutMs, 2 * lease.timeout().leaseMs()));
      }
      promiseFailed = true;
      return;
    }
    if (leader != null && acceptsLeaderTerm(disk.promised())) {
      if (promiseFailed) {
        endIsolation();
      }
      registerExecutor();
    }
    promiseFailed = false;
  }

  private void registerExecutor() {
    Invariant.check(
        acceptsLeaderTerm(disk.promised()),
        "an executor registers only in the term on its disk",
        disk.promised(),
        disk.durable().promised());
    registrationDueMs = nowMs + lease.timeout().leaseMs() / 2;
    sendToLeader(registration());
  }

  /** Returns a registration. It counts as a vote, so it always names the term on the disk. */
  private MemberMessage.RegisterExecutor registration() {
    return new MemberMessage.RegisterExecutor(
        disk.durable().promised(),
        instance,
        leaving,
        reports.acknowledged(),
        reports.unacknowledged(),
        resources.busy(),
        resources.holdings().all());
  }

  private void handleRegistrationResponse(MemberMessage.RegisterExecutorResponse response) {
    if (response.term() != disk.promised() || !response.instance().equals(instance)) {
      return;
    }
    probed |= response.probed();
    adoptSettings(response);
    reports.acknowledged(
        List.of(new MemberMessage.ReportAck(settings.node(), instance, response.acknowledged())));

    if (!registered) {
      registered = true;
      reports.unacknowledged().forEach(this::sendToLeader);
      // Repeat the shutdown request, in case this node has missed the permission to leave.
      if (leaving) {
        Event request = new Event.ShutdownRequested(settings.node());
        sendToLeader(
            new MemberMessage.ForwardRequest(
                INTERNAL_REQUEST_ID, new Command.SubmitEvent(request)));
      }
    }
  }

  private void adoptSettings(MemberMessage.RegisterExecutorResponse response) {
    MemberMessage.LeaderlessStops stops = response.stops();
    wanted =
        new ExecutorRecord(
            requireNonNullElse(response.storageFencing(), wanted.storageFencing()),
            stops == null ? wanted.stopOrder() : stops.order(),
            response.noQuorumPolicy() == null ? wanted.noQuorumPolicy() : response.noQuorumPolicy(),
            stops == null ? wanted.unprotected() : stops.unprotected());
    resources.setStopOrder(wanted.stopOrder());
    if (!wanted.equals(ExecutorRecord.of(disk.durable()))) {
      disk.store(0, wanted.toElement(), problem -> {});
    }
  }

  /**
   * Performs or rejects an action. Without a response, its sender would wait until it times out.
   */
  private void handleDispatch(String sender, MemberMessage.Dispatch dispatch) {
    PerformOperation action = dispatch.action();
    if (action.term() < disk.durable().promised() && minorityLeaders.contains(sender)) {
      // The higher term tells the sender that this node follows another leader.
      out.send(sender, registration());
    } else if (acceptsLeaderTerm(action.term())
        && action.request().node().equals(settings.node())
        && !departing) {
      if (sender.equals(leader) && instance.equals(dispatch.instance())) {
        resources.perform(action);
      } else if (resources.receive(action)) {
        reports.add(action.finished(OperationResult.missed()), null, nowMs);
      }
    }
  }

  @Override
  public void setWallOffsetMs(long offsetMs) {
    wallOffsetMs = offsetMs;
  }

  private void handleLocalEvent(Event event) {
    if (event instanceof OperationFinished done) {
      resources.handleResult(done);
    }
    MemberMessage.Report report = reports.add(event, null, nowMs);
    if (leader != null && registered) {
      sendToLeader(report);
    }
    leaveWhenEmpty();
  }

  /** Applies {@code no-quorum-policy} after the timeout without a leader has expired. */
  private void applyNoQuorumPolicy() {
    String noQuorumPolicy = requireNonNullElse(wanted.noQuorumPolicy(), "stop");
    String reason =
        promiseFailed
            ? "The leader's term still cannot be persisted"
            : "No quorate leader has been connected for %d s"
                .formatted(isolationTimeoutMs() / 1000);
    out.note("%s; applying no-quorum-policy '%s'".formatted(reason, noQuorumPolicy));
    switch (noQuorumPolicy) {
      case "stop" -> resources.shutDown(Task.STOP);
      case "demote" -> resources.shutDown(Task.DEMOTE);
      case "suicide", "fence" ->
          leave(
              false, "no quorate leader is connected, and no-quorum-policy requires self-fencing");
      default ->
          resources.stop(wanted.unprotected()); // With ignore and freeze, the others keep running.
    }
  }

  private void handleClientRequest(long request, Command command) {
    String executor = "executor '" + settings.node() + "' ";
    boolean isolated = nowMs - lastHeartbeatMs >= isolationTimeoutMs();
    if (leader != null && registered) {
      // The leader would deny the same commands, but it does not even read one that has XML.
      ExecutorAccess.denial(settings.node(), command)
          .filter(denial -> command.unwrapped() instanceof Command.ChangeConfiguration)
          .ifPresentOrElse(
              denial -> requests.reply(request, denial),
              () -> requests.forward(request, command, requireNonNull(leader)));
    } else if (isolated && command.requestsShutdownOf(settings.node())) {
      String what = executor + "has no leader; stopping its resources and shutting down";
      requests.reply(request, new Reply.Done(what));
      leaveAlone();
    } else {
      String reason =
          executor
              + "is not connected to a quorate leader; "
              + (cutOff ? "it cannot reach the message brokers" : "connected nodes: " + view);
      // An agent that waited for a leader would use up the timeout of its stop.
      Reply.Kind kind = isolated ? Reply.Kind.ISOLATED : Reply.Kind.NO_LEADER;
      requests.reply(request, new Reply.Refused(kind, reason));
    }
  }

  private void leaveAlone() {
    leaving = true;
    if (!leavingWithoutLeader) {
      leavingWithoutLeader = true;
      resources.shutDown(Task.STOP);
      leaveWhenEmpty();
    }
  }

  private void leave(boolean clean, String reason) {
    leave(new MemberOutput.Leave(clean, reason));
  }

  private void leave(MemberOutput.Leave exit) {
    stopped = true;
    out.add(exit);
  }
}
