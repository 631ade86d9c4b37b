package io.rulemaker.harness.lab.life;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.trial.ClusterStack;
import io.rulemaker.harness.lab.trial.Evidence;
import io.rulemaker.harness.lab.trial.WebCluster;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Runs the lifecycle test of an application on a cluster. After each step it waits until the hosts
 * are in the expected state and the status on every node agrees with it.
 */
public final class Life {
  private static final long LIMIT_MS = 60_000;

  /** How long the expected state must persist, in ms. */
  private static final long STABLE_PERIOD_MS = 1_000;

  private static final long POLL_INTERVAL_MS = 100;

  /** How long to wait for the expected state before running the repair command, in ms. */
  private static final long REPAIR_DELAY_MS = 10_000;

  private final WebCluster cluster;
  private final Lab lab;
  private final ClusterStack stack;
  private final Application application;
  private final Application.ApplicationDescriptor about;
  private final Consumer<String> progress;
  private final Evidence evidence;
  private final Map<String, Set<String>> before = new HashMap<>();
  private Map<String, String> commands = new LinkedHashMap<>();
  private String check;
  private String standby = "";
  private String target;
  private boolean mayFail;

  /**
   * Creates the lifecycle test of an application.
   *
   * @param cluster an idle cluster on which the application is not configured yet
   * @param progress receives a line after each step
   * @param evidence collects diagnostics from all hosts after a failed step
   */
  public Life(
      WebCluster cluster, Application application, Consumer<String> progress, Evidence evidence) {
    this.evidence = evidence;
    this.cluster = cluster;
    this.lab = cluster.lab();
    this.stack = cluster.stack();
    this.application = application;
    this.about = application.about();
    this.progress = progress;
    about.active().forEach((resource, command) -> commands.put(resource, command));
    about.promoted().forEach((resource, command) -> commands.put(promoted(resource), command));
    check = about.check();
  }

  private static String promoted(String resource) {
    return resource + " promoted";
  }

  /** Runs all steps, stopping early if the application no longer runs anywhere. */
  public LifecycleResult run() throws LabException {
    LifecycleResult result = new LifecycleResult(application.name());
    prepare();
    for (LifeStep step : LifeStep.values()) {
      LifecycleResult.Outcome outcome = live(step);
      result.steps().put(step, outcome);
      progress.accept("%s, %s: %s".formatted(application.name(), step.title(), outcome));
      if (outcome.fault() != null) {
        progress.accept(evidence.keep(application.name()));
      }
      if (step != LifeStep.DELETED && outcome.place().isEmpty()) {
        stack.delete(lab, cluster.anyHost(), application.resources());
        return result;
      }
    }
    return result;
  }

  private void prepare() throws LabException {
    for (LabHost host : lab.plan().hosts()) {
      if (about.prepare() != null) {
        lab.script(host.name(), about.prepare());
      }
      before.put(host.name(), HostInspector.listArtifacts(lab, host.name()));
    }
  }

  private LifecycleResult.Outcome live(LifeStep step) throws LabException {
    long begin = System.currentTimeMillis();
    int switched = lab.powerLog().size();
    mayFail = step == LifeStep.DAEMON_KILLED || step == LifeStep.POWER_OFF;
    try {
      act(step);
    } catch (LabException e) {
      return new LifecycleResult.Outcome(
          System.currentTimeMillis() - begin, e.getMessage(), place());
    }
    boolean repaired = about.repair() == null;
    long rightMs = 0;
    while (true) {
      long now = System.currentTimeMillis();
      String fault = fault(step);
      if (fault == null) {
        Lab.pause(STABLE_PERIOD_MS);
        fault = fault(step);
      }
      if (fault == null && mayFail) {
        // A cleaned-up resource is probed again, and its dependents may start again.
        rightMs = now;
        mayFail = false;
        stack.cleanUp(lab, cluster.anyHost());
        continue;
      }
      if (fault == null || now > begin + LIMIT_MS) {
        List<String> power = lab.powerLog();
        if (fault == null && step != LifeStep.POWER_OFF && power.size() > switched) {
          fault = "a healthy host was fenced: " + power.get(switched);
        }
        long endMs = fault == null && rightMs > 0 ? rightMs : now;
        return new LifecycleResult.Outcome(endMs - begin, fault, place());
      }
      if (!repaired && now > begin + REPAIR_DELAY_MS) {
        repaired = repair();
      }
      Lab.pause(POLL_INTERVAL_MS);
    }
  }

  /**
   * Runs the repair command, which is possible only once the application is running again and the
   * cluster is idle. Returns whether it was run.
   */
  private boolean repair() throws LabException {
    String place = place();
    if (place.isEmpty() || !cluster.areAllConverged()) {
      return false;
    }
    lab.script(other(place), application.withNewParameterValue(about.repair()));
    stack.cleanUp(lab, place);
    return true;
  }

  private void act(LifeStep step) throws LabException {
    String any = cluster.anyHost();
    String place = step == LifeStep.CREATED ? null : place();
    switch (step) {
      case CREATED -> stack.load(lab, any, application.configuration());
      case CHANGED -> {
        Application.Change change = about.change();
        stack.setParameter(lab, any, change.resource(), change.parameter(), change.to());
        commands.replaceAll((key, command) -> application.withNewParameterValue(command));
        check = application.withNewParameterValue(check);
      }
      case DAEMON_KILLED -> lab.script(place, application.withNewParameterValue(about.fault()));
      case STANDBY -> {
        standby = place;
        stack.standby(lab, any, standby, true);
      }
      case ONLINE -> {
        stack.standby(lab, any, standby, false);
        standby = "";
      }
      case MOVED -> {
        target = other(place);
        stack.move(lab, any, about.moves(), target);
      }
      case CLEARED -> {
        target = null;
        stack.clearMove(lab, any, about.moves());
      }
      case SERVICE_RESTARTED -> {
        lab.run(place, "lab-service", "stop");
        lab.run(place, "lab-service", "start");
      }
      case POWER_OFF -> lab.powerOff(place);
      case DELETED -> stack.delete(lab, any, application.resources());
    }
  }

  private String other(String place) {
    return lab.plan().hosts().stream()
        .map(LabHost::name)
        .filter(host -> !host.equals(place))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Returns the host on which the moved resource actually runs; for a group, the host that runs all
   * its members.
   */
  private String place() throws LabException {
    Set<String> keepaliveListener =
        about.active().containsKey(about.moves()) ? Set.of(about.moves()) : about.active().keySet();
    Set<String> places = new TreeSet<>();
    for (LabHost host : lab.plan().hosts()) {
      try {
        if (HostInspector.successes(lab, host.name(), commands).containsAll(keepaliveListener)) {
          places.add(host.name());
        }
      } catch (LabException e) {
        if (lab.isOn(host.name())) {
          throw e;
        } // The host is powered off, so the resource is not running there.
      }
    }
    return String.join("+", places);
  }

  /**
   * Returns a description of the current problem; null if there is none. An unresponsive host
   * counts as a problem.
   */
  private String fault(LifeStep step) {
    try {
      if (!cluster.areAllConverged()) {
        return "the cluster did not converge";
      }
      Map<String, Set<String>> shown = new LinkedHashMap<>();
      for (LabHost host : lab.plan().hosts()) {
        shown.put(host.name(), HostInspector.successes(lab, host.name(), commands));
      }
      for (LabHost host : lab.plan().hosts()) {
        ReportedStatus status = ReportedStatus.read(stack.status(lab, host.name()));
        String fault = step == LifeStep.DELETED ? left(status) : difference(status, shown);
        if (fault != null) {
          return fault + " (status of " + host.name() + ")";
        }
      }
      return step == LifeStep.DELETED ? findLeftoverArtifacts() : answer(step);
    } catch (LabException e) {
      return e.getMessage();
    }
  }

  private String difference(ReportedStatus status, Map<String, Set<String>> shown) {
    for (String resource : about.active().keySet()) {
      Set<String> truth = where(resource, shown);
      if (!truth.equals(status.nodesOf(resource))) {
        return "%s runs on %s, but the status reports %s"
            .formatted(resource, truth, status.nodesOf(resource));
      }
      Set<String> all = new TreeSet<>(shown.keySet());
      all.remove(standby);
      if (status.clones().contains(resource) ? !truth.equals(all) : truth.size() != 1) {
        return "%s runs on %s".formatted(resource, truth);
      }
    }
    for (String resource : about.promoted().keySet()) {
      Set<String> truth = where(promoted(resource), shown);
      if (!truth.equals(status.promotedOn(resource)) || truth.size() != 1) {
        return "%s is promoted on %s, but the status reports %s"
            .formatted(resource, truth, status.promotedOn(resource));
      }
    }
    if (!mayFail && !status.failures().isEmpty()) {
      return "failed: " + status.failures().get(0);
    }
    return findReadinessProblem(status);
  }

  /**
   * Describes a node attribute that shows that the application is not ready; null if there is none.
   */
  private String findReadinessProblem(ReportedStatus status) {
    for (LabHost host : lab.plan().hosts()) {
      for (Map.Entry<String, String> wanted : about.attributes().entrySet()) {
        String value = status.attribute(host.name(), wanted.getKey());
        if (!host.name().equals(standby) && !value.matches(wanted.getValue())) {
          return "%s is [%s] on %s".formatted(wanted.getKey(), value, host.name());
        }
      }
    }
    return null;
  }

  private static Set<String> where(String key, Map<String, Set<String>> shown) {
    Set<String> hosts = new TreeSet<>();
    shown.forEach(
        (host, successes) -> {
          if (successes.contains(key)) {
            hosts.add(host);
          }
        });
    return hosts;
  }

  private String answer(LifeStep step) throws LabException {
    if (step == LifeStep.CREATED && about.write() != null) {
      lab.script(Lab.CLIENT, about.write());
    }
    lab.script(Lab.CLIENT, check);
    String place = place();
    return target == null || place.equals(target)
        ? null
        : "%s is on %s instead of %s".formatted(about.moves(), place, target);
  }

  private String left(ReportedStatus status) {
    return about.active().keySet().stream()
        .filter(status.roles()::containsKey)
        .findFirst()
        .map(resource -> "[" + resource + "] is still in the status")
        .orElse(null);
  }

  private String findLeftoverArtifacts() throws LabException {
    for (LabHost host : lab.plan().hosts()) {
      Collection<String> left =
          HostInspector.added(
              before.get(host.name()), HostInspector.listArtifacts(lab, host.name()));
      if (!left.isEmpty()) {
        return "leftovers on " + host.name() + ": " + String.join("; ", left);
      }
    }
    return null;
  }
}
