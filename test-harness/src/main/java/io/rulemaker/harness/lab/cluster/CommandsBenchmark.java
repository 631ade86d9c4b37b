package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Times the commands, API requests and low-level tools beside their equivalents on Pacemaker. Each
 * host runs both cluster managers with the same resources, so that the calls can alternate under
 * the same conditions.
 */
public final class CommandsBenchmark {
  /** The number of resources in which the layout of a cluster repeats. */
  public static final int UNIT = 10;

  private static final Duration LIMIT = Duration.ofHours(1);
  private static final long POLL_MS = 2_000;
  private static final int CIB_BYTES_PER_RESOURCE = 4_096;

  /** A group, a colocation, an ordering, a location constraint and two plain resources. */
  private static final String RELATIONS =
      """
      group g%1$d r%2$d r%3$d r%4$d
      location l%1$d r%5$d 1000: %10$s
      colocation c%1$d 100: r%6$d r%7$d
      order o%1$d Mandatory: r%8$d r%9$d
      """;

  private final WebCluster cluster;
  private final Lab lab;
  private final Map<String, ClusterStack> stacks = new LinkedHashMap<>();

  public CommandsBenchmark(WebCluster cluster) {
    this.cluster = cluster;
    this.lab = cluster.lab();
  }

  /**
   * What to measure.
   *
   * @param sizes the numbers of resources, in increasing order
   * @param sections the sections of {@code commands.txt}; all of them if empty
   */
  public record Plan(List<Integer> sizes, List<Section> sections, int runs, boolean withPeer) {
    int largestSize() {
      return sizes.get(sizes.size() - 1);
    }
  }

  /** The kinds of tasks in {@code commands.txt}. */
  public enum Section {
    EVENTS,
    QUERIES,
    CHANGES,
    TOOLS,
    FILES,
    API,
    /** Runs once, and only with the largest size, because it first waits for ten minutes. */
    IDLE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the report. {@code progress} receives the raw results for each size. */
  public String run(Plan plan, Consumer<String> progress) throws LabException {
    String host = start(plan);
    String other = lab.plan().hostsExcept(host).get(0);
    CommandTimes times = new CommandTimes();
    int loaded = 0;
    for (int size : plan.sizes()) {
      for (Map.Entry<String, ClusterStack> each : stacks.entrySet()) {
        // Without its throttle, Pacemaker's daemons fall behind and restart during a large load.
        ClusterStack stack = each.getValue();
        stack.load(lab, host, "property load-threshold=80%\n");
        stack.load(lab, host, resources(each.getKey(), loaded, size, host));
        awaitIdle(stack, host);
        // Both managers share the processors, so neither may throttle itself for the other.
        stack.load(lab, host, "property load-threshold=1000%\n");
        awaitIdle(stack, host);
      }
      loaded = size;
      List<String> command =
          new ArrayList<>(
              List.of("python3", "-c", resource("time-commands.py"), tasks(plan, size)));
      command.addAll(List.of("" + plan.runs(), host, other));
      command.addAll(stacks.keySet());
      String output = lab.runWithin(LIMIT, host, command.toArray(String[]::new));
      progress.accept(size + " resources:\n" + output);
      times.add(size, output);
    }
    return times.report();
  }

  /** Returns Rulemaker's leader, on which the commands run. */
  private String start(Plan plan) throws LabException {
    stacks.put("rulemaker", cluster.stack());
    int largest = plan.largestSize();
    PacemakerStack peer = new PacemakerStack().ipcBuffer((largest + 100) * CIB_BYTES_PER_RESOURCE);
    if (plan.withPeer()) {
      stacks.put("pacemaker", peer);
    }
    for (String host : lab.plan().hostNames()) {
      for (String product : stacks.keySet()) {
        String provider = "/usr/lib/ocf/resource.d/" + product;
        lab.run(host, "mkdir", "-p", provider, "/shared/timed");
        lab.write(host, provider + "/Timed", "755", resource("Timed"));
      }
      if (plan.withPeer()) {
        peer.startUnsupervised(lab, host);
      }
    }
    for (ClusterStack stack : stacks.values()) {
      awaitIdle(stack, cluster.anyHost());
      stack.load(
          lab,
          cluster.anyHost(),
          "property stonith-enabled=false node-action-limit=4\n"
              + "rsc_defaults resource-stickiness=1\n");
    }
    String leader = cluster.stack().leader(lab, cluster.anyHost());
    lab.script(
        leader,
        """
        (umask 077 && head -c 30 /dev/urandom | base64 | tr +/ ab > /tmp/token)
        rulemaker cluster user add bench --role operator --new-token-file /tmp/token
        rulemaker cluster console enable
        """);
    return leader;
  }

  private void awaitIdle(ClusterStack stack, String host) throws LabException {
    WebCluster.await(
        stack.name() + " is idle",
        LIMIT.toMillis(),
        () -> {
          Lab.pause(POLL_MS); // Querying a large cluster is expensive.
          return stack.isSettled(lab, host, lab.plan().hosts());
        });
  }

  private static String resource(String name) throws LabException {
    return LabIo.resource(CommandsBenchmark.class, name);
  }

  private static String tasks(Plan plan, int size) throws LabException {
    return Stream.of(resource("commands.txt").split("\n(?=\\[)", -1))
        .filter(section -> size == plan.largestSize() || !section.startsWith("[" + Section.IDLE))
        .filter(
            section ->
                plan.sections().isEmpty()
                    || plan.sections().stream().anyMatch(name -> section.startsWith("[" + name)))
        .collect(Collectors.joining("\n"));
  }

  /** Every hundredth resource is cloned. */
  private static String resources(String product, int from, int to, String preferred) {
    StringBuilder text = new StringBuilder();
    for (int i = from; i < to; i++) {
      text.append(
          "primitive r%d ocf:%s:Timed params value=0 op monitor interval=1h\n"
              .formatted(i, product));
    }
    for (int i = from; i < to; i += UNIT) {
      text.append(
          RELATIONS.formatted(
              i, i + 1, i + 2, i + 3, i + 4, i + 5, i + 6, i + 7, i + 8, preferred));
      text.append(i % 100 == 0 ? "clone all%d r%d\n".formatted(i, i + 9) : "");
    }
    return text.toString();
  }
}
