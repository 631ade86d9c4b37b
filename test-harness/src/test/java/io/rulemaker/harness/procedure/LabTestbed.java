package io.rulemaker.harness.procedure;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.harness.lab.DebianRoot;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LocalCommandRunner.Outcome;
import io.rulemaker.harness.lab.cluster.ClusterStack;
import io.rulemaker.harness.lab.cluster.WebCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs a procedure with real programs, in a lab of its own. */
final class LabTestbed implements Testbed, AutoCloseable {

  private static final int DISK_MEGABYTES = 256;
  private static final AtomicInteger LABS = new AtomicInteger();

  /** crmsh 5 asks systemd whether the cluster is running, but these hosts do not boot systemd. */
  private static final String SYSTEMCTL =
      """
      #!/bin/sh
      case "$*" in *is-active*pacemaker*) exit 0 ;; esac
      exec /usr/bin/systemctl "$@"
      """;

  private final Lab lab;
  private final Product product;
  private final ClusterStack stack;
  private final LabServices services;
  private final Set<String> isolated = new HashSet<>();
  private final List<String> errors = new ArrayList<>();

  /** How many lines of each log belong to earlier steps. */
  private final Map<String, Integer> linesRead = new HashMap<>();

  private LabTestbed(Lab lab, Product product) throws LabException {
    this.lab = lab;
    this.product = product;
    this.stack = product.install(lab);
    this.services = new LabServices(lab);
  }

  /**
   * Creates a lab whose cluster has the initial configuration of a procedure.
   *
   * @param program the command that runs Rulemaker
   */
  static LabTestbed create(Procedure procedure, Product product, List<String> program)
      throws LabException {
    String prefix = "procedure" + LABS.incrementAndGet() + "p";
    List<LabHost> hosts = LabPlan.numbered(Procedure.NODES.size());
    Lab lab =
        Lab.create(
            DebianRoot.applySelected(LabPlan.temporary(prefix, hosts, DISK_MEGABYTES, program)));
    try {
      LabTestbed testbed = new LabTestbed(lab, product);
      testbed.setUp(procedure);
      return testbed;
    } catch (LabException e) {
      lab.close();
      throw e;
    }
  }

  private void setUp(Procedure procedure) throws LabException {
    for (String node : Procedure.NODES) {
      services.installAgents(node);
      if (lab.plan().root() != null) {
        lab.write(node, "/usr/local/bin/systemctl", "755", SYSTEMCTL);
      }
    }
    start(Procedure.NODES);
    awaitIdle("the first start");
    String xml = CibWriter.write(procedure.cib().child("configuration"));
    stack.configure(lab, Procedure.NODES.get(0), product.tuned(xml));
    unread("calls", log("calls")); // Loading the configuration is not a step.
  }

  @Override
  public void perform(Step step) throws LabException {
    List<String> words = step.arguments();
    switch (step.kind()) {
      case START -> start(words);
      case STOP -> stop(words);
      case POWER_OFF -> powerOff(words);
      case WIPE -> wipe(words.get(0));
      case ISOLATE -> {
        isolated.addAll(words);
        lab.network().partition(words);
      }
      case HEAL -> {
        isolated.clear();
        lab.network().heal();
      }
      case KILL -> services.setRunning(words.get(0), words.get(1), false);
      case LAUNCH -> services.setRunning(words.get(0), words.get(1), true);
      case BREAK -> services.breakService(words.get(0), words.get(1));
      case FAIL -> services.fail(words.get(0), words.get(1), words.get(2), words.get(3));
      case REPAIR -> services.repair();
      case COMMAND -> command(step.text());
    }
  }

  private void start(List<String> nodes) throws LabException {
    for (String node : nodes) {
      if (!lab.isOn(node)) {
        lab.powerOn(node);
      }
    }
    for (String node : nodes) {
      lab.run(node, "lab-service", "start");
    }
  }

  private void stop(List<String> nodes) throws LabException {
    for (String node : nodes) {
      if (serves(node)) {
        lab.script(node, "kill $(< /run/lab-service.pid)");
      }
    }
    for (String node : nodes) {
      WebCluster.await(node + " has left", MAX_POLLS * POLL_INTERVAL_MS, () -> !serves(node));
    }
    for (String node : nodes) {
      if (lab.isOn(node)) {
        lab.script(node, product.afterStopScript);
      }
    }
  }

  private void powerOff(List<String> nodes) throws LabException {
    for (String node : nodes) {
      lab.powerOff(node);
    }
  }

  private void wipe(String node) throws LabException {
    lab.powerOff(node);
    lab.powerOn(node);
    lab.script(node, product.wipeScript);
  }

  private void command(String text) throws LabException {
    List<LabHost> members = members(false);
    if (members.isEmpty()) {
      errors.add("no node is running");
      return;
    }
    String node = Testbed.nodeFor(text, members.stream().map(LabHost::name).toList());
    Outcome outcome = lab.attempt(node, "bash", "-o", "pipefail", "-c", text);
    if (!outcome.succeeded()) {
      errors.add(("exit code " + outcome.exitCode() + " " + outcome.lastLine()).strip());
    }
  }

  @Override
  public String status() throws LabException {
    return lab.attempt(members(false).get(0).name(), "rulemaker", "status").output();
  }

  @Override
  public void confirmDown(String node) throws LabException {
    lab.powerOff(node);
    command(CONFIRM_DOWN.formatted(node));
  }

  /** Returns whether the cluster service of a node is running, without starting a process. */
  private boolean serves(String node) throws LabException {
    try {
      return lab.isOn(node)
          && Files.exists(
              lab.file(
                  node,
                  "/proc/" + Files.readString(lab.file(node, "/run/lab-service.pid")).strip()));
    } catch (IOException e) {
      return false; // It has not been started since the host booted.
    }
  }

  /** Returns the hosts with a running cluster service on one side of the partition. */
  private List<LabHost> members(boolean isolatedSide) throws LabException {
    List<LabHost> members = new ArrayList<>();
    for (LabHost host : lab.plan().hosts()) {
      if (isolated.contains(host.name()) == isolatedSide && serves(host.name())) {
        members.add(host);
      }
    }
    return members;
  }

  @Override
  public StepResult takeResult(String heading) throws LabException {
    List<String> events = new ArrayList<>();
    unread("fencing", lab.fencedHosts()).forEach(node -> events.add("fence " + node));
    events.addAll(unread("events", log("events")));
    StepResult result =
        new StepResult(
            heading,
            unread("calls", log("calls")),
            List.copyOf(errors),
            events,
            services.running());
    errors.clear();
    return result;
  }

  @Override
  public void pause() throws LabException {
    Lab.pause(POLL_INTERVAL_MS);
  }

  @Override
  public int eventCount() throws LabException {
    return log("events").size() + lab.fencedHosts().size();
  }

  @Override
  public boolean isIdle() {
    try {
      for (List<LabHost> side : List.of(members(false), members(true))) {
        if (!side.isEmpty() && !stack.isSettled(lab, side.get(0).name(), side)) {
          return false;
        }
      }
      return true;
    } catch (LabException e) {
      return false; // The host was fenced during the query.
    }
  }

  private List<String> log(String name) throws LabException {
    Path file = lab.sharedDirectory().resolve(name);
    return Files.exists(file)
        ? LabIo.get("read " + file, () -> Files.readAllLines(file))
        : List.of();
  }

  private List<String> unread(String log, List<String> lines) {
    int from = linesRead.getOrDefault(log, 0);
    linesRead.put(log, lines.size());
    return lines.subList(from, lines.size());
  }

  @Override
  public void close() throws LabException {
    lab.close();
  }
}
