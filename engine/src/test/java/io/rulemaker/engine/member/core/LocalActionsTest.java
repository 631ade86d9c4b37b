package io.rulemaker.engine.member.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.status.StatusReplica;
import io.rulemaker.engine.port.AgentId;
import io.rulemaker.engine.port.OperationRequest;
import io.rulemaker.engine.port.OperationResult;
import io.rulemaker.engine.port.TransitionKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocalActionsTest {
  @Test
  void performsDuplicateActionOnlyOnce() {
    Outbox out = new Outbox();
    LocalActions actions = new LocalActions(out, null, new StatusReplica());
    AgentId agent = AgentId.parse("ocf:heartbeat:Dummy");
    OperationRequest request =
        new OperationRequest("web", agent, "start", 0, "n1", Map.of(), Map.of(), 20_000, 0);
    PerformOperation start =
        new PerformOperation(new TransitionKey(1, 1, 0, "test"), 1, "n1", request);

    actions.perform(start);
    actions.perform(start);
    actions.finish(
        new Event.OperationFinished(start.key(), "n1", request, OperationResult.done(0)));
    actions.perform(start);

    assertEquals(List.of(new MemberOutput.Perform(start)), out.take());
    assertEquals(List.of(), actions.pendingKeys());
  }
}
