package io.rulemaker.simulator;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.fencing.watchdog.WatchdogFeeder;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage.Dispatch;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.executor.ExecutorNode;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One incarnation of the cluster service on a machine: a member or an executor, together with the
 * components that carry out its outputs. It runs in a {@link SimulatedProcess}, and passes actions
 * to an {@link ActionRunner}.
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
  private final SimulatedProcess process;
  private final ActionRunner actions;
  private final Endpoint endpoint;
  private final Map<Long, Consumer<Reply>> clients = new HashMap<>();
  private WatchdogFeeder feeder;
  private long watchdogMs;
  private long requests;
  private List<String> viewMembers = List.of();
  private Input lastInput;

  /** The message of another node that the current step handles; null for any other input. */
  private Message peerMessage;

  /** The input of a member's last decision. */
  public record Input(Element cib, long atSeconds) {}

  SimulatedService(SimulatedMachine machine, String instance, Participant member) {
    this.machine = machine;
    this.cluster = machine.cluster();
    this.instance = instance;
    this.member = member;
    this.decider = new SimulatedDecider(this, cluster);
    this.process = new SimulatedProcess(machine);
    this.actions = new ActionRunner(machine, process, this::happened);
    this.endpoint = cluster.network().attach(machine.name(), this);
  }

  /** Starts feeding the machine's watchdog, which is armed when the first view arrives. */
  void startWatchdog() {
    feeder = machine.watchdog().newFeeder(actions.runner()::isIdle);
    configureWatchdog(machine.disk().durable());
    process.runWhenIdle(this::tickWatchdogRepeatedly);
  }

  void startStorageProbe() {
    machine.disk().onFault(new SimulatedStorageProbe(this, process)::schedule);
  }

  private void configureWatchdog(MemberDocument document) {
    if (feeder != null && document != null && document.cib() != null) {
      feeder.request(machine.watchdog().requestedMs(document.cib(), machine.wallMs() / 1000));
    }
  }

  private void tickWatchdogRepeatedly() {
    tickWatchdog();
    process.after(LossDetection.WATCHDOG_FEED_INTERVAL_MS, this::tickWatchdogRepeatedly);
  }

  private void tickWatchdog() {
    feeder.tick(() -> member.selfFencing(machine.nowMs()), 0);
    if (feeder.promisedTimeoutMs() != watchdogMs) {
      watchdogMs = feeder.promisedTimeoutMs();
      step(new MemberInput.WatchdogArmed(watchdogMs));
    }
  }

  /** Restarts the recurring operations of a recorded cluster. */
  void repeat(List<Effect.PerformOperation> monitors) {
    monitors.forEach(actions.runner()::perform);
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

  /** Like {@link #leads}, but also true for an isolated leader. */
  public boolean claimsLeadership() {
    return member.currentLeader().equals(Optional.of(node()));
  }

  /** Returns the CIB of the member's controller; empty unless it is a leader. */
  public Optional<Element> workingCib() {
    return member instanceof Member voter ? voter.workingCib() : Optional.empty();
  }

  /** Returns whether a node is in the latest view. */
  public boolean sees(String node) {
    return viewMembers.contains(node);
  }

  public boolean alive() {
    return process.isAlive();
  }

  /** Returns the input of the member's last decision; null if it made none. */
  public Input lastInput() {
    return lastInput;
  }

  @Override
  public LossDetection lossDetection() {
    return member.lossDetection();
  }

  @Override
  public boolean responds() {
    return alive() && !process.isPaused();
  }

  @Override
  public void viewed(ClusterView view) {
    process.runWhenIdle(
        () -> {
          machine.log(() -> "view changed: " + view.members());
          if (feeder != null && viewMembers.isEmpty()) {
            feeder.join();
            tickWatchdog();
          }
          viewMembers = view.members();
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
    if (alive() && process.isPaused() != stopped) {
      machine.log(() -> stopped ? "paused (SIGSTOP)" : "resumed (SIGCONT)");
      process.setPaused(stopped);
      cluster.network().scheduleReachabilityChecks();
      process.runQueuedTasks();
    }
  }

  /** Pauses or resumes only the member's state machine; the network layer keeps responding. */
  public void stall(boolean stopped) {
    process.setStalled(stopped);
    process.runQueuedTasks();
  }

  /** Returns whether the state machine is {@linkplain #stall stalled}. */
  public boolean isStalled() {
    return process.isStalled();
  }

  /** Kills the process. Its resources keep running. */
  public void kill() {
    if (alive() && machine.isOn()) {
      cluster.notifyWatchers(watcher -> watcher.killed(node()));
    }
    exit(false);
  }

  private void exit(boolean graceful) {
    if (alive()) {
      process.exit();
      machine.watchdog().release();
      endpoint.detach(graceful);
    }
  }

  /** Queues an input for the member, preserving order. */
  public void take(MemberInput input) {
    process.runWhenIdle(() -> step(input));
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
    peerMessage =
        input instanceof MemberInput.MessageReceived received
                && !received.sender().equals(machine.name())
            ? Dispatch.unwrap(received.message())
            : null;
    for (MemberOutput output : member.step(input, machine.nowMs())) {
      if (alive()) {
        execute(output instanceof MemberOutput.BuildReply reply ? reply.build() : output);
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
      actions.runner().advanceTerm(promise.term());
    } else if (output instanceof MemberOutput.Perform perform) {
      perform(perform.action());
    } else if (output instanceof MemberOutput.Fence fence) {
      fence(fence);
    } else if (output instanceof MemberOutput.CancelFencingWait wait) {
      actions.fencer().cancelWait(wait.node());
    } else if (output instanceof MemberOutput.WithdrawFencing withdrawal) {
      actions.fencer().withdraw(withdrawal.key());
    } else if (output instanceof MemberOutput.QueryPower query) {
      actions
          .fencer()
          .queryPower(
              query.node(),
              query.timeoutMs(),
              off -> take(new MemberInput.PowerQueried(query.node(), off)));
    } else if (output instanceof MemberOutput.ClientResponse answer) {
      Consumer<Reply> client = clients.remove(answer.request());
      if (client != null) {
        client.accept(answer.reply());
      }
    } else if (output instanceof MemberOutput.SetTimer timer) {
      process.setTimer(
          timer.timer(), timer.delayMs(), () -> step(new MemberInput.TimerFired(timer.timer())));
    } else if (output instanceof MemberOutput.CancelTimer timer) {
      process.cancelTimer(timer.timer());
    } else if (output instanceof MemberOutput.Failed failure) {
      cluster.notifyWatchers(watcher -> watcher.failed(node(), failure));
    } else if (output instanceof MemberOutput.Leave leave) {
      leave(leave);
    } else if (output instanceof MemberOutput.Publish publish) {
      cluster.notifyWatchers(watcher -> watcher.onEffect(this, publish.effect()));

    } else if (output instanceof MemberOutput.SaveMembers save) {
      machine.updateMembers(save.members());
    } else if (output instanceof MemberOutput.CheckPolicies request) {
      checkPolicies(request);
    } else if (output instanceof MemberOutput.SaveInput input) {
      lastInput = new Input(input.cib(), Long.parseLong(input.cib().get("execution-date")));
    }
  }

  private void notifySent(Message message) {
    // No node performs the action of a dispatch that names no instance.
    boolean recall = message instanceof Dispatch dispatch && dispatch.instance() == null;
    Message sent = recall ? message : Dispatch.unwrap(message);
    if (sent instanceof Effect.PerformOperation action) {
      cluster.actualState().dispatched(action.request());
    }
    cluster.notifyWatchers(watcher -> watcher.sent(this, sent));
  }

  private void store(long writeId, MemberDocument document) {
    actions.setConfiguration(document.cib());
    configureWatchdog(document);
    Consumer<String> whenDone =
        problem ->
            take(
                problem == null
                    ? new MemberInput.Stored(writeId)
                    : new MemberInput.StoreFailed(writeId, problem));
    machine.disk().store(document, whenDone);
  }

  private void perform(Effect.PerformOperation action) {
    if (!action.equals(peerMessage)) {
      notifySent(action);
    }
    String executorInstance = member instanceof ExecutorNode ? instance : null;
    cluster.notifyWatchers(watcher -> watcher.ordered(executorInstance, action));
    actions.runner().perform(action);
  }

  private void leave(MemberOutput.Leave leave) {
    actions.runner().refuse("the node is leaving");
    if (feeder != null) {
      if (leave.fenced()) {
        feeder.fenced();
      }
      feeder.stop(leave.clean(), leave.released());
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

  private void fence(MemberOutput.Fence fence) {
    if (!fence.action().equals(peerMessage)) {
      notifySent(fence.action());
    }
    cluster.notifyWatchers(watcher -> watcher.fencing(this, fence.action()));
    actions.fencer().fence(fence.action(), fence.proposed());
  }

  /** Returns the production objects that hold the state of this service, to measure their size. */
  public List<Object> productionObjects() {
    return Arrays.asList(member, decider.session(), actions.runner(), actions.fencer(), clients);
  }
}
