package io.rulemaker.membership.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.status.StatusReplica;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocalActionsTest {
  @Test
  void performsDuplicateActionOnlyOnce() {
    Outbox out = new Outbox();
    LocalActions actions = new LocalActions(out, null, new StatusReplica(), null);
    AgentId agent = AgentId.parse("ocf:heartbeat:Dummy");
    OperationRequest request =
        new OperationRequest("web", agent, "stop", 0, "n1", Map.of(), Map.of(), 20_000, 0);
    PerformOperation stop =
        new PerformOperation(new TransitionKey(1, 1, 0, "test"), 1, "n1", request);

    actions.perform(stop);
    actions.perform(stop);
    actions.finish(new Event.OperationFinished(stop.key(), "n1", request, OperationResult.done(0)));
    actions.perform(stop);

    assertEquals(List.of(new MemberOutput.Perform(stop)), out.take());
    assertEquals(List.of(), actions.pendingKeys());
  }
}
