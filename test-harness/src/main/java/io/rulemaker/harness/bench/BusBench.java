package io.rulemaker.harness.bench;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.common.TemporaryDirectory;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.harness.lab.cluster.ClusterKeys;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Measures how fast a three-process cluster reacts to events on a follower. Each event travels to
 * the leader, which makes a decision and replies to the sender. The leader and one follower run in
 * child processes; the events originate on the other follower, which runs in this process.
 *
 * @param events the number of events, sent first sequentially and then concurrently
 * @param concurrency the number of events in flight in the concurrent phase
 * @param out receives the lines of the result table
 */
public record BusBench(int events, int concurrency, Consumer<String> out) {
  private static final List<String> OTHERS = List.of("leader", "second");
  private static final String SELF = "third";
  private static final long TIMEOUT_MS = 60_000;
  private static final long POLL_INTERVAL_MS = 100;

  /**
   * Runs the benchmark over JGroups, and then over a Kafka broker started from the given class
   * path.
   */
  public void run(String brokerClassPath) throws IOException, InterruptedException, LinkException {
    out.accept("| bus | events in flight | events | per second | p50 | p99 | longest |");
    out.accept("|---|---|---|---|---|---|---|");
    measure("JGroups", "jgroups");
    try (TemporaryDirectory directory = new TemporaryDirectory();
        LocalBroker broker = new LocalBroker(directory.path(), brokerClassPath)) {
      measure("Kafka, one broker", broker.address());
    }
  }

  private void measure(String title, String bus)
      throws IOException, InterruptedException, LinkException {
    Map<String, String> members = new TreeMap<>();
    for (String name : List.of(OTHERS.get(0), OTHERS.get(1), SELF)) {
      members.put(name, "127.0.0.1:" + FreePorts.one());
    }
    List<Process> children = new ArrayList<>();
    Path directory = Files.createTempDirectory("rulemaker-bench-bus");
    try {
      Path keys = directory.resolve("keys");
      new ClusterKeys(keys).create(members.keySet(), List.of());
      for (String name : OTHERS) {
        children.add(startMember(bus, keys, name, members));
        TimeUnit.SECONDS.sleep(3); // Stagger the starts so that the first member leads.
      }
      try (BenchNetwork self = BusMember.open(bus, keys, SELF, members)) {
        awaitConverged(self);
        send(self, events / 10, 1); // Warm up the JIT compiler.
        printRow(title, self, 1);
        printRow(title, self, concurrency);
      }
    } finally {
      children.forEach(child -> child.destroyForcibly().onExit().join());
      PrivateFiles.delete(directory);
    }
  }

  private static Process startMember(
      String bus, Path keys, String name, Map<String, String> members) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(bus, keys.toString(), name));
    members.forEach((member, address) -> arguments.add(member + "=" + address));
    Path log = keys.resolveSibling(name + ".log");
    return BenchProcess.start(
        List.of("-XX:+UseSerialGC", "-Xmx512m"), BusMember.class, arguments, log);
  }

  private static void awaitConverged(BenchNetwork self) throws InterruptedException, IOException {
    long deadlineMs = System.currentTimeMillis() + TIMEOUT_MS;
    while (true) {
      Optional<Reply.State> state = self.state(SELF, TIMEOUT_MS);
      if (state.filter(BusBench::isConverged).isPresent()) {
        return;
      }
      if (System.currentTimeMillis() > deadlineMs) {
        String last =
            state
                .map(seen -> "leader " + seen.leader() + ", members " + seen.members())
                .orElse("no response");
        throw new IOException("the three members did not converge: " + last);
      }
      Thread.sleep(POLL_INTERVAL_MS);
    }
  }

  private static boolean isConverged(Reply.State state) {
    return state.leader() != null
        && OTHERS.contains(state.leader())
        && state.members().size() == 3
        && state.settled();
  }

  /** Sends events and returns the latency of each, in ns. */
  private static long[] send(BenchNetwork self, int count, int inFlight)
      throws InterruptedException, IOException {
    long[] latencies = new long[count];
    Semaphore slots = new Semaphore(inFlight);
    AtomicInteger rejected = new AtomicInteger();
    for (int i = 0; i < count; i++) {
      acquire(slots, 1);
      int number = i;
      long sentNanos = System.nanoTime();
      Event event = new Event.AttributeChanged(SELF, "bench", String.valueOf(sentNanos));
      self.ask(
          SELF,
          new Command.SubmitEvent(event),
          reply -> {
            latencies[number] = System.nanoTime() - sentNanos;
            rejected.addAndGet(reply instanceof Reply.Done ? 0 : 1);
            slots.release();
          });
    }
    acquire(slots, inFlight);
    if (rejected.get() > 0) {
      throw new IOException(rejected.get() + " events were rejected");
    }
    return latencies;
  }

  private static void acquire(Semaphore slots, int count) throws InterruptedException, IOException {
    if (!slots.tryAcquire(count, TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
      throw new IOException("an event was not acknowledged");
    }
  }

  private void printRow(String title, BenchNetwork self, int inFlight)
      throws InterruptedException, IOException {
    long startNanos = System.nanoTime();
    long[] latencies = send(self, events, inFlight);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    Arrays.sort(latencies);
    out.accept(
        String.format(
            Locale.ROOT,
            "| %s | %d | %d | %.0f | %.2f ms | %.2f ms | %.1f ms |",
            title,
            inFlight,
            events,
            events / seconds,
            latencies[events / 2] / 1e6,
            latencies[events * 99 / 100] / 1e6,
            latencies[events - 1] / 1e6));
  }
}
