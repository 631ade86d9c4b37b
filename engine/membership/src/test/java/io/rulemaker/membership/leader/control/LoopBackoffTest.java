package io.rulemaker.membership.leader.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoopBackoffTest {
  private final LoopBackoff backoff = new LoopBackoff();

  @ParameterizedTest
  @CsvSource({"demote, 7, 1000", "stop, 1, 1000", "stop, 0, 0", "demote, 0, 0"})
  void onlySuccessfulRecoveryIsNeverDelayed(String task, int exitCode, long delayMs) {
    for (int round = 0; round < 10; round++) {
      backoff.beginRound();
      finish("start", 1);
      finish(task, exitCode);
    }

    assertEquals(delayMs, backoff.delayMs());
  }

  /** Every decision fences a lost node again, so only a success is a change. */
  @ParameterizedTest
  @CsvSource({"FAILED, 1000", "DONE, 0"})
  void failedFencingDoesNotHideLoop(FencingResult.Outcome outcome, long delayMs) {
    var request = new FencingRequest("b", "off", 60_000, 0, 0);
    for (int round = 0; round < 10; round++) {
      backoff.beginRound();
      finish("stop", 0);
      backoff.observe(
          new Event.FencingFinished(null, request, new FencingResult(outcome, "", null)), true);
    }

    assertEquals(delayMs, backoff.delayMs());
  }

  private void finish(String task, int exitCode) {
    var agent = new AgentId("ocf", "heartbeat", "Dummy");
    var request = new OperationRequest("db", agent, task, 0, "a", Map.of(), Map.of(), 20_000, 0);
    var key = new TransitionKey(1, 1, 0, "controller");
    backoff.observe(
        new Event.OperationFinished(key, "a", request, OperationResult.done(exitCode)), true);
  }
}
