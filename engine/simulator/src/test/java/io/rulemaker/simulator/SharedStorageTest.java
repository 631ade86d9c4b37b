package io.rulemaker.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.port.OperationRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that a service is multiple active only if two nodes can write to its storage. */
class SharedStorageTest {
  private final ActualState state = new ActualState();

  @BeforeEach
  void recoverServiceOfFencedNode() {
    start("a");
    state.revokeStorage("a");
    start("b");
    assertEquals(List.of(), state.drainViolations());
  }

  @Test
  void reportsUnfencingOfNodeThatStillRunsService() {
    state.grantStorage("a");
    assertEquals(
        List.of("a was unfenced, so db can write to the storage from a and b"), violations());
  }

  @Test
  void acceptsUnfencingAfterReboot() {
    state.powerOff("a");
    state.grantStorage("a");
    assertEquals(List.of(), violations());
  }

  @Test
  void reportsStartBesideNodeThatCanWrite() {
    start("c");
    assertEquals(List.of("db was started on c while it was running on b"), violations());
  }

  private List<String> violations() {
    return state.drainViolations().stream().map(ActualState.Violation::text).toList();
  }

  private void start(String node) {
    state.perform(
        new OperationRequest(
            "db",
            new AgentId("ocf", "sim", "Dummy"),
            "start",
            0,
            node,
            Map.of(),
            Map.of(),
            1_000,
            0));
  }
}
