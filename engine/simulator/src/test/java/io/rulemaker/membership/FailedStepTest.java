package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.ClusterView;
import org.junit.jupiter.api.Test;

/**
 * Tests that an internal error in a member produces an error response and a log entry, and that the
 * member keeps running.
 */
class FailedStepTest {
  private final ScriptedCluster cluster = ScriptedCluster.three(false);
  private final ScriptedCluster.Machine leader = cluster.machine("a");

  /**
   * Returns a command that is nested too deeply to be copied. The message parser would reject it.
   */
  private static Command tooDeeplyNestedCommand() {
    Element tags = new Element("tags");
    for (int i = 0; i < 200_000; i++) {
      Element outer = new Element("tags");
      outer.add(tags);
      tags = outer;
    }
    Element configuration = new Element("configuration");
    configuration.add(tags);
    return new Command.ChangeConfiguration(null, configuration, "x", "y");
  }

  private String configuration() {
    return ScriptedCluster.text(leader.state().cib().child("configuration"));
  }

  private void assertRejectedWithLoggedErrorId(ScriptedCluster.Machine asked) {
    cluster.toleratesFailures = true;
    long term = leader.state().term();
    String before = configuration();

    Reply reply = asked.answer(tooDeeplyNestedCommand());

    String text = ((Reply.Refused) reply).text();
    String id = cluster.failures.get(0).id();
    assertEquals(
        "internal error, nothing was changed; search this node's log for '" + id + "'", text);
    cluster.settle();
    assertTrue(cluster.machines.values().stream().allMatch(ScriptedCluster.Machine::up));
    assertTrue(leader.state().term() > term, "the leader's previous state is no longer trusted");
    assertEquals(before, configuration());
    assertEquals(1, cluster.nodesOf("db").size());
    assertEquals(1, cluster.failures.size());
  }

  @Test
  void respondsWithErrorWhenCommandFailsOnLeader() {
    assertRejectedWithLoggedErrorId(leader);
  }

  @Test
  void respondsWithErrorWhenForwardedCommandFailsOnLeader() {
    assertRejectedWithLoggedErrorId(cluster.machine("c"));
  }

  @Test
  void keepsFollowingLeaderAfterInternalError() {
    cluster.toleratesFailures = true;
    cluster.machine("b").step(new MemberInput.ViewChanged((ClusterView) null));
    assertEquals(1, cluster.failures.size());
    assertEquals("a", cluster.machine("b").state().leader());
  }
}
