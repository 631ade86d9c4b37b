package io.rulemaker.harness.lab.application;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.cluster.ClusterStack;
import io.rulemaker.harness.lab.cluster.Evidence;
import io.rulemaker.harness.lab.cluster.WebCluster;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs the lifecycle test of an application on a cluster. After each step, waits until the hosts
 * are in the expected state and every node reports that state.
 */
final class LifecycleTestRun {
  private static final long LIMIT_MS = 60_000;

  /** How long the expected state must persist for a step to pass, in ms. */
  private static final long STABLE_PERIOD_MS = 1_000;

  private static final long POLL_INTERVAL_MS = 100;

  /** How long to wait for the expected state before running the repair command, in ms. */
  private static final long REPAIR_DELAY_MS = 10_000;

  private final WebCluster cluster;
  private final Lab lab;
  private final ClusterStack stack;
  private final Application application;
  private final Application.Descriptor descriptor;
  private final Consumer<String> progress;
  private final Evidence evidence;
  private final Map<String, Set<String>> initialArtifacts = new HashMap<>();
  private final Map<String, String> commands = new LinkedHashMap<>();
  private String check;
  private String standby = "";
  private String target;
  private boolean mayFail;

  /** Creates a test on an idle cluster where the application is not configured yet. */
  LifecycleTestRun(
      WebCluster cluster, Application application, Consumer<String> progress, Evidence evidence) {
    this.evidence = evidence;
    this.cluster = cluster;
    this.lab = cluster.lab();
    this.stack = cluster.stack();
    this.application = application;
    this.descriptor = application.descriptor();
    this.progress = progress;
    commands.putAll(descriptor.active());
    descriptor.promoted().forEach((resource, command) -> commands.put(promoted(resource), command));
    check = descriptor.check();
  }

  private static String promoted(String resource) {
    return resource + " promoted";
  }

  /** Runs all steps, stopping early if the application no longer runs anywhere. */
  LifecycleResult run() throws LabException {
    LifecycleResult result = new LifecycleResult(application.name());
    prepare();
    for (LifecycleStep step : LifecycleStep.values()) {
      LifecycleResult.Outcome outcome = runStep(step);
      result.steps().put(step, outcome);
      progress.accept("%s, %s: %s".formatted(application.name(), step.title(), outcome));
      if (outcome.problem() != null) {
        progress.accept(evidence.save(application.name()));
      }
      if (step != LifecycleStep.DELETED && outcome.location().isEmpty()) {
        stack.delete(lab, cluster.anyHost(), application.resources());
        return result;
      }
    }
    return result;
  }

  private void prepare() throws LabException {
    for (LabHost host : lab.plan().hosts()) {
      if (descriptor.prepare() != null) {
        lab.script(host.name(), descriptor.prepare());
      }
      initialArtifacts.put(host.name(), HostInspector.listArtifacts(lab, host.name()));
    }
  }

  private LifecycleResult.Outcome runStep(LifecycleStep step) throws LabException {
    long begin = System.currentTimeMillis();
    int powerEventsBefore = lab.powerLog().size();
    mayFail = step == LifecycleStep.DAEMON_KILLED || step == LifecycleStep.POWER_OFF;
    try {
      perform(step);
    } catch (LabException e) {
      return new LifecycleResult.Outcome(
          System.currentTimeMillis() - begin, e.getMessage(), location());
    }
    boolean repaired = descriptor.repair() == null;
    long recoveredAtMs = 0;
    while (true) {
      long now = System.currentTimeMillis();
      String problem = findProblem(step);
      if (problem == null) {
        Lab.pause(STABLE_PERIOD_MS);
        problem = findProblem(step);
      }
      if (problem == null && mayFail) {
        // Clean up and check again: the cleanup triggers new probes, which may restart dependents.
        recoveredAtMs = now;
        mayFail = false;
        stack.cleanUp(lab, cluster.anyHost());
        continue;
      }
      if (problem == null || now > begin + LIMIT_MS) {
        List<String> power = lab.powerLog();
        if (problem == null
            && step != LifecycleStep.POWER_OFF
            && power.size() > powerEventsBefore) {
          problem = "a healthy host was fenced: " + power.get(powerEventsBefore);
        }
        long endMs = problem == null && recoveredAtMs > 0 ? recoveredAtMs : now;
        return new LifecycleResult.Outcome(endMs - begin, problem, location());
      }
      if (!repaired && now > begin + REPAIR_DELAY_MS) {
        repaired = repair();
      }
      Lab.pause(POLL_INTERVAL_MS);
    }
  }

  /**
   * If the application is running and the cluster is idle, runs the repair command on the host that
   * is not running the application. Returns true if the command was run.
   */
  private boolean repair() throws LabException {
    String location = location();
    if (location.isEmpty() || !cluster.areAllConverged()) {
      return false;
    }
    lab.script(other(location), application.withNewParameterValue(descriptor.repair()));
    stack.cleanUp(lab, location);
    return true;
  }

  private void perform(LifecycleStep step) throws LabException {
    String any = cluster.anyHost();
    String location = step == LifecycleStep.CREATED ? null : location();
    switch (step) {
      case CREATED -> stack.load(lab, any, application.configuration());
      case CHANGED -> {
        Application.Change change = descriptor.change();
        stack.setParameter(lab, any, change.resource(), change.parameter(), change.to());
        commands.replaceAll((key, command) -> application.withNewParameterValue(command));
        check = application.withNewParameterValue(check);
      }
      case DAEMON_KILLED ->
          lab.script(location, application.withNewParameterValue(descriptor.fault()));
      case STANDBY -> {
        standby = location;
        stack.standby(lab, any, standby, true);
      }
      case ONLINE -> {
        stack.standby(lab, any, standby, false);
        standby = "";
      }
      case MOVED -> {
        target = other(location);
        stack.move(lab, any, descriptor.moves(), target);
      }
      case CLEARED -> {
        target = null;
        stack.clearMove(lab, any, descriptor.moves());
      }
      case SERVICE_RESTARTED -> {
        lab.run(location, "lab-service", "stop");
        lab.run(location, "lab-service", "start");
      }
      case POWER_OFF -> lab.powerOff(location);
      case DELETED -> stack.delete(lab, any, application.resources());
    }
  }

  private String other(String location) {
    return lab.plan().hostsExcept(location).get(0);
  }

  /**
   * Returns the host that actually runs the resource named by {@code moves} (for a group, all its
   * members). Returns an empty string if there is none; multiple hosts are joined with "+".
   */
  private String location() throws LabException {
    Set<String> required =
        descriptor.active().containsKey(descriptor.moves())
            ? Set.of(descriptor.moves())
            : descriptor.active().keySet();
    Set<String> hosts = new TreeSet<>();
    for (LabHost host : lab.plan().hosts()) {
      try {
        if (HostInspector.successes(lab, host.name(), commands).containsAll(required)) {
          hosts.add(host.name());
        }
      } catch (LabException e) {
        // A host that is powered off runs nothing; any other failure is an error.
        if (lab.isOn(host.name())) {
          throw e;
        }
      }
    }
    return String.join("+", hosts);
  }

  /** Checks the expected state after a step. Returns the first problem found, or null. */
  private String findProblem(LifecycleStep step) {
    try {
      if (!cluster.areAllConverged()) {
        return "the cluster did not converge";
      }
      Map<String, Set<String>> actual = new LinkedHashMap<>();
      for (LabHost host : lab.plan().hosts()) {
        actual.put(host.name(), HostInspector.successes(lab, host.name(), commands));
      }
      for (LabHost host : lab.plan().hosts()) {
        ReportedStatus status = ReportedStatus.read(stack.status(lab, host.name()));
        String problem =
            step == LifecycleStep.DELETED
                ? findUndeletedResource(status)
                : findMismatch(status, actual);
        if (problem != null) {
          return problem + " (status of " + host.name() + ")";
        }
      }
      return step == LifecycleStep.DELETED ? findLeftoverArtifacts() : checkFromClient(step);
    } catch (LabException e) {
      return e.getMessage();
    }
  }

  private String findMismatch(ReportedStatus status, Map<String, Set<String>> actual) {
    for (String resource : descriptor.active().keySet()) {
      Set<String> actualHosts = hostsWith(resource, actual);
      if (!actualHosts.equals(status.nodesOf(resource))) {
        return "%s runs on %s, but the status reports %s"
            .formatted(resource, actualHosts, status.nodesOf(resource));
      }
      Set<String> all = new TreeSet<>(actual.keySet());
      all.remove(standby);
      if (status.clones().contains(resource) ? !actualHosts.equals(all) : actualHosts.size() != 1) {
        return "%s runs on %s".formatted(resource, actualHosts);
      }
    }
    for (String resource : descriptor.promoted().keySet()) {
      Set<String> actualHosts = hostsWith(promoted(resource), actual);
      if (!actualHosts.equals(status.promotedOn(resource)) || actualHosts.size() != 1) {
        return "%s is promoted on %s, but the status reports %s"
            .formatted(resource, actualHosts, status.promotedOn(resource));
      }
    }
    if (!mayFail && !status.failures().isEmpty()) {
      return "failed: " + status.failures().get(0);
    }
    return findReadinessProblem(status);
  }

  /** Describes the first node attribute with an unexpected value, or returns null if all match. */
  private String findReadinessProblem(ReportedStatus status) {
    for (LabHost host : lab.plan().hosts()) {
      for (Map.Entry<String, String> wanted : descriptor.attributes().entrySet()) {
        String value = status.attribute(host.name(), wanted.getKey());
        if (!host.name().equals(standby) && !value.matches(wanted.getValue())) {
          return "%s is '%s' on %s".formatted(wanted.getKey(), value, host.name());
        }
      }
    }
    return null;
  }

  private static Set<String> hostsWith(String key, Map<String, Set<String>> actual) {
    return actual.keySet().stream()
        .filter(host -> actual.get(host).contains(key))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private String checkFromClient(LifecycleStep step) throws LabException {
    if (step == LifecycleStep.CREATED && descriptor.write() != null) {
      lab.script(Lab.CLIENT, descriptor.write());
    }
    lab.script(Lab.CLIENT, check);
    String location = location();
    return target == null || location.equals(target)
        ? null
        : "%s is on %s instead of %s".formatted(descriptor.moves(), location, target);
  }

  private String findUndeletedResource(ReportedStatus status) {
    return descriptor.active().keySet().stream()
        .filter(status.roles()::containsKey)
        .findFirst()
        .map(resource -> "'" + resource + "' is still in the status")
        .orElse(null);
  }

  private String findLeftoverArtifacts() throws LabException {
    for (LabHost host : lab.plan().hosts()) {
      Set<String> leftovers = HostInspector.listArtifacts(lab, host.name());
      leftovers.removeAll(initialArtifacts.get(host.name()));
      if (!leftovers.isEmpty()) {
        return "leftovers on " + host.name() + ": " + String.join("; ", leftovers);
      }
    }
    return null;
  }
}
