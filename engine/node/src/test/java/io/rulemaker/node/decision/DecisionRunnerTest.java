package io.rulemaker.node.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.Planner;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.fixtures.Signals;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.node.worker.ManualTimers;
import io.rulemaker.node.worker.WorkerLimits;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests decisions in a real worker process: every request gets the right plan, or a failure. */
@Timeout(300)
@Tag("system")
class DecisionRunnerTest {
  private static final String FAILING_POLICY =
      """
      import io.rulemaker.rules.fact.ConfiguredResource;
      import io.rulemaker.rules.place.LocationScore;
      rule "parse" when ConfiguredResource( $r : id )
      then insertLogical( new LocationScore( $r, "one", Integer.parseInt( $r ), "" ) ); end
      """;

  private static final ManualTimers TIMERS = new ManualTimers();
  private static final BlockingQueue<MemberInput> RESULTS = new LinkedBlockingQueue<>();
  private static final DecisionRunner RUNNER =
      new DecisionRunner(new WorkerLimits(128, ManualTimers.TIMEOUT_MS), TIMERS, RESULTS::add);

  private ClusterSnapshot snapshot;
  private long requestId;

  @BeforeEach
  void readCluster() throws Exception {
    try (InputStream in = WarmUp.class.getResourceAsStream("/io/rulemaker/node/warm-up.xml")) {
      Element cib = ClusterReader.read(in, "warm-up.xml", ClusterReader.Status.NODES_UP);
      snapshot = new ClusterSnapshot(cib, 1_735_689_600);
    }
  }

  @AfterAll
  static void stop() {
    RUNNER.close();
  }

  private void begin(PolicySource... policies) {
    RUNNER.begin(new MemberOutput.Decide(++requestId, snapshot, List.of(policies)));
  }

  private TransitionPlan awaitPlan() throws InterruptedException {
    MemberInput result = RESULTS.take();
    TransitionPlan expected = TransitionPlan.of(new Planner(PolicySet.builtIn()).decide(snapshot));
    assertEquals(new MemberInput.Decided(requestId, expected), result);
    return expected;
  }

  private TransitionPlan decide() throws InterruptedException {
    begin();
    return awaitPlan();
  }

  private MemberInput.DecisionFailed awaitFailure() throws InterruptedException {
    var failure = assertInstanceOf(MemberInput.DecisionFailed.class, RESULTS.take());
    assertEquals(requestId, failure.requestId());
    return failure;
  }

  private void loseNode() {
    Element state = snapshot.cib().child("status").children().get(1);
    state.set("in_ccm", "false").set("crmd", "offline");
  }

  private static long workerPid() {
    return ProcessHandle.current()
        .children()
        .filter(DecisionRunnerTest::isWorker)
        .findFirst()
        .orElseThrow()
        .pid();
  }

  /** Reads {@code /proc} directly, because the JDK truncates long command lines. */
  private static boolean isWorker(ProcessHandle process) {
    try {
      return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))
          .endsWith("WorkerMain\0decisions\0");
    } catch (IOException e) {
      return false; // The process has exited.
    }
  }

  @Test
  void decisionReflectsCibChangesSincePreviousDecision() throws Exception {
    assertNull(RUNNER.warmUp(List.of()).get());
    TransitionPlan first = decide();
    loseNode();
    assertNotEquals(first.graph(), decide().graph());
  }

  @Test
  void reportsFailingRuleAndThenDecidesWithoutIt() throws Exception {
    begin(new PolicySource("site.drl", FAILING_POLICY));
    MemberInput.DecisionFailed failure = awaitFailure();
    assertEquals("site.drl", failure.file());
    String reason = failure.reason();
    assertTrue(reason.startsWith("site.drl:4: rule 'parse'"), reason);
    loseNode();
    decide();
  }

  @Test
  void replacesProcessThatIsKilledDuringDecision() throws Exception {
    decide();
    long pid = workerPid();
    Signals.send("STOP", pid);
    begin();
    TIMERS.tick();
    Signals.send("KILL", pid);
    assertEquals(
        "the decision failed: its worker process was killed by signal 9", awaitFailure().reason());

    loseNode();
    decide();
    assertNotEquals(pid, workerPid());
  }

  @Test
  void schedulesOneRestartAtATimeIfTheProcessCannotStart() throws Exception {
    BlockingQueue<Map.Entry<Long, Runnable>> restarts = new LinkedBlockingQueue<>();
    TaskTimer timers =
        (delayMs, task) -> {
          if (delayMs == DecisionRunner.RESTART_DELAY_MS
              || delayMs == DecisionRunner.RETRY_DELAY_MS) {
            restarts.add(Map.entry(delayMs, task));
          }
          return () -> {};
        };
    WorkerLimits tooSmall = new WorkerLimits(1, ManualTimers.TIMEOUT_MS);
    try (DecisionRunner runner = new DecisionRunner(tooSmall, timers, RESULTS::add)) {
      assertNotNull(runner.warmUp(List.of()).get());
      restarts.take().getValue().run();
      assertEquals(DecisionRunner.RETRY_DELAY_MS, restarts.take().getKey());
      assertEquals(List.of(), List.copyOf(restarts));
      assertInstanceOf(MemberInput.DeciderUnavailable.class, RESULTS.poll());
    }
  }

  @Test
  void discardsTheResultOfASupersededRequest() throws Exception {
    decide();
    long pid = workerPid();
    Signals.send("STOP", pid);
    begin();
    TIMERS.tick();
    loseNode();
    begin();
    Signals.send("CONT", pid);
    awaitPlan();
  }
}
