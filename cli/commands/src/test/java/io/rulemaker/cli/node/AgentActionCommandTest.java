package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cli.live.CommandFactory;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class AgentActionCommandTest {

  @Test
  void passesMetaAttributesOfOperationAndClone() throws Exception {
    String text =
        """
        node 1: n1
        primitive db ocf:pacemaker:Stateful op start timeout=45s
        clone db-clone db meta promotable=true notify=true clone-max=2
        """;
    Element cib = ClusterReader.parse(text, "test", ClusterReader.Status.NODES_UP);
    Cluster cluster = new Scheduler(PolicySet.builtIn()).observe(new ClusterSnapshot(cib, 0));
    AgentActionCommand command = new AgentActionCommand();
    new CommandLine(command, new CommandFactory(null, null)).parseArgs("db", "start");

    Map<String, String> meta =
        command.request(cluster, (Primitive) cluster.resource("db:0"), "n1", null).meta();

    Map.of(
            "timeout",
            "45000",
            "on_node",
            "n1",
            "notify",
            "true",
            "clone_max",
            "2",
            "promoted_max",
            "1")
        .forEach((name, value) -> assertEquals(value, meta.get(name), name));
  }
}
