package io.rulemaker.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.common.thread.FixedPool;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests operations whose launch blocks. A secret store stands in for the hung mount. */
@Timeout(60)
class TimeLimitedRunnerTest {
  private static final Map<String, String> ON_MOUNT = Map.of("password", "{secret:a}");

  private final CompletableFuture<String> mount = new CompletableFuture<>();
  private final AtomicInteger reads = new AtomicInteger();
  private final ElasticPool threads = new ElasticPool(1, "launcher");
  private final FixedPool clock = new FixedPool(1, "timer");
  private final BlockingQueue<OperationResult> agentResults = new LinkedBlockingQueue<>();
  private final AgentFixture agents =
      AgentFixture.ofTest(
          Map.of(),
          name -> {
            reads.incrementAndGet();
            return mount.join();
          });
  private final AgentRunner runner =
      limited(
          (request, whenDone) ->
              agents.runner().perform(request, whenDone.andThen(agentResults::add)),
          50_000);

  private AgentRunner limited(AgentRunner inner, long graceMs) {
    TaskTimer timers =
        (delayMs, task) -> {
          Future<?> scheduled = clock.schedule(task, delayMs, TimeUnit.MILLISECONDS);
          return () -> scheduled.cancel(false);
        };
    return new TimeLimitedRunner(inner, threads, timers, graceMs);
  }

  @AfterEach
  void close() {
    mount.complete("secret");
    agents.close();
    threads.shutdown();
    clock.shutdownNow();
  }

  private static CompletableFuture<OperationResult> begin(
      AgentRunner on,
      String resource,
      String task,
      Map<String, String> parameters,
      long timeoutMs) {
    AgentId agent = AgentId.parse("ocf:test:Env");
    CompletableFuture<OperationResult> result = new CompletableFuture<>();
    on.perform(
        new OperationRequest(resource, agent, task, 0, "n1", parameters, Map.of(), timeoutMs, 0),
        result::complete);
    return result;
  }

  @Test
  void blockedOperationDelaysNoOtherResource() {
    CompletableFuture<OperationResult> blocked = begin(runner, "a", "monitor", ON_MOUNT, 50_000);
    assertEquals(
        ExecutionStatus.DONE, begin(runner, "b", "monitor", Map.of(), 20_000).join().status());
    assertFalse(blocked.isDone());
    mount.complete("secret");
    assertEquals(ExecutionStatus.DONE, blocked.join().status());
  }

  @Test
  void blockedMonitorsTimeOutWithoutAccumulatingAndDoNotDelayAStop() {
    for (int run = 0; run < 3; run++) {
      OperationResult result = begin(runner, "a", "monitor", ON_MOUNT, 200).join();
      assertEquals(ExecutionStatus.TIMEOUT, result.status());
    }
    assertEquals(
        ExecutionStatus.DONE, begin(runner, "a", "stop", Map.of(), 20_000).join().status());
    assertEquals(1, reads.get());
  }

  @Test
  void startThatTimedOutIsNeverLaunchedAndIsAwaitedByTheStop() throws InterruptedException {
    assertEquals(
        ExecutionStatus.TIMEOUT, begin(runner, "a", "start", ON_MOUNT, 200).join().status());
    OperationResult stop = begin(runner, "a", "stop", Map.of(), 200).join();
    assertTrue(stop.exitReason().contains("an earlier operation"), stop.exitReason());

    mount.complete("secret");
    OperationResult late = agentResults.take();
    assertEquals(ExecutionStatus.TIMEOUT, late.status());
    assertEquals("", late.output(), "the agent prints its environment if it runs");
    assertEquals(
        ExecutionStatus.DONE, begin(runner, "a", "stop", Map.of(), 20_000).join().status());
  }

  @Test
  void lostResultBecomesATimeout() {
    AgentRunner silent = limited((request, whenDone) -> {}, 100);
    assertEquals(
        ExecutionStatus.TIMEOUT, begin(silent, "a", "monitor", Map.of(), 200).join().status());
  }

  @Test
  void errorDuringTheLaunchFailsTheOperation() {
    AgentRunner failing =
        limited(
            (request, whenDone) -> {
              throw new OutOfMemoryError("no thread");
            },
            100);
    assertEquals(
        "internal error: no thread",
        begin(failing, "a", "start", Map.of(), 20_000).join().exitReason());
  }
}
