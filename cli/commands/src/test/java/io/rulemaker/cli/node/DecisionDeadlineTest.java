package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibReader;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberInput.Decided;
import io.rulemaker.membership.MemberInput.DecisionFailed;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.node.decision.DecisionRunner;
import io.rulemaker.node.decision.WarmUp;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that every decision request gets a response even if the decision fails, and that later
 * decisions still succeed.
 */
@Timeout(60)
class DecisionDeadlineTest {
  private static final long LONG_MS = 50_000;

  private final BlockingQueue<MemberInput> answers = new LinkedBlockingQueue<>();
  private final NodeTimers timers = new NodeTimers(1);
  private ClusterSnapshot snapshot;
  private DecisionRunner decisions;

  @BeforeEach
  void readCluster() throws Exception {
    try (InputStream cluster = WarmUp.class.getResourceAsStream("/io/rulemaker/node/warm-up.xml")) {
      snapshot = new ClusterSnapshot(CibReader.read(cluster, "warm-up.xml"), 1_735_689_600);
    }
  }

  @AfterEach
  void tearDown() {
    decisions.close();
    timers.close();
  }

  private void begin(long timeoutMs, DecisionRunner.Policies policies) {
    decisions = new DecisionRunner(policies, timeoutMs, timers, answers::add);
  }

  private static List<PolicySource> files(String name) {
    return name == null ? List.of() : List.of(new PolicySource(name, ""));
  }

  private MemberInput answer(long requestId, String policies) throws InterruptedException {
    decisions.begin(new MemberOutput.Decide(requestId, snapshot, files(policies)));
    return answers.take();
  }

  private String failureReason(long requestId, String policies) throws InterruptedException {
    DecisionFailed answer = assertInstanceOf(DecisionFailed.class, answer(requestId, policies));
    assertEquals(requestId, answer.requestId());
    return answer.reason();
  }

  private void assertDecides(long requestId) throws InterruptedException {
    assertEquals(requestId, assertInstanceOf(Decided.class, answer(requestId, null)).requestId());
  }

  @Test
  void reportsExceptionsAndErrorsAsFailedDecisions() throws InterruptedException {
    begin(
        LONG_MS,
        files -> {
          if (files.isEmpty()) {
            return PolicySet.builtIn();
          }
          switch (files.get(0).file()) {
            case "rule" -> throw new PolicyFailure("site.drl", 7, "r", ": 7.5G", null);
            case "recursion" -> throw new StackOverflowError();
            case "class" -> throw new NoClassDefFoundError("site/Gone");
            default -> throw new IllegalStateException("odd");
          }
        });
    assertEquals("site.drl:7: rule 'r': 7.5G", failureReason(1, "rule"));
    assertTrue(failureReason(2, "recursion").contains("StackOverflowError"));
    assertTrue(failureReason(3, "class").contains("site/Gone"));
    assertTrue(failureReason(4, "other").contains("odd"));
    assertDecides(5);
  }

  @Test
  void abandonsThreadThatMissesDeadline() throws InterruptedException {
    CountDownLatch never = new CountDownLatch(1);
    begin(
        1_000,
        files -> {
          while (!files.isEmpty() && never.getCount() > 0) {
            try {
              never.await(10, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
              continue; // Simulate a policy that ignores interrupts.
            }
          }
          return PolicySet.builtIn();
        });
    assertTrue(failureReason(1, "hangs").startsWith("no decision within 1"));
    MemberInput next = answer(2, null);
    assertEquals(2, next instanceof Decided made ? made.requestId() : -1, next.toString());
    never.countDown();
    assertEquals(null, answers.poll(300, TimeUnit.MILLISECONDS), "the late result is discarded");
  }

  @Test
  void newRequestSupersedesPendingRequest() throws InterruptedException {
    CountDownLatch held = new CountDownLatch(1);
    begin(
        LONG_MS,
        files -> {
          try {
            if (!files.isEmpty()) {
              held.await();
            }
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
          return PolicySet.builtIn();
        });
    decisions.begin(new MemberOutput.Decide(1, snapshot, files("hangs")));
    assertDecides(2);
  }
}
