package io.rulemaker.membership;

import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Tests a member that reboots before its leader notices. */
class MissedRestartTest {
  @Test
  void doesNotAdoptTheHistoryOfItsPreviousInstance() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false, "c"), "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    cluster.detectionMs = 10_000;
    cluster.machine("a").freezeView(true);
    cluster.machine("c").powerOff();
    cluster.machine("c").start();
    cluster.virtual.network().delivery().losesAll(MemberMessage.VoteResponse.class);
    cluster.run(900);

    cluster.virtual.network().delivery().delivers(MemberMessage.VoteResponse.class);
    cluster.machine("a").freezeView(false);
    cluster.run(30_000);

    assertEquals(1, cluster.nodesOf("db").size());
  }
}
