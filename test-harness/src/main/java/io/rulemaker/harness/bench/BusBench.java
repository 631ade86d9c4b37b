package io.rulemaker.harness.bench;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.transport.ClusterKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Measures how fast a three-process cluster reacts to events on a follower. Each event travels to
 * the leader, which makes a decision and replies to the sender. The leader and one follower run in
 * child processes; the events originate on the other follower, which runs in this process.
 */
public final class BusBench {
  private static final List<String> OTHERS = List.of("leader", "second");
  private static final String SELF = "third";
  private static final long TIMEOUT_SECONDS = 60;
  private static final long POLL_INTERVAL_MS = 100;

  private final int events;
  private final int atOnce;
  private final Consumer<String> out;

  /**
   * Creates the benchmark and prints the table header.
   *
   * @param events the number of events, sent first sequentially and then concurrently
   * @param atOnce the number of events in flight in the concurrent phase
   * @param out receives the lines of the result table
   */
  public BusBench(int events, int atOnce, Consumer<String> out) {
    this.events = events;
    this.atOnce = atOnce;
    this.out = out;
    out.accept("| bus | events under way | events | per second | p50 | p99 | longest |");
    out.accept("|---|---|---|---|---|---|---|");
  }

  /** Measures members with direct connections. */
  public void jgroups() throws IOException, InterruptedException, LinkException {
    measure("JGroups", null);
  }

  /**
   * Measures members that are connected through a broker in a separate process.
   *
   * @param classPath the class path of Kafka's server jars
   */
  public void kafka(String classPath) throws IOException, InterruptedException, LinkException {
    measure("Kafka, one broker", classPath);
  }

  private void measure(String title, String brokerClassPath)
      throws IOException, InterruptedException, LinkException {
    Path directory = Files.createTempDirectory("rulemaker-bench-bus");
    Path key = directory.resolve("cluster.key");
    ClusterKey.generate(key);
    List<AutoCloseable> running = new ArrayList<>();
    try {
      String bus = "jgroups";
      if (brokerClassPath != null) {
        LocalBroker broker = new LocalBroker(directory, brokerClassPath);
        running.add(broker);
        bus = broker.address();
      }
      Map<String, String> members = addresses();
      for (String name : OTHERS) {
        running.add(begin(directory, bus, key, name, members));
        TimeUnit.SECONDS.sleep(3); // ensures that the first member is the most senior
      }
      BenchNetwork here = BusMember.open(bus, key, SELF, members);
      running.add(here);
      awaitConverged(here);
      once(here, events / 10, 1); // JIT warm-up
      row(title, 1, once(here, events, 1));
      row(title, atOnce, once(here, events, atOnce));
    } finally {
      for (int i = running.size() - 1; i >= 0; i--) {
        close(running.get(i));
      }
      PrivateFiles.delete(directory);
    }
  }

  private static void close(AutoCloseable part) throws InterruptedException {
    try {
      part.close();
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) { // declared by AutoCloseable
      throw new IllegalStateException(e);
    }
  }

  private static Map<String, String> addresses() throws IOException {
    Map<String, String> members = new TreeMap<>();
    List<String> names = List.of(OTHERS.get(0), OTHERS.get(1), SELF);
    int[] ports = FreePorts.some(names.size());
    for (int i = 0; i < ports.length; i++) {
      members.put(names.get(i), "127.0.0.1:" + ports[i]);
    }
    return members;
  }

  private static AutoCloseable begin(
      Path directory, String bus, Path key, String name, Map<String, String> members)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-Xmx512m"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(BusMember.class.getName(), bus, key.toString(), name));
    members.forEach((member, address) -> command.add(member + "=" + address));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(name + ".log").toFile())
            .start();
    return () -> {
      process.destroyForcibly();
      process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    };
  }

  private static void awaitConverged(BenchNetwork here) throws InterruptedException, IOException {
    String seen = "nothing";
    for (int i = 0; i < TIMEOUT_SECONDS * 1000 / POLL_INTERVAL_MS; i++) {
      CompletableFuture<Reply> answer = new CompletableFuture<>();
      here.ask(SELF, new Command.Query(), answer::complete);
      try {
        if (answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS) instanceof Reply.State state) {
          if (state.leader() != null
              && OTHERS.contains(state.leader())
              && state.members().size() == 3
              && state.settled()) {
            return;
          }
          seen =
              "leader "
                  + state.leader()
                  + ", members "
                  + state.members()
                  + (state.settled() ? "" : ", busy");
        }
      } catch (ExecutionException | TimeoutException e) {
        throw new IOException("a member did not respond", e);
      }
      Thread.sleep(POLL_INTERVAL_MS);
    }
    throw new IOException("the three members did not converge; last state: " + seen);
  }

  /**
   * Sends events and returns the latency of each in ns, followed by the total time as the last
   * element.
   */
  private static long[] once(BenchNetwork here, int count, int atOnce)
      throws InterruptedException, IOException {
    long[] took = new long[count + 1];
    Semaphore places = new Semaphore(atOnce);
    AtomicInteger refused = new AtomicInteger();
    long began = System.nanoTime();
    for (int i = 0; i < count; i++) {
      if (!places.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("an event was not acknowledged");
      }
      int number = i;
      long asked = System.nanoTime();
      Event event = new Event.AttributeChanged(SELF, "bench", String.valueOf(asked));
      here.ask(
          SELF,
          new Command.Happen(event),
          reply -> {
            took[number] = System.nanoTime() - asked;
            refused.addAndGet(reply instanceof Reply.Done ? 0 : 1);
            places.release();
          });
    }
    if (!places.tryAcquire(atOnce, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new IOException("an event was not acknowledged");
    }
    took[count] = System.nanoTime() - began;
    if (refused.get() > 0) {
      throw new IOException(refused.get() + " events were rejected");
    }
    return took;
  }

  private void row(String title, int underWay, long[] took) {
    long[] sorted = Arrays.copyOf(took, took.length - 1);
    Arrays.sort(sorted);
    double seconds = took[sorted.length] / 1e9;
    out.accept(
        String.format(
            Locale.ROOT,
            "| %s | %d | %d | %.0f | %.2f ms | %.2f ms | %.1f ms |",
            title,
            underWay,
            sorted.length,
            sorted.length / seconds,
            sorted[sorted.length / 2] / 1e6,
            sorted[sorted.length * 99 / 100] / 1e6,
            sorted[sorted.length - 1] / 1e6));
  }
}
