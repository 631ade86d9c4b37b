package io.rulemaker.membership;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.executor.ExecutorNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Drives a single executor, x, step by step. The test acts as its leader (a), its agents and its
 * disk.
 */
final class LoneExecutor {
  static final long TERM = 65;
  private static final long TIMEOUT_MS = 60_000;
  private static final String INSTANCE = "x#1";

  /**
   * The actions that the executor has requested and the test has not consumed yet, oldest first.
   */
  final List<PerformOperation> dispatchedActions = new ArrayList<>();

  /** The messages that the executor has sent, oldest first. */
  final List<Message> sent = new ArrayList<>();

  /** The executor's shutdown output; null while it is still running. */
  MemberOutput.Leave left;

  private final ExecutorNode node =
      new ExecutorNode(
          new MemberSettings(
              "x", "test", QuorumCounter.Settings.majorityOf(Set.of("a")), 1_000, INSTANCE),
          TIMEOUT_MS,
          null);

  private long nowMs = 1_000_000;
  private long views;
  private int actions;

  /**
   * Creates an executor that is registered with a leader.
   *
   * @param noQuorumPolicy the policy that the leader sends to it
   */
  LoneExecutor(String noQuorumPolicy) {
    acceptLeader(TERM);
    receive(
        new MemberMessage.RegisterExecutorResponse(
            TERM,
            INSTANCE,
            0,
            noQuorumPolicy,
            /* storageFencing= */ false,
            /* probed= */ false,
            null));
  }

  /** Delivers a view and heartbeats from the leader in the given term. */
  void acceptLeader(long term) {
    step(new MemberInput.ViewChanged(new ClusterView(++views, List.of("a", "x"))));
    receiveHeartbeat(term);
    receiveHeartbeat(term);
  }

  void advance(long ms) {
    nowMs += ms;
  }

  void receiveHeartbeat(long term) {
    receive(
        new MemberMessage.Heartbeat(
            term,
            0,
            List.of("a"),
            /* quorate= */ true,
            /* allMembersSeen= */ true,
            new ConfigurationVersion(0, 0, 0, 0),
            0,
            List.of(),
            1_000,
            /* watchdogsReleased= */ false,
            Map.of(),
            null,
            false));
  }

  String instance() {
    return INSTANCE;
  }

  /** Delivers the leader's confirmation that all resources have been probed. */
  LoneExecutor probed() {
    receive(
        new MemberMessage.RegisterExecutorResponse(
            TERM, INSTANCE, 0, null, /* storageFencing= */ false, /* probed= */ true, null));
    return this;
  }

  void receive(Message message) {
    step(new MemberInput.MessageReceived("a", message));
  }

  /** Dispatches an action from the leader and returns it, still pending. */
  PerformOperation dispatch(String task, String resource) {
    OperationRequest request =
        new OperationRequest(
            resource,
            new AgentId("ocf", "heartbeat", "Dummy"),
            task,
            0,
            "x",
            Map.of(),
            Map.of("promoted_max", "1"),
            20_000,
            0);
    dispatch(new PerformOperation(new TransitionKey(++actions, 1, 0, "a"), TERM, "x", request));
    return next();
  }

  void dispatch(PerformOperation action) {
    receive(new MemberMessage.Dispatch(action, INSTANCE));
  }

  /** Removes and returns the next requested action. */
  PerformOperation next() {
    return dispatchedActions.remove(0);
  }

  void complete(PerformOperation action, int exitCode) {
    complete(action, OperationResult.done(exitCode));
  }

  void complete(PerformOperation action, OperationResult result) {
    step(
        new MemberInput.LocalEvent(
            new Event.OperationFinished(action.key(), action.node(), action.request(), result)));
  }

  /** Starts a resource successfully. */
  LoneExecutor runs(String resource) {
    complete(dispatch("start", resource), 0);
    return this;
  }

  /** Isolates the executor until it applies the no-quorum policy. */
  LoneExecutor isolate() {
    step(new MemberInput.ViewChanged(new ClusterView(++views, List.of("x"))));
    nowMs += TIMEOUT_MS;
    step(new MemberInput.TimerFired("alone"));
    return this;
  }

  void requestShutdown() {
    step(
        new MemberInput.ClientRequest(
            1, new Command.SubmitEvent(new Event.ShutdownRequested("x"))));
  }

  void permitLeave() {
    receive(new Effect.LetLeave(new TransitionKey(0, 0, 0, ""), TERM, "x"));
  }

  void confirmLeave() {
    receive(new MemberMessage.LeaveResponse(TERM, INSTANCE, true));
  }

  <T> List<T> sent(Class<T> type) {
    return sent.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Returns the requested actions, each as {@code TASK RESOURCE}. */
  List<String> requested() {
    return dispatchedActions.stream()
        .map(PerformOperation::request)
        .map(each -> each.task() + " " + each.resource())
        .toList();
  }

  private void step(MemberInput input) {
    nowMs++;
    for (MemberOutput output : node.step(input, nowMs)) {
      if (output instanceof MemberOutput.Perform perform) {
        dispatchedActions.add(perform.action());

      } else if (output instanceof MemberOutput.Send send) {
        sent.add(send.message());
      } else if (output instanceof MemberOutput.Leave leave) {
        left = leave;
      } else if (output instanceof MemberOutput.Store store) {
        step(new MemberInput.Stored(store.writeId()));
      }
    }
  }
}
