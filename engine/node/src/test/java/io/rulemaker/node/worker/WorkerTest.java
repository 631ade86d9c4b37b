package io.rulemaker.node.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.ResilienceAnalysis;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.AdminException.Kind;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.RuntimeFacts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the limits and the isolation of a real worker process. */
@Timeout(300)
@Tag("system")
class WorkerTest {
  private static final ManualTimers TIMERS = new ManualTimers();
  private static final Worker WORKER =
      new Worker(WorkerKind.REQUESTS, new WorkerLimits(48, ManualTimers.TIMEOUT_MS), TIMERS);

  private record Pid() implements Analysis<Long> {
    @Override
    public Long run() {
      return ProcessHandle.current().pid();
    }
  }

  private record Misbehave(String how) implements Analysis<String> {
    @Override
    public String run() {
      List<long[]> memory = new ArrayList<>();
      while (true) {
        switch (how) {
          case "allocate" -> memory.add(new long[1 << 20]);
          case "hang" -> LockSupport.park();
          case "reject" -> throw Kind.NOT_FOUND.exception("Resource 'x' does not exist.");
          default -> throw new StackOverflowError(how + memory.size());
        }
      }
    }
  }

  @AfterAll
  static void stop() throws Exception {
    ProcessHandle process = process();
    WORKER.close();
    process.onExit().get();
  }

  private static ProcessHandle process() {
    return ProcessHandle.of(WORKER.run(new Pid())).orElseThrow();
  }

  private static void assertFails(Kind kind, String message, CompletableFuture<?> result) {
    Throwable cause = assertThrows(ExecutionException.class, result::get).getCause();
    assertEquals(message, cause.getMessage());
    assertEquals(kind, assertInstanceOf(AdminException.class, cause).kind());
  }

  @Test
  void keepsTheProcessWhenAnAnalysisThrows() {
    ProcessHandle before = process();
    assertFails(
        Kind.NOT_FOUND, "Resource 'x' does not exist.", WORKER.submit(new Misbehave("reject")));
    assertFails(
        Kind.INTERNAL,
        "internal error: java.lang.StackOverflowError: recurse0",
        WORKER.submit(new Misbehave("recurse")));
    assertEquals(before, process());
  }

  @Test
  void failsOnlyTheAnalysisThatRunsOutOfMemory() throws Exception {
    ProcessHandle before = process();
    CompletableFuture<String> hostile = WORKER.submit(new Misbehave("allocate"));
    CompletableFuture<Long> next = WORKER.submit(new Pid());
    assertFails(Kind.UNAVAILABLE, "the analysis ran out of memory (the limit is 48 MB)", hostile);
    assertNotEquals(before.pid(), next.get());
  }

  @Test
  void killsTheProcessAtTheTimeLimit() throws Exception {
    ProcessHandle before = process();
    CompletableFuture<String> result = WORKER.submit(new Misbehave("hang"));
    for (int i = 0; i < 10; i++) {
      TIMERS.tick();
    }
    assertFails(Kind.TIMEOUT, "the analysis did not finish within 770.0 s", result);
    before.onExit().get();
  }

  @Test
  @Timeout(60)
  void failureAnalysisDoesNotWaitInTheQueueOfOtherRequests() throws Exception {
    WorkerLimits limits = new WorkerLimits(128, ManualTimers.TIMEOUT_MS);
    Element cib =
        CibReader.parse(
            "<cib validate-with='pacemaker-4.0'><configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>",
            "test");
    try (ClientAnalyzer analyzer = new ClientAnalyzer(limits, new ManualTimers())) {
      FutureTask<String> other = new FutureTask<>(() -> analyzer.run(new Misbehave("hang")));
      Thread client = new Thread(other);
      client.start();
      while (client.getState() != Thread.State.WAITING) {
        Thread.onSpinWait();
      }

      analyzer.run(new ResilienceAnalysis(cib, List.of(), RuntimeFacts.UNKNOWN));

      assertFalse(other.isDone());
    }
  }

  @Test
  void doesNotRaiseSessionPriorityOfDecisionWorker() throws Exception {
    assumeTrue(Files.exists(Path.of("/proc/self/autogroup")), "the kernel has no autogroups");
    WorkerLimits limits = new WorkerLimits(48, ManualTimers.TIMEOUT_MS);
    try (Worker decisions = new Worker(WorkerKind.DECISIONS, limits, new ManualTimers())) {
      String session =
          Files.readString(Path.of("/proc/" + decisions.run(new Pid()) + "/autogroup"));
      assertTrue(session.endsWith(" nice 0\n"), session);
    }
  }

  @Test
  void runsWithoutPrivilegesEnvironmentOrDescriptorsOfTheService() throws Exception {
    Path open = Files.createTempFile("watchdog", "");
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var file = Files.newOutputStream(open)) {
      ProcessHandle earlier = process();
      earlier.destroyForcibly();
      while (WORKER.isRunning()) {
        Thread.sleep(10);
      }
      Path proc = Path.of("/proc/" + process().pid());

      List<String> status = Files.readAllLines(proc.resolve("status"));
      assertTrue(
          status.stream().anyMatch(line -> line.matches("Uid:(\t[1-9]\\d*){4}")), status::toString);
      assertTrue(status.contains("NoNewPrivs:\t1"), status::toString);
      for (String variable : Files.readString(proc.resolve("environ")).split("\0")) {
        assertTrue(variable.matches("(LC_ALL|PWD|SHLVL|_)=.*|"), variable);
      }
      List<String> inherited = descriptors(proc);
      inherited.removeIf(
          target -> !target.startsWith("socket:") && !target.equals(open.toString()));
      assertEquals(List.of(), inherited);
    } finally {
      Files.delete(open);
    }
  }

  private static List<String> descriptors(Path proc) throws IOException {
    List<String> targets = new ArrayList<>();
    try (Stream<Path> links = Files.list(proc.resolve("fd"))) {
      for (Path link : links.toList()) {
        targets.add(Files.readSymbolicLink(link).toString());
      }
    }
    return targets;
  }
}
