package io.rulemaker.scenarios.virtual;

import io.rulemaker.agents.LocalExecutor;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Executor;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.controller.port.TaskTimer.Timer;
import io.rulemaker.fencing.DeviceActions;
import io.rulemaker.fencing.DeviceFencer;
import io.rulemaker.fencing.DeviceTargets;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.fencing.FencingConfiguration;
import io.rulemaker.fencing.LocalFencer;
import io.rulemaker.fencing.watchdog.WatchdogFeeder;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.executor.ConnectionAgent;
import io.rulemaker.membership.executor.ExecutorNode;
import io.rulemaker.scheduler.config.FailureTimeout;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One incarnation of the cluster service on a machine: a member or an executor, together with the
 * components that run its agents and carry out its outputs. The service can be paused, and then
 * resumes with the state that it had before the pause.
 */
public final class SimulatedService implements SimulatedNetwork.Receiver {
  /**
   * The controller ID in the transition keys of monitors that were restored from a recorded status.
   */
  public static final String RECORDED = "recorded";

  private final SimulatedMachine machine;
  private final VirtualCluster cluster;
  private final String instance;
  private final Participant member;
  private final SimulatedDecider decider;
  private final LocalExecutor executor;
  private final LocalFencer fencer;
  private final ConnectionAgent connections;
  private final Endpoint endpoint;
  private final Deque<Runnable> inbox = new ArrayDeque<>();
  private final Map<String, Timer> timers = new HashMap<>();
  private final Map<Long, Consumer<Reply>> clients = new HashMap<>();
  private WatchdogFeeder feeder;
  private long watchdogMs;
  private long requests;
  private boolean alive = true;
  private boolean paused;
  private boolean stalled;
  private boolean busy;
  private List<String> viewMembers = List.of();
  private Input lastInput;
  private boolean handlingPeerMessage;

  /** The newest configuration that the member has stored or is storing; null if it has none. */
  private Element configuration;

  /** The input of a member's last decision. */
  public record Input(Element cib, long atSeconds) {}

  SimulatedService(SimulatedMachine machine, String instance, Participant member) {
    this.machine = machine;
    this.cluster = machine.cluster();
    this.instance = instance;
    this.member = member;
    MemberDocument stored = machine.disk().durable();
    this.configuration = stored == null ? null : stored.cib();
    this.decider = new SimulatedDecider(this, cluster);
    this.connections = new ConnectionAgent(processTimer());
    this.executor =
        new LocalExecutor(
            this::runAgent,
            machine.started(),
            Effect.PerformOperation::request,
            processTimer(),
            this::report);
    this.fencer = new LocalFencer(deviceFencer(), processTimer(), this::fenced);
    this.endpoint = cluster.network().attach(machine.name(), this);
  }

  private void runAgent(OperationRequest request, Consumer<OperationResult> whenDone) {
    Executor agents = ConnectionAgent.isFor(request.agent()) ? connections : machine.agents();
    agents.perform(
        request,
        result -> {
          // A paused service notices the end of the agent late.
          long beganMs = machine.nowMs() - result.execTimeMs();
          runWhenIdle(() -> whenDone.accept(result.after(machine.nowMs() - beganMs)));
        });
  }

  /**
   * Passes an operation result to the member. Skips the expected results of monitors restored from
   * a recorded status, because that status already contains them.
   */
  private void report(Event.OperationFinished report) {
    if (!report.key().controller().equals(RECORDED)
        || report.result().exitCode() != report.key().targetRc()) {
      happened(report);
    }
  }

  /** Starts feeding the machine's watchdog, which is armed when the first view arrives. */
  void startWatchdog() {
    feeder = machine.watchdog().newFeeder(executor::isIdle);
    runWhenIdle(this::tickWatchdogRepeatedly);
  }

  private void tickWatchdogRepeatedly() {
    tickWatchdog();
    processTimer().after(FailureTimeout.WATCHDOG_FEED_INTERVAL_MS, this::tickWatchdogRepeatedly);
  }

  private void tickWatchdog() {
    feeder.tick(member.selfFencing(machine.nowMs()));
    if (feeder.confirmedTimeoutMs() != watchdogMs) {
      watchdogMs = feeder.confirmedTimeoutMs();
      step(new MemberInput.WatchdogArmed(watchdogMs));
    }
  }

  /** Restarts the recurring operations of a recorded cluster. */
  void repeat(List<Effect.PerformOperation> monitors) {
    monitors.forEach(executor::perform);
  }

  /** Probes the resources that a previous incarnation started on this machine. */
  public void probeStartedResources() {
    executor.probeStartedResources(instance);
  }

  void clockStepped(long offsetMs) {
    take(new MemberInput.ClockStepped(offsetMs));
  }

  void timeSkipped() {
    member.setWallOffsetMs(machine.wallOffsetMs());
  }

  /** Returns the id of this incarnation. */
  public String instance() {
    return instance;
  }

  public String node() {
    return machine.name();
  }

  public SimulatedMachine machine() {
    return machine;
  }

  /** Returns whether the member considers itself the leader. */
  public boolean leads() {
    return member.leads();
  }

  /** Returns whether a node is in the latest view. */
  public boolean sees(String node) {
    return viewMembers.contains(node);
  }

  public boolean alive() {
    return alive;
  }

  /** Returns the input of the member's last decision; null if it made none. */
  public Input lastInput() {
    return lastInput;
  }

  @Override
  public long failureTimeoutMs() {
    return member.failureTimeout().ms();
  }

  @Override
  public boolean responds() {
    return alive && !paused;
  }

  @Override
  public void viewed(ClusterView view) {
    runWhenIdle(
        () -> {
          machine.log(() -> "view changed: " + view.members());
          if (feeder != null && viewMembers.isEmpty()) {
            feeder.join();
            tickWatchdog();
          }
          viewMembers = view.members();
          connections.see(viewMembers);
          step(new MemberInput.ViewChanged(view));
        });
  }

  @Override
  public void received(String sender, Message message) {
    take(new MemberInput.MessageReceived(sender, message));
  }

  @Override
  public void outranked() {
    take(new MemberInput.Outranked("another member took the transactional id"));
  }

  /** Submits a client command. A reply is not guaranteed. */
  public void ask(Command command, Consumer<Reply> whenAnswered) {
    long request = ++requests;
    clients.put(request, whenAnswered);
    take(new MemberInput.ClientRequest(request, command));
  }

  /** Reports an event on this machine. */
  public void happened(Event event) {
    take(new MemberInput.LocalEvent(event));
  }

  /** Pauses or resumes the process. Inputs are queued while it is paused. */
  public void pause(boolean stopped) {
    if (alive && paused != stopped) {
      machine.log(() -> stopped ? "paused (SIGSTOP)" : "resumed (SIGCONT)");
      paused = stopped;
      cluster.network().scheduleReachabilityChecks();
      drainInbox();
    }
  }

  /** Pauses or resumes only the member's state machine; the network layer keeps responding. */
  public void stall(boolean stopped) {
    stalled = stopped;
    drainInbox();
  }

  /** Kills the process. Its resources keep running. */
  public void kill() {
    exit(false);
  }

  private void exit(boolean graceful) {
    if (alive) {
      alive = false;
      inbox.clear();
      machine.watchdog().release();
      endpoint.detach(graceful);
    }
  }

  /** Returns a timer whose tasks run only while this process is alive and not paused. */
  private TaskTimer processTimer() {
    return (delayMs, task) -> machine.power().after(delayMs, () -> runWhenIdle(task));
  }

  /** Queues a task to run as soon as the process is unpaused and idle. */
  private void runWhenIdle(Runnable task) {
    if (alive) {
      inbox.add(task);
      drainInbox();
    }
  }

  /** Queues an input for the member, preserving order. */
  public void take(MemberInput input) {
    runWhenIdle(() -> step(input));
  }

  private void drainInbox() {
    if (busy) {
      return;
    }
    busy = true;
    while (alive && !paused && !stalled && !inbox.isEmpty()) {
      inbox.poll().run();
    }
    busy = false;
  }

  private void step(MemberInput input) {

    cluster.notifyWatchers(watcher -> watcher.stepped(node(), input));
    cluster.stepped();
    if (input instanceof MemberInput.MessageReceived received) {
      machine.log(
          () ->
              "received from " + received.sender() + ": " + TraceFormatter.of(received.message()));
    } else {
      machine.log(() -> "input: " + TraceFormatter.of(input));
    }
    handlingPeerMessage =
        input instanceof MemberInput.MessageReceived received
            && !received.sender().equals(machine.name());
    for (MemberOutput output : member.step(input, machine.nowMs())) {
      if (alive) {
        execute(output);
      }
    }
    endpoint.setLeader(member.supersedesOtherLeaders());
  }

  /** Notifies the member that the policies on this machine have changed. */
  public void policiesLoaded() {
    SimulatedPolicies policies = cluster.simulatedPolicies();
    take(
        new MemberInput.PoliciesLoaded(
            policies.files(),
            new TreeMap<>(),
            policies.files().size(),
            policies.problemOn(machine.name())));
  }

  private void execute(MemberOutput output) {
    machine.log(() -> "  output: " + TraceFormatter.of(output));

    cluster.notifyWatchers(watcher -> watcher.wanted(node(), output));
    if (output instanceof MemberOutput.Send send) {
      notifySent(send.message());
      endpoint.send(send.to(), send.message());
    } else if (output instanceof MemberOutput.Broadcast cast) {
      notifySent(cast.message());
      endpoint.members().forEach(name -> endpoint.send(name, cast.message()));
    } else if (output instanceof MemberOutput.SendToWitness ask) {
      SimulatedWitness witness = cluster.witness();
      if (witness != null) { // Without a witness, the request goes unanswered.
        witness.ask(
            node(), ask.request(), answer -> take(new MemberInput.WitnessResponded(answer)));
      }
    } else if (output instanceof MemberOutput.Store store) {
      store(store.writeId(), store.document());
    } else if (output instanceof MemberOutput.Decide request) {
      decider.decide(request);
    } else if (output instanceof MemberOutput.AdvanceTerm promise) {
      executor.advanceTerm(promise.term());
    } else if (output instanceof MemberOutput.Perform perform) {
      perform(perform.action());
    } else if (output instanceof MemberOutput.Fence fence) {
      fence(fence);
    } else if (output instanceof MemberOutput.EndWatchdogWait wait) {
      fencer.cancelWatchdogWait(wait.node());
    } else if (output instanceof MemberOutput.ClientResponse answer) {
      Consumer<Reply> client = clients.remove(answer.request());
      if (client != null) {
        client.accept(answer.reply());
      }
    } else if (output instanceof MemberOutput.SetTimer timer) {
      setTimer(timer.timer(), timer.delayMs());
    } else if (output instanceof MemberOutput.CancelTimer timer) {
      cancel(timer.timer());
    } else if (output instanceof MemberOutput.Failed failure) {
      cluster.notifyWatchers(watcher -> watcher.failed(node(), failure));
    } else if (output instanceof MemberOutput.Leave leave) {
      leave(leave);
    } else if (output instanceof MemberOutput.Publish publish) {
      cluster.notifyWatchers(watcher -> watcher.onEffect(this, publish.effect()));
    } else if (output instanceof MemberOutput.ProbeStarted request) {
      executor.probeStartedResources(request.instance());
    } else if (output instanceof MemberOutput.UpdateMembers update) {
      machine.updateMembers(update.members());
    } else if (output instanceof MemberOutput.CheckPolicies request) {
      checkPolicies(request);
    } else if (output instanceof MemberOutput.SaveInput input) {
      lastInput = new Input(input.cib(), Long.parseLong(input.cib().get("execution-date")));
    }
  }

  private void notifySent(Message message) {
    cluster.notifyWatchers(watcher -> watcher.sent(this, message));
  }

  private void store(long writeId, MemberDocument document) {
    configuration = document.cib();
    Consumer<String> whenDone =
        problem ->
            take(
                problem == null
                    ? new MemberInput.Stored(writeId)
                    : new MemberInput.StoreFailed(writeId, problem));
    machine.disk().store(document, whenDone);
  }

  private void perform(Effect.PerformOperation action) {
    if (!handlingPeerMessage) {
      notifySent(action);
    }
    String executorInstance = member instanceof ExecutorNode node ? node.instance() : null;
    cluster.notifyWatchers(watcher -> watcher.ordered(executorInstance, action));
    executor.perform(action);
  }

  private void leave(MemberOutput.Leave leave) {
    executor.refuse("the node is leaving");
    if (feeder != null) {
      if (leave.fenced()) {
        feeder.fenced();
      }
      feeder.stop(leave.clean());
    }
    exit(true);
    machine.left(leave);
  }

  private void checkPolicies(MemberOutput.CheckPolicies request) {
    SimulatedPolicies policies = cluster.simulatedPolicies();
    if (policies.supportsPolicyCheck(machine.name())) {
      String problem =
          ConfiguredPolicies.problem(request.policies(), List.of())
              .orElse(policies.problemOn(machine.name()));
      take(new MemberInput.PoliciesChecked(request.requestId(), problem));
    }
  }

  /** Returns the production fencer, with simulated agent processes. */
  private DeviceFencer deviceFencer() {
    FenceAgents agents =
        new FenceAgents(Path.of("/usr/sbin"), cluster.fencer().agentHostFor(this::runWhenIdle));
    DeviceActions actions = new DeviceActions(agents, machine::nowMs);
    return new DeviceFencer(
        () -> FencingConfiguration.of(configuration, machine.wallMs() / 1000, node(), text -> {}),
        actions,
        new DeviceTargets(actions, machine::nowMs),
        processTimer(),
        () -> machine.random().fencingDelayShare(machine.cluster().machines().get(0) == machine));
  }

  private void fence(MemberOutput.Fence fence) {

    if (!handlingPeerMessage) {
      notifySent(fence.action());
    }
    cluster.notifyWatchers(watcher -> watcher.fencing(this, fence.action()));
    fencer.fence(fence.action(), fence.proposed());
  }

  private void fenced(Event.FencingFinished report) {
    if (report.confirmsTargetDown() && report.result().byWatchdog()) {
      cluster.notifyWatchers(watcher -> watcher.fenced(report.request().target()));
    }
    happened(report);
  }

  private void setTimer(String name, long delayMs) {
    cancel(name);
    Timer[] self = new Timer[1];
    Runnable fire =
        () -> {
          // The timer may have been cancelled or rescheduled in the meantime.
          if (timers.remove(name, self[0])) {
            step(new MemberInput.TimerFired(name));
          }
        };
    self[0] = processTimer().after(delayMs, fire);
    timers.put(name, self[0]);
  }

  private void cancel(String name) {
    Timer timer = timers.remove(name);
    if (timer != null) {
      timer.cancel();
    }
  }
}
