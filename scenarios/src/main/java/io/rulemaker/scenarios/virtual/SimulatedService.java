package io.rulemaker.scenarios.virtual;

import io.rulemaker.agents.LocalExecutor;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Executor;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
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
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.FailureTimeout;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One incarnation of the cluster service on a machine: a member or an executor, together with the
 * components that run its agents and carry out its outputs. It can be paused, and then resumes with
 * stale state.
 */
public final class SimulatedService implements SimulatedNetwork.Receiver {
  /**
   * The controller name in the transition keys of recurring operations resumed from a recorded
   * cluster.
   */
  public static final String RECORDED = "recorded";

  private static final long DECISION_TIMEOUT_MS = 10_000;

  /** The delay after which the service manager restarts a service that has exited, in ms. */
  private static final long RESTART_DELAY_MS = 1_000;

  private final SimulatedMachine machine;
  private final String instance;
  private final Participant member;
  private final Controller.Decider decider;
  private final LocalExecutor executor;
  private final LocalFencer fencer;
  private final ConnectionAgent connections;
  private final SimulatedNetwork.End end;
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
  private List<String> seen = List.of();
  private Input lastInput;
  private boolean relays;

  /** The newest configuration that the member has stored or is storing; null if it has none. */
  private Element configuration;

  /** The input of a member's last decision. */
  public record Input(Element cib, long atSeconds) {}

  public SimulatedService(SimulatedMachine machine, String instance, Participant member) {
    this.machine = machine;
    this.instance = instance;
    this.member = member;
    MemberDocument stored = machine.disk().durable();
    this.configuration = stored == null ? null : stored.cib();
    this.decider = machine.cluster().decider();
    this.connections = new ConnectionAgent(later());
    this.executor =
        new LocalExecutor(
            (request, whenDone) -> {
              Executor agents =
                  ConnectionAgent.isFor(request.agent()) ? connections : machine.agents();
              agents.perform(request, result -> runWhenIdle(() -> whenDone.accept(result)));
            },
            machine.started(),
            Effect.PerformOperation::request,
            later(),
            report -> {
              if (!isRecorded(report)) {
                take(new MemberInput.LocalEvent(report));
              }
            });
    this.fencer = new LocalFencer(deviceFencer(), later(), this::fenced);
    this.end = machine.cluster().network().attach(machine.name(), this);
  }

  /** Starts feeding the machine's watchdog, which is armed when the first view arrives. */
  void startWatchdog() {
    feeder = machine.watchdog().newFeeder(executor::isIdle);
    runWhenIdle(this::tickWatchdogRepeatedly);
  }

  private void tickWatchdogRepeatedly() {
    tickWatchdog();
    later().after(FailureTimeout.WATCHDOG_FEED_INTERVAL_MS, this::tickWatchdogRepeatedly);
  }

  private void tickWatchdog() {
    feeder.tick(member.selfFencing(machine.nowMs()));
    if (feeder.confirmedTimeoutMs() != watchdogMs) {
      watchdogMs = feeder.confirmedTimeoutMs();
      step(new MemberInput.WatchdogArmed(watchdogMs));
    }
  }

  /**
   * Restarts the recurring operations of a recorded cluster, whose results are already in the
   * status.
   */
  void repeat(List<Effect.PerformOperation> monitors) {
    monitors.forEach(executor::perform);
  }

  private static boolean isRecorded(Event.OperationFinished report) {
    return report.key().controller().equals(RECORDED)
        && report.result().exitCode() == report.key().targetRc();
  }

  /** Probes the resources that a previous incarnation started on this machine. */
  public void probeStartedResources() {
    executor.probeStartedResources(instance);
  }

  void clockStepped(long offsetMs) {
    take(new MemberInput.ClockStepped(offsetMs));
  }

  /** Returns the id of this incarnation. */
  public String instance() {
    return instance;
  }

  /** Returns the name of the machine. */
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
    return seen.contains(node);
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
          log(() -> "sees " + view.members());
          if (feeder != null && seen.isEmpty()) {
            feeder.join();
            tickWatchdog();
          }
          seen = view.members();
          connections.see(seen);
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
      log(() -> stopped ? "is stopped (SIGSTOP)" : "goes on (SIGCONT)");
      paused = stopped;
      machine.cluster().network().scheduleReachabilityChecks();
      work();
    }
  }

  /** Pauses or resumes only the member; its network layer keeps responding. */
  public void stall(boolean stopped) {
    stalled = stopped;
    work();
  }

  /** Kills the process. Its resources keep running. */
  public void kill() {
    end(false);
  }

  private void end(boolean orderly) {
    if (alive) {
      alive = false;
      inbox.clear();
      machine.watchdog().release();
      end.detach(orderly);
    }
  }

  private TaskTimer later() {
    return (delayMs, task) -> {
      Timer timer = machine.power().after(delayMs, () -> runWhenIdle(task));
      return timer;
    };
  }

  /** Queues a task to run as soon as the process is unpaused and idle. */
  private void runWhenIdle(Runnable task) {
    if (alive) {
      inbox.add(task);
      work();
    }
  }

  /** Queues an input for the member, preserving order. */
  public void take(MemberInput input) {
    runWhenIdle(() -> step(input));
  }

  private void work() {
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
    Watcher watcher = machine.cluster().watcher();
    watcher.stepped(machine.name(), input);
    machine.cluster().stepped();
    if (input instanceof MemberInput.MessageReceived received) {
      log(() -> "hears from " + received.sender() + ": " + TraceFormatter.of(received.message()));
    } else {
      log(() -> "takes " + TraceFormatter.of(input));
    }
    relays =
        input instanceof MemberInput.MessageReceived received
            && !received.sender().equals(machine.name());
    execute(member.step(input, machine.nowMs()));
    end.lead(member.supersedesOtherLeaders());
  }

  /** Notifies the member that the policies on this machine have changed. */
  public void policiesLoaded() {
    SimulatedPolicies policies = machine.cluster().simulatedPolicies();
    take(new MemberInput.PoliciesLoaded(policies.sets(), 1, policies.problemOn(machine.name())));
  }

  /**
   * Simulates computing a decision on a separate thread. The member keeps running but must not
   * modify the input.
   */
  private void decide(MemberOutput.Decide outputRequest) {
    switch (machine.cluster().simulatedPolicies().next(outputRequest.policies())) {
      case DECIDES ->
          scheduleDecisionResult(
              machine.cluster().beginDecision(), outputRequest, () -> decided(outputRequest));
      case FAILS ->
          scheduleDecisionResult(
              machine.cluster().beginDecision(),
              outputRequest,
              () -> new MemberInput.DecisionFailed(outputRequest.requestId(), "a rule failed"));
      case HANGS ->
          scheduleDecisionResult(
              DECISION_TIMEOUT_MS,
              outputRequest,
              () ->
                  new MemberInput.DecisionFailed(outputRequest.requestId(), "no decision in time"));
      case KILLS ->
          machine
              .power()
              .after(
                  machine.cluster().crashDelayMs(),
                  () -> {
                    if (alive) {
                      log(() -> "does not survive the decision");
                      kill();
                      machine.power().after(RESTART_DELAY_MS, machine::start);
                    }
                  });
    }
  }

  /** Computes the decision, or returns a failure if the user rules fail on this input. */
  private MemberInput decided(MemberOutput.Decide outputRequest) {
    PolicySet rules = machine.cluster().simulatedPolicies().written(outputRequest.policies());
    try {
      return new MemberInput.Decided(
          outputRequest.requestId(),
          rules == null
              ? decider.decide(outputRequest.snapshot())
              : new Scheduler(rules).schedule(outputRequest.snapshot()));
    } catch (PolicyFailure e) {
      return new MemberInput.DecisionFailed(outputRequest.requestId(), e.getMessage());
    }
  }

  private void scheduleDecisionResult(
      long ms, MemberOutput.Decide outputRequest, Supplier<MemberInput> answer) {
    int revision = outputRequest.snapshot().cib().revision();
    machine
        .power()
        .after(
            ms,
            () -> {
              if (!alive) {
                return;
              }
              if (revision != outputRequest.snapshot().cib().revision()) {
                throw new InvariantViolation(
                    instance + " changed the status while it was decided from");
              }
              take(answer.get());
            });
  }

  private void execute(List<MemberOutput> outputs) {
    for (MemberOutput output : outputs) {
      if (!alive) {
        return;
      }
      execute(output);
    }
  }

  private void execute(MemberOutput output) {
    log(() -> "  wants " + TraceFormatter.of(output));
    Watcher watcher = machine.cluster().watcher();
    watcher.wanted(machine.name(), output);
    if (output instanceof MemberOutput.Send send) {
      watcher.sent(this, send.message());
      end.send(send.to(), send.message());
    } else if (output instanceof MemberOutput.Broadcast cast) {
      watcher.sent(this, cast.message());
      end.members().forEach(name -> end.send(name, cast.message()));
    } else if (output instanceof MemberOutput.SendToWitness ask) {
      SimulatedWitness witness = machine.cluster().witness();
      if (witness != null) { // without a witness, the request goes unanswered
        witness.ask(
            machine.name(),
            ask.request(),
            answer -> take(new MemberInput.WitnessResponded(answer)));
      }
    } else if (output instanceof MemberOutput.Store store) {
      configuration = store.document().cib();
      machine.disk().store(store.document(), problem -> stored(store.writeId(), problem));
    } else if (output instanceof MemberOutput.Decide outputRequest) {
      decide(outputRequest);
    } else if (output instanceof MemberOutput.AdvanceTerm promise) {
      executor.obey(promise.term());
    } else if (output instanceof MemberOutput.Perform perform) {
      if (!relays) {
        watcher.sent(this, perform.action());
      }
      watcher.ordered(
          member instanceof ExecutorNode node ? node.instance() : null, perform.action());
      executor.perform(perform.action());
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
      setTimer(timer);
    } else if (output instanceof MemberOutput.CancelTimer timer) {
      cancel(timer.timer());
    } else if (output instanceof MemberOutput.Failed failure) {
      watcher.failed(machine.name(), failure);
    } else if (output instanceof MemberOutput.Leave leave) {
      executor.refuse("the node leaves");
      if (feeder != null) {
        if (leave.fenced()) {
          feeder.fenced();
        }
        feeder.stop(leave.clean());
      }
      end(true);
      machine.left(leave);
    } else if (output instanceof MemberOutput.Publish publish) {
      watcher.onEffect(this, publish.effect());
    } else if (output instanceof MemberOutput.ProbeStarted outputRequest) {
      executor.probeStartedResources(outputRequest.instance());
    } else if (output instanceof MemberOutput.UpdateMembers update) {
      machine.know(update.members());
    } else if (output instanceof MemberOutput.CheckPolicies outputRequest) {
      check(outputRequest);
    } else if (output instanceof MemberOutput.SaveInput input) {
      lastInput = new Input(input.cib(), Long.parseLong(input.cib().get("execution-date")));
    }
  }

  private void check(MemberOutput.CheckPolicies outputRequest) {
    SimulatedPolicies policies = machine.cluster().simulatedPolicies();
    if (policies.supportsPolicyCheck(machine.name())) {
      String problem =
          ConfiguredPolicies.problem(outputRequest.policies(), List.of())
              .orElse(policies.problemOn(machine.name()));
      take(new MemberInput.PoliciesChecked(outputRequest.requestId(), problem));
    }
  }

  private void stored(long ticket, String problem) {
    take(
        problem == null
            ? new MemberInput.Stored(ticket)
            : new MemberInput.StoreFailed(ticket, problem));
  }

  /** Returns the production fencer, with simulated agent processes. */
  private DeviceFencer deviceFencer() {
    FenceAgents agents =
        new FenceAgents(
            Path.of("/usr/sbin"), machine.cluster().fencer().agentHostFor(this::runWhenIdle));
    DeviceActions actions = new DeviceActions(agents, machine::nowMs);
    return new DeviceFencer(
        () -> FencingConfiguration.of(configuration, machine.wallMs() / 1000, node(), text -> {}),
        actions,
        new DeviceTargets(actions, machine::nowMs),
        later(),
        machine.random()::fraction);
  }

  private void fence(MemberOutput.Fence fence) {
    Watcher watcher = machine.cluster().watcher();
    if (!relays) {
      watcher.sent(this, fence.action());
    }
    watcher.fencing(this, fence.action());
    fencer.fence(fence.action(), fence.proposed());
  }

  private void fenced(Event.FencingFinished report) {
    if (report.confirmsTargetDown() && report.result().byWatchdog()) {
      machine.cluster().watcher().fenced(report.request().target());
    }
    happened(report);
  }

  private void setTimer(MemberOutput.SetTimer outputRequest) {
    cancel(outputRequest.timer());
    Timer[] self = new Timer[1];
    self[0] =
        machine
            .power()
            .after(
                outputRequest.delayMs(),
                () ->
                    runWhenIdle(
                        () -> {
                          // The timer may have been cancelled or rescheduled in the meantime.
                          if (timers.remove(outputRequest.timer(), self[0])) {
                            step(new MemberInput.TimerFired(outputRequest.timer()));
                          }
                        }));
    timers.put(outputRequest.timer(), self[0]);
  }

  private void cancel(String name) {
    Timer timer = timers.remove(name);
    if (timer != null) {
      timer.cancel();
    }
  }

  private void log(Supplier<String> what) {
    machine.cluster().trace().log(machine.name(), what);
  }
}
