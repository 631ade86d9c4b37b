package io.rulemaker.membership.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.port.OperationRequest;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionAgentTest {
  @ParameterizedTest
  @CsvSource({
    "pacemaker, remote, start, 0, false",
    "heartbeat, IPaddr2, monitor, 0, false",
    "heartbeat, IPaddr2, monitor, 10000, true",
    "heartbeat, IPaddr2, start, 0, true",
    "heartbeat, IPaddr2, stop, 0, true",
    "custom, remote, start, 0, true"
  })
  void onlyProbesAndExecutorConnectionsHaveNoSideEffects(
      String provider, String type, String task, long intervalMs, boolean expected) {
    AgentId agent = new AgentId("ocf", provider, type);
    OperationRequest request =
        new OperationRequest("r1", agent, task, intervalMs, "n1", Map.of(), Map.of(), 20_000, 0);

    assertEquals(expected, ConnectionAgent.hasSideEffects(request));
  }
}
