package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangePurposeTest {
  @Test
  void followerStoresPurposeAndAuthorOfEachVersion() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false), "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    Element cib = cluster.machine("b").disk().cib();
    assertEquals(ChangePurpose.AUTOMATIC, ChangePurpose.of(cib));

    ChangePurpose stop = new ChangePurpose(ChangePurpose.Kind.RESTART_STOP, "db");
    for (ChangePurpose purpose : List.of(stop, ChangePurpose.EDIT)) {
      Element configuration = cib.child("configuration").copy();
      cluster
          .machine("a")
          .answer(
              new Command.ChangeConfiguration(null, configuration, "x", "crm").by("ann", purpose));
      cluster.settle();

      Reply.StoredVersion stored = Reply.StoredVersion.of(cluster.machine("b").disk().cib(), null);
      assertEquals(purpose, stored.purpose());
      assertEquals("crm by ann", stored.origin());
    }
  }
}
