package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.bench.ProcFiles;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.cluster.ClusterStack;
import io.rulemaker.harness.lab.cluster.WebCluster;
import io.rulemaker.harness.lab.cluster.WebConfiguration;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Takes an empty cluster through the operations of the scale benchmark. Each operation lasts from
 * its command until the agents' state files show its effect, whatever the cluster reports.
 */
final class ScaleRun {
  private static final long LIMIT_MS = 1_800_000;
  private static final long POLL_MS = 500;
  private static final long CONVERGENCE_POLL_MS = 2_000;
  private static final long MONITOR_INTERVAL_MS = 30_000;
  private static final long MIN_AVAILABLE_MIB = 1024;

  /** The wait is short, because many monitors keep the hosts from ever becoming idle. */
  private static final int IDLE_WAIT_SECONDS = 8;

  /** Idle figures must not include one-time work, such as the analysis of a new configuration. */
  private static final int SETTLING_SECONDS = 60;

  /**
   * Both stacks have the same limit for concurrent agents. Pacemaker keeps its default {@code
   * load-threshold}: without that throttle, its CIB manager falls behind and is restarted.
   */
  private static final Map<String, Object> PROPERTIES =
      Map.of("stonith-enabled", false, "node-action-limit", 4);

  private static final String RESOURCE =
      """
      <primitive id="%1$s" class="ocf" provider="heartbeat" type="Dummy">
        <operations><op id="%1$s-monitor" name="monitor" interval="%2$ds"/></operations>
      </primitive>
      """;

  private final WebCluster cluster;
  private final Lab lab;
  private final ClusterStack stack;
  private final List<String> hosts;
  private final int resources;
  private final Set<String> expectedFiles = new HashSet<>();
  private final Map<Metric, Long> values = new EnumMap<>(Metric.class);
  private Metric timedOut;

  ScaleRun(WebCluster cluster, int resources) {
    this.cluster = cluster;
    this.lab = cluster.lab();
    this.stack = cluster.stack();
    this.hosts = lab.plan().hostNames();
    this.resources = resources;
  }

  /** Runs the operations until one exceeds the time limit. */
  Run measure() throws LabException {
    for (LabIo.Task step :
        List.<LabIo.Task>of(
            this::start,
            this::idle,
            () -> change(Metric.FIRST_CHANGE_MS, "r1"),
            () -> change(Metric.CHANGE_MS, "r2"),
            this::drain,
            this::powerOff)) {
      if (timedOut == null) {
        perform(step);
      }
    }
    return new Run(values, timedOut);
  }

  private void perform(LabIo.Task step) throws LabException {
    try {
      awaitConverged();
      LabIo.run("measure the cluster", step);
    } catch (LabException e) {
      throw new LabException(e.getMessage() + "; measured so far: " + new Run(values), e);
    }
  }

  private void start() throws LabException {
    StringBuilder xml = new StringBuilder();
    for (int i = 1; i <= resources; i++) {
      xml.append(RESOURCE.formatted("r" + i, MONITOR_INTERVAL_MS / 1000));
      expectedFiles.add(StateFiles.name("r" + i));
    }
    String configuration = WebConfiguration.sticky(PROPERTIES, xml.toString());
    time(Metric.START_MS, hosts, () -> cluster.configure(configuration));
  }

  private void idle() throws LabException {
    HostUsage.awaitIdle(lab, SETTLING_SECONDS);
    HostUsage usage = HostUsage.measure(lab, MONITOR_INTERVAL_MS);
    values.put(Metric.IDLE_CPU_PPM, usage.cpuPpm() / hosts.size());
    values.put(Metric.IDLE_MEMORY_KIB, usage.memoryKib() / hosts.size());
  }

  /** Changes the name of one state file, which restarts its resource. */
  private void change(Metric metric, String resource) throws LabException {
    String leader = leader();
    expectedFiles.remove(StateFiles.name(resource));
    expectedFiles.add(StateFiles.name("changed-" + resource));
    String file = StateFiles.DIRECTORY + "/" + StateFiles.name("changed-" + resource);
    time(metric, hosts, () -> stack.setParameter(lab, leader, resource, "state", file));
  }

  /** Drains a follower, which then stays online without resources. */
  private void drain() throws LabException {
    String leader = leader();
    String node = lab.plan().hostsExcept(leader).get(0);
    time(
        Metric.DRAIN_MS,
        lab.plan().hostsExcept(node),
        () -> stack.standby(lab, leader, node, true));
    if (timedOut == null) {
      awaitConverged();
      stack.standby(lab, leader, node, false);
    }
  }

  private void powerOff() throws LabException {
    String leader = leader();
    time(Metric.POWER_LOSS_MS, lab.plan().hostsExcept(leader), () -> lab.powerOff(leader));
  }

  private String leader() throws LabException {
    String leader = stack.leader(lab, hosts.get(0));
    if (!leader.equals(stack.leader(lab, hosts.get(1)))) {
      throw new LabException("the hosts do not report the same leader");
    }
    return leader;
  }

  /** Measures the time from a command until each resource runs on exactly one of the targets. */
  private void time(Metric metric, List<String> targets, LabIo.Task command) throws LabException {
    List<Path> directories = new ArrayList<>();
    for (String host : targets) {
      directories.add(lab.file(host, StateFiles.DIRECTORY));
    }
    StateFiles files = new StateFiles(directories);
    if (files.completedAt(expectedFiles).isPresent()) {
      throw new LabException("cannot measure '" + metric.label + "': it affects no resource");
    }
    long begin = System.currentTimeMillis();
    LabIo.run(metric.label, command);
    Optional<Long> end = Optional.empty();
    while (end.isEmpty() && System.currentTimeMillis() < begin + LIMIT_MS) {
      Lab.pause(POLL_MS);
      requireAvailableMemory(metric);
      end = files.completedAt(expectedFiles);
    }
    values.put(metric, end.map(ms -> ms - begin).orElse(LIMIT_MS));
    timedOut = end.isEmpty() ? metric : null;
  }

  /** Stops the run before the kernel kills processes, which might not belong to the lab. */
  private static void requireAvailableMemory(Metric metric) throws LabException {
    long availableMib = ProcFiles.kibibytes(Path.of("/proc/meminfo"), "MemAvailable") / 1024;
    if (availableMib < MIN_AVAILABLE_MIB) {
      throw new LabException(
          "cannot measure '%s': only %d MiB of memory are left; use a machine with more memory"
              .formatted(metric.label, availableMib));
    }
  }

  /** Waits between operations. It polls rarely, because querying a large cluster is expensive. */
  private void awaitConverged() throws LabException {
    WebCluster.await(
        "the cluster converges",
        LIMIT_MS,
        () -> {
          Lab.pause(CONVERGENCE_POLL_MS);
          return cluster.areAllConverged();
        });
    HostUsage.awaitIdle(lab, IDLE_WAIT_SECONDS);
  }
}
