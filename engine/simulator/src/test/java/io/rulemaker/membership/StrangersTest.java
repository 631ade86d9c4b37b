package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.rulemaker.controller.Event;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the cluster rejects commands about nodes that do not belong to it. */
class StrangersTest {

  /**
   * Regression test: {@code attrd_updater -N node3 -n pingd -U 100} caused the unknown node node3
   * to be fenced.
   */
  @Test
  void rejectsCommandsAboutUnknownNodeWithoutFencing() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    Event.AttributeChanged change = new Event.AttributeChanged("node3", "pingd", "100");
    for (Command command :
        List.of(
            new Command.SubmitEvent(change),
            new Command.Dampen(change, 1_000),
            new Command.SubmitEvent(new Event.HistoryCleared("db", "node3", true)),
            new Command.SubmitEvent(new Event.ShutdownRequested("node3")),
            new Command.FenceNow("node3", "off"),
            new Command.ConfirmDown("node3"))) {
      for (String asked : List.of("a", "b")) {
        Reply reply = cluster.machine(asked).answer(command);
        assertEquals(
            "node 'node3' is not in this cluster; 'rulemaker status' lists the nodes",
            assertInstanceOf(Reply.Refused.class, reply).text());
      }
    }
    cluster.run(60_000);
    assertEquals(List.of(), cluster.fenced);
    assertFalse(ScriptedCluster.text(cluster.machine("a").state().cib()).contains("node3"));
  }
}
