package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Injects faults into services and their agents, and lets date rules act on them. */
record ServiceFaults(
    VirtualCluster cluster, SimulatedOperator operator, ServiceTruth truth, RandomChoices random) {
  /** The prefix of the IDs of the elements with a date rule. */
  static final String WINDOW = "window-";

  /** Makes one service on a machine crash or fail silently. */
  void breakService(SimulatedMachine machine) {
    List<String> running = List.copyOf(cluster.actualState().servicesOn(machine.name()));
    if (!running.isEmpty()) {
      String service = random.pick(running);
      int exitCode = random.percent(70) ? ExitCode.NOT_RUNNING : ExitCode.ERROR;
      cluster.trace().log(machine.name(), () -> service + " fails with " + exitCode);
      cluster.actualState().injectServiceFailure(service, machine.name(), exitCode);
      truth.serviceFailed(machine.name(), service);
    }
  }

  /** Makes every monitor of the services on a machine fail for a time in ms. */
  void failMonitors(SimulatedMachine machine, long forMs) {
    ActualState actual = cluster.actualState();
    String node = random.percent(80) ? machine.name() : null;
    for (String service : actual.servicesOn(machine.name())) {
      AgentFault fault =
          new AgentFault(service, node, "monitor", ExitCode.ERROR, false, "injected fault", -1);
      actual.arm(fault);
      cluster.time().after(forMs, () -> actual.disarm(fault));
    }
  }

  /** Makes the operations that begin on a machine within a time in ms use most of their timeout. */
  void slowDownOperations(SimulatedMachine machine, long forMs) {
    long untilMs = cluster.time().nowMs() + forMs;
    int percent = random.between(40, 85);
    cluster.faultRates().extraMs =
        request ->
            cluster.time().nowMs() < untilMs
                    && request.node().equals(machine.name())
                    && !request.recurring()
                ? request.timeoutMs() * percent / 100
                : 0;
    operator.moveRandomResource();
  }

  /** Bans a service from a machine, or changes its parameter, during a period that begins soon. */
  void addDateRule(SimulatedMachine machine, long forMs) {
    long fromSeconds = cluster.time().nowMs() / 1000 + random.between(1, 20);
    operator.edit(
        "date rule",
        edit -> {
          List<Element> services = new ArrayList<>(edit.result().descendants("primitive"));
          services.removeIf(
              each -> CibQueries.isFenceDevice(each) || CibQueries.isConnection(each));
          if (!services.isEmpty()) {
            Element rule = addRule(edit, random.pick(services), machine.name());
            rule.add("date_expression", rule.id() + "-date")
                .set("operation", "in_range")
                .set("start", Instant.ofEpochSecond(fromSeconds).toString())
                .set("end", Instant.ofEpochSecond(fromSeconds + 1 + forMs / 1000).toString());
          }
        });
  }

  private Element addRule(ConfigurationEdit edit, Element service, String node) {
    String id = edit.tree().unusedId(WINDOW + service.id());
    if (random.percent(50)) {
      Element block = service.add("instance_attributes", id).set("score", "10");
      Element rule = block.add("rule", id + "-rule").set("score", "0");
      block.add("nvpair", id + "-value").set("name", "shift").set("value", "night");
      return rule;
    }
    Element ban =
        edit.result()
            .getOrCreateChild("constraints")
            .add("rsc_location", id)
            .set("rsc", service.id());
    Element rule = ban.add("rule", id + "-rule").set("score", "-INFINITY");
    rule.add("expression", id + "-node")
        .set("attribute", "#uname")
        .set("operation", "eq")
        .set("value", node);
    return rule;
  }
}
