package io.rulemaker.harness.bench;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.fixtures.BrokerSettings;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.harness.lab.cluster.ClusterKeys;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.kafka.KafkaChannel;
import io.rulemaker.transport.kafka.KafkaSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Runs executors in two child processes and the leader in this process, all connected to a real
 * Kafka broker. {@link #killSome} kills one child process to simulate a mass executor failure.
 */
final class BrokerFleet implements ExecutorFleet {
  private static final int EXIT_TIMEOUT_S = 10;
  private static final int PARTITIONS = 128;

  /** The default loss detection time of the Kafka benchmarks, in ms. */
  static final int LEASE_MS = (int) LossDetection.DEFAULT.ms();

  private final int count;
  private final int lost;
  private final int lossDetectionMs;
  private final Path directory;
  private final LocalBroker broker;
  private final BenchNetwork network;
  private final Map<String, Process> hosts = new LinkedHashMap<>();

  /** Starts a broker from the Kafka server jars on the given class path. */
  BrokerFleet(int count, int lost, String classPath, int lossDetectionMs)
      throws IOException, InterruptedException, LinkException {
    this.count = count;
    this.lost = lost;
    this.lossDetectionMs = lossDetectionMs;
    this.directory = Files.createTempDirectory("rulemaker-bench-broker");
    new ClusterKeys(keys()).create(List.of(ExecutorBench.LEADER), ExecutorFleet.names(0, count));
    this.broker =
        new LocalBroker(directory, classPath, BenchProcess.OWN_SESSION, BrokerSettings.alone());
    // In its own session, the broker does not receive the signal that interrupts the benchmark.
    Runtime.getRuntime().addShutdownHook(new Thread(broker::close));
    broker.awaitStart();
    createTopics();
    this.network =
        new BenchNetwork(name -> channel(name, broker.address(), keys(), lossDetectionMs, false));
  }

  /** Creates the topics with extra partitions, as docs/reference/kafka.md recommends. */
  private void createTopics() throws IOException, InterruptedException {
    Map<String, String> settings =
        Map.of("message.timestamp.type", "LogAppendTime", "max.message.bytes", "67108864");
    List<NewTopic> topics =
        Stream.of("rulemaker.bench.messages", "rulemaker.bench.orders")
            .map(name -> new NewTopic(name, PARTITIONS, (short) 1).configs(settings))
            .toList();
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
      admin.createTopics(topics).all().get();
    } catch (ExecutionException e) {
      throw new IOException("cannot create the topics: " + e.getCause().getMessage(), e);
    }
  }

  static MemberChannel channel(
      String name, String broker, Path keys, int lossDetectionMs, boolean executor) {
    Path key = new ClusterKeys(keys).of(name).key();
    return new KafkaChannel(
        new KafkaSettings(name, "bench", broker, Map.of(), 1, key, lossDetectionMs, executor));
  }

  private Path keys() {
    return directory.resolve("keys");
  }

  @Override
  public BenchNetwork network() {
    return network;
  }

  @Override
  public long leaseMs() {
    return lossDetectionMs;
  }

  @Override
  public void start() throws IOException, InterruptedException, LinkException {
    network.open();
    hosts.put("executors to be killed", startExecutors(0, lost));
    hosts.put("other executors", startExecutors(lost, count));
  }

  private Process startExecutors(int from, int to) throws IOException {
    return BenchProcess.start(
        List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx1g", "-Xss256k"),
        BrokerFleet.class,
        List.of(
            broker.address(),
            keys().toString(),
            String.valueOf(from),
            String.valueOf(to),
            String.valueOf(lossDetectionMs)),
        directory.resolve("executors-" + from + ".log"));
  }

  /**
   * Runs executors. Arguments: broker address, key directory, first index, exclusive end index, and
   * loss detection time in ms.
   */
  public static void main(String[] args) throws InterruptedException, IOException, LinkException {
    int lossDetectionMs = Integer.parseInt(args[4]);
    BenchNetwork network =
        new BenchNetwork(name -> channel(name, args[0], Path.of(args[1]), lossDetectionMs, true));
    for (String name : ExecutorFleet.names(Integer.parseInt(args[2]), Integer.parseInt(args[3]))) {
      network.attach(name, ExecutorFleet.executor(name, lossDetectionMs));
    }
    network.open();
    BenchProcess.haltWithParent();
  }

  @Override
  public void killSome() throws InterruptedException {
    Process first = hosts.values().iterator().next();
    first.destroyForcibly();
    first.waitFor(EXIT_TIMEOUT_S, TimeUnit.SECONDS);
  }

  @Override
  public Map<String, ProcessHandle> processes() {
    Map<String, ProcessHandle> all = new LinkedHashMap<>();
    all.put("broker", broker.process());
    hosts.forEach((what, process) -> all.put(what, process.toHandle()));
    all.values().removeIf(handle -> !handle.isAlive());
    return all;
  }

  @Override
  public void close() throws IOException {
    hosts.values().forEach(Process::destroyForcibly);
    network.close();
    broker.close();
    PrivateFiles.delete(directory);
  }
}
