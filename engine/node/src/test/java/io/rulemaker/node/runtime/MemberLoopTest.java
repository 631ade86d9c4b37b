package io.rulemaker.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage.Heartbeat;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Tests that a leader's messages stay in order even when two threads send them, and that output
 * failures are handled.
 */
class MemberLoopTest {
  private static final MemberInput INPUT =
      new MemberInput.ViewChanged(new ClusterView(1, List.of("a")));

  private static Heartbeat heartbeatTo(String... followers) {
    return new Heartbeat(
        64,
        0,
        List.of(followers),
        /* quorate= */ true,
        /* allMembersSeen= */ true,
        new ConfigurationVersion(0, 64, 1, 0),
        7,
        List.of(),
        1_000,
        /* watchdogsReleased= */ true,
        Map.of(),
        null,
        false);
  }

  @Test
  void doesNotSendStaleHeartbeatAfterResponseToNewFollower() throws Exception {
    CountDownLatch stepStarted = new CountDownLatch(1);
    CountDownLatch heartbeatStarted = new CountDownLatch(1);
    CountDownLatch responseSent = new CountDownLatch(1);
    CountDownLatch ended = new CountDownLatch(1);
    Participant leader =
        new Participant() {
          private boolean started;

          @Override
          public List<MemberOutput> step(MemberInput input, long nowMs) {
            if (!started) {
              started = true;
              return List.of(new MemberOutput.Broadcast(heartbeatTo("a")));
            }
            stepStarted.countDown();
            await(heartbeatStarted);
            return List.of(new MemberOutput.Send("b", heartbeatTo("a", "b")));
          }

          @Override
          public boolean leads() {
            return true;
          }
        };
    List<List<String>> sent = Collections.synchronizedList(new ArrayList<>());
    Consumer<MemberOutput> outputs =
        output -> {
          if (output instanceof MemberOutput.Send send) {
            sent.add(((Heartbeat) send.message()).followers());
            responseSent.countDown();
          } else if (stepStarted.getCount() > 0) {
            return; // Ignore the initial heartbeat.
          } else {
            heartbeatStarted.countDown();
            // Give the loop thread a chance to send its response before this heartbeat.
            try {
              responseSent.await(500, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
            Heartbeat heartbeat = (Heartbeat) ((MemberOutput.Broadcast) output).message();
            sent.add(heartbeat.followers());
          }
        };
    try (MemberLoop loop =
        new MemberLoop(
            leader,
            () -> 0,
            (delayMs, task) -> () -> {},
            outputs,
            leads -> {},
            defect -> ended.countDown())) {
      loop.start();
      loop.offer(INPUT);
      loop.offer(INPUT);
      await(stepStarted);
      loop.heartbeatDuringStep();
      await(responseSent);
    }
    assertEquals(List.of(List.of("a"), List.of("a", "b")), sent);
    assertEquals(1, ended.getCount());
  }

  /**
   * Every output handler throws; the member receives a failure for each output that expects a
   * result.
   */
  @Test
  void notifiesMemberWhenOutputHandlersThrow() throws Exception {
    AgentId agent = new AgentId("ocf", "heartbeat", "Dummy");
    TransitionKey key = new TransitionKey(1, 1, 0, "c");
    OperationRequest start =
        new OperationRequest("web", agent, "start", 0, "a", Map.of(), Map.of(), 1, 0);
    FencingRequest off = new FencingRequest("b", "off", 1, 0, 0);
    List<MemberOutput> failingOutputs =
        List.of(
            new MemberOutput.Broadcast(heartbeatTo("a")),
            new MemberOutput.Store(7, null),
            new MemberOutput.Decide(8, null, List.of()),
            new MemberOutput.Perform(new Effect.PerformOperation(key, 1, "a", start)),
            new MemberOutput.Fence(new Effect.FenceNode(key, 1, off), null),
            new MemberOutput.AdvanceTerm(1));
    List<String> received = Collections.synchronizedList(new ArrayList<>());
    CountDownLatch all = new CountDownLatch(4);
    List<Throwable> fatalErrors = new ArrayList<>();
    Participant member =
        new Participant() {
          @Override
          public List<MemberOutput> step(MemberInput input, long nowMs) {
            if (input == INPUT) {
              return failingOutputs;
            }
            received.add(input.toString().replaceAll("(?s)internal error '(.*?)'.*", "$1"));
            all.countDown();
            return List.of();
          }

          @Override
          public boolean leads() {
            return false;
          }
        };
    try (MemberLoop loop =
        new MemberLoop(
            member,
            () -> 0,
            (delayMs, task) -> () -> {},
            command -> {
              throw new IllegalStateException("fails");
            },
            leads -> {},
            fatalErrors::add)) {
      loop.start();
      loop.offer(INPUT);
      await(all);
    }
    assertEquals(List.of(), fatalErrors);
    assertEquals("StoreFailed[writeId=7, reason=service-2", received.get(0));
    assertEquals("DecisionFailed[requestId=8, reason=service-3", received.get(1));
    assertTrue(
        received.get(2).contains("OperationFinished") && received.get(2).endsWith("service-4"));
    assertTrue(
        received.get(3).contains("FencingFinished") && received.get(3).endsWith("service-5"));
  }

  @Test
  void keepsSteppingWhileReplyIsBuiltAndReportsItsFailure() {
    CountDownLatch nextStep = new CountDownLatch(1);
    Supplier<Reply> slow =
        () -> {
          await(nextStep);
          throw new IllegalStateException("fails");
        };
    Participant member =
        new Participant() {
          @Override
          public List<MemberOutput> step(MemberInput input, long nowMs) {
            if (input instanceof MemberInput.ClientRequest client) {
              return List.of(
                  new MemberOutput.BuildReply(
                      slow, reply -> new MemberOutput.ClientResponse(client.request(), reply)));
            }
            nextStep.countDown();
            return List.of();
          }

          @Override
          public boolean leads() {
            return false;
          }
        };
    try (MemberLoop loop =
        new MemberLoop(
            member,
            () -> 0,
            (delayMs, task) -> () -> {},
            output -> {},
            leads -> {},
            defect -> {})) {
      CompletableFuture<Reply> reply = new CompletableFuture<>();
      loop.start();
      loop.ask(new Command.Query(), reply::complete);
      loop.offer(INPUT);

      assertTrue(reply.orTimeout(30, TimeUnit.SECONDS).join().isRefused(Reply.Kind.INVALID));
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      assertTrue(latch.await(60, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
