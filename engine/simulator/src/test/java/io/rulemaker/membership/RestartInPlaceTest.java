package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.scheduler.model.Holder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the exception that lets an instance restart on its node while another node is lost. */
class RestartInPlaceTest {
  private final ExclusionGuard guard = new ExclusionGuard();

  private static OperationRequest request(String task) {
    return new OperationRequest(
        "db", AgentId.parse("ocf:heartbeat:Dummy"), task, 0, "a", Map.of(), Map.of(), 20_000, 0);
  }

  private Set<Holder> obstaclesToStart() {
    return guard.obstacles("a", request("start"), true, node -> false);
  }

  @Test
  void endsWhenAnotherNodeIsLost() {
    Hold running = Hold.after(null, request("start"), OperationResult.done(ExitCode.OK));
    guard.admit("a", "a-1", 0, List.of(running));
    List.of("b", "c").forEach(node -> guard.admit(node, node + "-1", 0, List.of()));
    guard.recordLost("b");
    guard.recordDispatch(
        "a",
        new Effect.PerformOperation(new TransitionKey(1, 1, 0, "leader"), 1, "a", request("stop")));
    assertEquals(Set.of(), obstaclesToStart());

    guard.recordLost("c");

    assertEquals(
        Set.of("b", "c"),
        obstaclesToStart().stream().map(Holder::node).collect(Collectors.toSet()));
  }
}
