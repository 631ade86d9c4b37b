package io.rulemaker.harness;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.harness.lab.cluster.RulemakerStack;
import io.rulemaker.harness.lab.cluster.WebCluster;
import io.rulemaker.harness.lab.cluster.WebConfiguration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** The demo cluster of a new lab: a web page at a virtual IP address, with fencing. */
record LabDemo(Consumer<String> out) {
  private static final int ADDRESS_NUMBER = 100;
  private static final Path AGENTS = Path.of("/usr/lib/ocf/resource.d/heartbeat");
  private static final long LIMIT_MS = 60_000;

  void start(LabPlan plan) throws LabException {
    WebCluster cluster = WebCluster.start(plan, new RulemakerStack(), ADDRESS_NUMBER);
    boolean web =
        !plan.hasGuests()
            && LabRequirements.has("apache2")
            && List.of("IPaddr2", "apache").stream()
                .allMatch(agent -> Files.isExecutable(AGENTS.resolve(agent)));
    cluster.configure(WebConfiguration.demo(web ? cluster.address() : null));
    cluster.awaitConverged(LIMIT_MS);
    String host = plan.hosts().get(0).name();
    String lab = plan.name().equals(LabPlan.DEFAULT_NAME) ? "" : " --lab " + plan.name();
    String executors =
        plan.executors().isEmpty() ? "" : " and " + plan.executors().size() + " executors";
    out.accept(
        "A cluster of " + plan.members().size() + " hosts" + executors + " is running. Try:");
    out.accept("  ./rulemaker lab" + lab + " exec " + host + " -- rulemaker status");
    if (web) {
      String client = "  ./rulemaker lab" + lab + " exec client -- ";
      out.accept(client + "curl http://" + cluster.address() + "/");
    } else if (!plan.hasGuests()) {
      out.accept("No web page: apache2 or the agents IPaddr2 and apache are not installed.");
    }
    out.accept("  ./rulemaker lab" + lab + " power-off " + host);
    out.accept("  ./rulemaker lab" + lab + " down");
  }
}
