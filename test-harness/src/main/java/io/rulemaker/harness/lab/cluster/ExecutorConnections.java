package io.rulemaker.harness.lab.cluster;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Configures the connection resources of executors and reads their status. */
final class ExecutorConnections {
  private ExecutorConnections() {}

  /**
   * Adds a node entry and a connection resource for each executor. The leader creates both when an
   * executor first joins, so a replacement configuration must include them.
   */
  static void add(Element configuration, List<LabHost> executors) {
    for (LabHost executor : executors) {
      String name = executor.name();
      configuration
          .getOrCreateChild("nodes")
          .add(new Element("node").set("id", name).set("uname", name).set("type", "remote"));
      Element connection = new Element("primitive").set("id", name).set("class", "ocf");
      connection.set("provider", "pacemaker").set("type", "remote");
      Element monitor = connection.getOrCreateChild("operations").add(new Element("op"));
      monitor.set("id", name + "-monitor-1s").set("name", "monitor").set("interval", "1s");
      configuration.getOrCreateChild("resources").add(connection);
    }
  }

  /** Returns the names of the executors that the scheduler considers online. */
  static Set<String> online(Element cib) {
    long now = System.currentTimeMillis() / 1000;
    Scheduler scheduler = new Scheduler(PolicySet.builtIn());
    return scheduler.observe(new ClusterSnapshot(cib, now)).nodes.stream()
        .filter(node -> node.remote && node.online())
        .map(node -> node.name)
        .collect(Collectors.toSet());
  }
}
