package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatusBatchingTest {
  private static final int RESOURCES = 20;

  @Test
  void simultaneousResultsShareStatusUpdates() {
    String primitive = "<primitive id='r%d' class='ocf' provider='heartbeat' type='Dummy'/>";
    String resources =
        IntStream.range(1, RESOURCES).mapToObj(primitive::formatted).collect(Collectors.joining());
    String cib = ScriptedCluster.cib(false).replace("</resources>", resources + "</resources>");
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c", "d", "e");
    List<MemberMessage.StatusUpdate> updates = new ArrayList<>();
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void stepped(String node, MemberInput input) {
            if (node.equals("b")
                && input instanceof MemberInput.MessageReceived received
                && received.message() instanceof MemberMessage.StatusUpdate update) {
              updates.add(update);
            }
          }
        });

    cluster.startAll();
    cluster.settle();

    int results = cluster.performed.size();
    assertTrue(results > 5 * RESOURCES, "every resource is probed on every member");
    assertTrue(updates.size() < results / 2, updates.size() + " updates for " + results);
    assertEquals(
        ScriptedCluster.text(cluster.machine("a").state().cib().child("status")),
        ScriptedCluster.text(cluster.machine("b").state().cib().child("status")));
  }
}
