package io.rulemaker.analysis.survive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuggestionTest {
  private static final String CLONE =
      """
      node n1
      node n2
      property stonith-enabled=false
      primitive vip ocf:heartbeat:Dummy
      primitive web ocf:heartbeat:Dummy
      location home vip 100: n1
      clone webs web \
      """;

  /** Returns the commands that let the clone run on n2. */
  private static List<String> suggestion(String rest) throws CibException {
    Element cib = ClusterReader.parse(CLONE + rest, "test", ClusterReader.Status.NODES_UP);
    SchemaUpgrade.upgrade(cib, notice -> {});
    Cluster cluster =
        new Scheduler(PolicySet.builtIn()).observe(new ClusterSnapshot(cib, 1_800_000_000L));
    return Suggestion.find(cluster, cluster.resource("webs"), cluster.nodes.named("n2")).lines();
  }

  @Test
  void suggestsNoMoveThatLeavesAnInstanceStopped() throws CibException {
    assertEquals(List.of(), suggestion("\ncolocation together inf: webs vip"));
  }

  @Test
  void suggestsMoveIfAllInstancesRun() throws CibException {
    assertEquals(
        List.of("resource move webs n2"),
        suggestion("meta clone-max=1\ncolocation together inf: webs vip"));
  }

  @Test
  void suggestsRemovingBanThatKeepsAnInstanceStopped() throws CibException {
    assertEquals(List.of("configure delete ban"), suggestion("\nlocation ban webs -inf: n2"));
  }
}
