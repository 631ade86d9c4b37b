package io.rulemaker.harness.lab.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.harness.lab.cluster.RulemakerStack;
import io.rulemaker.harness.lab.cluster.WebCluster;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.LiveClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A lab cluster with many resources and no fencing, as in the scale benchmark. Its services are
 * started by the launcher, so that they have the JVM options of a production node.
 */
final class LargeCluster implements AutoCloseable {
  static final Duration LOSS_DETECTION =
      Duration.ofMillis(Long.getLong("rulemaker.lab.lossDetectionMs", 3_000));

  /** Applies while all services start and probe on the cores of one machine. */
  private static final Duration SETUP_LOSS_DETECTION = Duration.ofSeconds(12);

  private static final long SETUP_LIMIT_MS = 900_000;
  private static final long POLL_MS = 1_000;
  private static final int IDLE_WAIT_SECONDS = 8;
  private static final String LOG = "/var/log/rulemaker/service.log";

  /** Keeps a state file like {@code ocf:heartbeat:Dummy}, but loads no shell library. */
  private static final String AGENT =
      """
      #!/bin/sh
      state=%s/%s
      case $1 in
        start) : > "$state" ;;
        stop) rm -f "$state" ;;
        monitor) [ -e "$state" ] || exit 7 ;;
        meta-data) echo '<resource-agent name="Dummy"><version>1.0</version><parameters/><actions>
          <action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
          <action name="monitor" timeout="20s" interval="30s"/></actions></resource-agent>' ;;
      esac
      """
          .formatted(StateFiles.DIRECTORY, StateFiles.name("$OCF_RESOURCE_INSTANCE"));

  private final String name;
  private final Lab lab;

  /** Creates the hosts; skips the test if this machine cannot run a lab. */
  LargeCluster(String name, List<LabHost> hosts) throws LabException {
    Optional<String> unmet = LabRequirements.unmetRequirement();
    assumeTrue(unmet.isEmpty(), unmet::orElseThrow);
    Lab.removeAbandoned();
    String launcher = Path.of("..", "rulemaker").toAbsolutePath().normalize().toString();
    // Otherwise each host would create its own class archive.
    LabIo.run(
        "run the launcher", () -> new ProcessBuilder(launcher, "--version").start().waitFor());
    this.name = name;
    this.lab = Lab.create(LabPlan.temporary(name, hosts, 256, List.of(launcher)));
  }

  Lab lab() {
    return lab;
  }

  /** Starts the members and the resources, and waits until the cluster is idle. */
  void start(Set<String> resources) throws LabException {
    new RulemakerStack().lossDetection(SETUP_LOSS_DETECTION).install(lab);
    for (String host : members()) {
      lab.write(host, "/usr/lib/ocf/resource.d/lab/Dummy", "755", AGENT);
      startService(host);
    }
    String leader = awaitConverged(SETUP_LIMIT_MS).leader();
    report("%d members have joined".formatted(members().size()));
    replace(leader, resources, SETUP_LOSS_DETECTION);
    awaitRunning(resources, SETUP_LIMIT_MS);
    awaitConverged(SETUP_LIMIT_MS);
    report("%d resources are running".formatted(resources.size()));
    replace(leader, resources, LOSS_DETECTION);
    Lab.pause(SETUP_LOSS_DETECTION.toMillis()); // Leases with the former timeout must expire.
    HostUsage.awaitIdle(lab, IDLE_WAIT_SECONDS);
  }

  /** Boots a member that was powered off, and waits until it has rejoined. */
  void restart(String host) throws LabException {
    lab.powerOn(host);
    startService(host);
    awaitConverged(SETUP_LIMIT_MS);
  }

  private void startService(String host) throws LabException {
    lab.run(host, "lab-service", "start");
    WebCluster.await(
        host + " has started", SETUP_LIMIT_MS, () -> Files.exists(lab.serviceSocket(host)));
  }

  static Set<String> resources(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> prefix + i).collect(Collectors.toSet());
  }

  /** Runs {@code configure replace} on a host. */
  void replace(String host, Set<String> resources, Duration lossDetection) throws LabException {
    StringBuilder text = new StringBuilder("rsc_defaults resource-stickiness=100\n");
    text.append("property stonith-enabled=false node-action-limit=4");
    text.append(" loss-detection=%dms\n".formatted(lossDetection.toMillis()));
    for (String resource : resources) {
      text.append("primitive %s ocf:lab:Dummy op monitor interval=30s\n".formatted(resource));
    }
    for (LabHost executor : lab.plan().executors()) {
      text.append(
          "location not-on-%1$s /./ resource-discovery=never -inf: %1$s\n"
              .formatted(executor.name()));
    }
    lab.write(host, "/tmp/cluster.crm", "644", text.toString());

    lab.script(host, "setsid --wait rulemaker configure replace --force /tmp/cluster.crm");
  }

  /** Returns the members that are powered on. */
  List<String> members() throws LabException {
    List<String> names = new ArrayList<>();
    for (LabHost host : lab.plan().members()) {
      if (lab.isOn(host.name())) {
        names.add(host.name());
      }
    }
    return names;
  }

  Reply.State state(String host) throws LabException {
    try (LiveClient client = LiveClient.connect(lab.serviceSocket(host))) {
      Reply reply = client.ask(new Command.Query());
      if (reply instanceof Reply.State state) {
        return state;
      }
      throw new LabException(host + " rejected the query: " + reply);
    } catch (IOException e) {
      throw new LabException(host + ": " + e.getMessage(), e);
    }
  }

  /** Waits until all members follow one idle leader with quorum, and returns its state. */
  Reply.State awaitConverged(long limitMs) throws LabException {
    List<Reply.State> converged = new ArrayList<>();
    WebCluster.await(
        "all members follow one idle leader",
        limitMs,
        () -> {
          Lab.pause(POLL_MS);
          List<String> members = members();
          List<String> leaders =
              leaderChanges().values().stream()
                  .map(log -> log.isEmpty() ? "" : log.get(log.size() - 1).replaceAll(".* ", ""))
                  .distinct()
                  .toList();
          if (leaders.size() == 1 && members.contains(leaders.get(0))) {
            Optional.of(state(leaders.get(0)))
                .filter(state -> state.node().equals(state.leader()))
                .filter(state -> state.quorate() && state.settled())
                .filter(state -> state.members().containsAll(members))
                .ifPresent(converged::add);
          }
          return !converged.isEmpty();
        });
    return converged.get(0);
  }

  /** Returns the log lines in which each member reports a new leader, or the loss of one. */
  Map<String, List<String>> leaderChanges() throws LabException {
    Map<String, List<String>> changes = new TreeMap<>();
    for (String host : members()) {
      Path log = lab.file(host, LOG);
      List<String> lines = LabIo.get("read " + log, () -> Files.readAllLines(log));
      changes.put(host, lines.stream().filter(line -> line.contains("Current leader: ")).toList());
    }
    return changes;
  }

  /** Asserts that each member has the given leader and term, and has logged no further change. */
  void assertSameLeader(Reply.State expected, Map<String, List<String>> changes)
      throws LabException {
    Map<String, List<String>> now = leaderChanges();
    for (String host : changes.keySet()) {
      assertEquals(changes.get(host), now.get(host), "leader changes on " + host);
      Reply.State state = state(host);
      assertEquals(expected.leader(), state.leader(), "leader on " + host);
      assertEquals(expected.term(), state.term(), "term on " + host);
    }
  }

  /** Returns the time of the last start, if exactly these resources run, each on one member. */
  Optional<Long> runningSince(Set<String> resources) throws LabException {
    List<Path> directories = new ArrayList<>();
    for (String host : members()) {
      directories.add(lab.file(host, StateFiles.DIRECTORY));
    }
    return new StateFiles(directories)
        .completedAt(resources.stream().map(StateFiles::name).collect(Collectors.toSet()));
  }

  void awaitRunning(Set<String> resources, long limitMs) throws LabException {
    WebCluster.await(
        "each resource runs on one member", limitMs, () -> runningSince(resources).isPresent());
  }

  static void report(String text) {
    System.out.printf("%tT %s%n", System.currentTimeMillis(), text);
  }

  /** Saves the members' logs in {@code target/lab-logs}, and removes the lab. */
  @Override
  public void close() throws LabException, IOException {
    try (lab) {
      Path directory = Files.createDirectories(Path.of("target", "lab-logs", name));
      for (String host : members()) {
        Path log = lab.file(host, LOG);
        if (Files.exists(log)) {
          Files.copy(log, directory.resolve(host + ".log"), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }
}
