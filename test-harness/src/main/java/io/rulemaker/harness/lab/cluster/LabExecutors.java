package io.rulemaker.harness.lab.cluster;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Configures the executors of a lab and reads their status. */
final class LabExecutors {
  private LabExecutors() {}

  /** Adds a node entry for each executor, so that constraints can name it before it joins. */
  static void add(Element configuration, List<LabHost> executors) {
    for (LabHost executor : executors) {
      String name = executor.name();
      configuration
          .getOrCreateChild("nodes")
          .add(new Element("node").set("id", name).set("uname", name).set("type", "remote"));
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
