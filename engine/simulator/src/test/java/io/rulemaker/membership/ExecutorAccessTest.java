package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.ScriptedCluster.Machine;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that an executor can change only its own state. */
class ExecutorAccessTest {
  private final ScriptedCluster cluster = ExecutorNodeTest.cluster(true);
  private final Machine leader = cluster.machine("a");
  private final Machine executor = cluster.machine("x");

  private Element configuration() {
    return leader.state().cib().child("configuration").copy();
  }

  @Test
  void deniesCommandsThatAffectOtherNodes() {
    Element before = configuration();
    Element changed = configuration();
    changed.child("resources").removeChildren(resource -> resource.id().equals("db"));
    Command change = new Command.ChangeConfiguration(null, changed, "delete db", "x");
    Event.AttributeChanged foreign = new Event.AttributeChanged("b", "forged", "1");
    List<Command> commands =
        List.of(
            change,
            new Command.OnBehalfOf("root", List.of(), change),
            new Command.ConfirmChange(),
            new Command.EnablePolicy("p.drl"),
            new Command.FenceNow("b", "off"),
            new Command.ConfirmDown("b"),
            new Command.RemoveMember("b"),
            new Command.AddMembers(List.of(new Command.MemberAddress("d", List.of()))),
            new Command.GetRecording(0, 0, false),
            new Command.Dampen(foreign, 0),
            new Command.SubmitEvent(foreign),
            new Command.SubmitEvent(new Event.ShutdownRequested("b")),
            new Command.SubmitEvent(new Event.HistoryCleared("db", "y", false)),
            new Command.SubmitEvent(new Event.HistoryCleared("db", null, false)));

    for (Command command : commands) {
      assertTrue(executor.answer(command).isRefused(Reply.Kind.DENIED), command::toString);
    }

    cluster.settle();
    assertTrue(before.contentEquals(configuration()));
    assertEquals(List.of(), cluster.fenced);
    assertFalse(ScriptedCluster.text(leader.state().cib()).contains("forged"));
  }

  /** The scheduler creates a node for a connection that is no longer configured. */
  @ParameterizedTest
  @ValueSource(strings = {"b", "y", "unknown"})
  void executorCannotAffectOtherNodeByReportingItsConnection(String node) {
    PerformOperation earlier = cluster.performed.get(0);
    AgentId agent = new AgentId("ocf", "pacemaker", "remote");
    OperationRequest start =
        new OperationRequest(node, agent, "start", 0, "x", Map.of(), Map.of(), 1_000, 0);
    Event result =
        new PerformOperation(earlier.key(), earlier.term(), "x", start)
            .finished(OperationResult.done(0));

    executor.step(new MemberInput.LocalEvent(result));
    cluster.settle();

    assertEquals(List.of(), cluster.fenced);
    List<String> available =
        new Scheduler(PolicySet.builtIn())
            .schedule(new ClusterSnapshot(leader.state().cib(), 0)).cluster().nodes.stream()
                .map(each -> each.name + (each.online() && !each.shuttingDown() ? "" : " is down"))
                .sorted()
                .toList();
    assertEquals(List.of("a", "b", "c", "x", "y"), available);
  }

  @Test
  void executorCanSetItsOwnAttributes() {
    Command own = new Command.SubmitEvent(new Event.AttributeChanged("x", "load", "low"));

    assertInstanceOf(Reply.Done.class, executor.answer(own));

    cluster.settle();
    assertTrue(ScriptedCluster.text(leader.state().cib()).contains("\"low\""));
  }

  @Test
  void executorCanReadStatusButNotResourceParameters() {
    Element configuration = configuration();
    for (Element resource : configuration.child("resources").children("primitive")) {
      resource
          .add("instance_attributes", resource.id() + "-login")
          .addPair(resource.id() + "-login-pin", "pin", "hunter2");
    }
    leader.answer(new Command.ChangeConfiguration(null, configuration, "add pins", "the test"));
    cluster.settle();
    assertTrue(ScriptedCluster.text(leader.state().cib()).contains("hunter2"));

    String visible =
        ScriptedCluster.text(((Reply.State) executor.answer(new Command.Query())).cib());

    assertTrue(visible.contains("db_last_0"), visible);
    assertFalse(visible.contains("hunter2"), visible);
    assertFalse(visible.contains("digest"), visible);
  }
}
