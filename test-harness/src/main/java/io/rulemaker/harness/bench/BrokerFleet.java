package io.rulemaker.harness.bench;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.transport.ClusterKey;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.kafka.KafkaChannel;
import io.rulemaker.transport.kafka.KafkaSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs executors in two child processes and the leader in this one, all connected to a real Kafka
 * broker. The executors that are to fail share one process, which is killed.
 */
final class BrokerFleet implements ExecutorFleet {
  private static final int EXIT_TIMEOUT_S = 10;

  private final int count;
  private final int lost;
  private final Path directory;
  private final LocalBroker broker;
  private final BenchNetwork network;
  private final Map<String, Process> hosts = new LinkedHashMap<>();

  /**
   * Starts the broker.
   *
   * @param classPath the class path of Kafka's server jars
   */
  BrokerFleet(int count, int lost, String classPath)
      throws IOException, InterruptedException, LinkException {
    this.count = count;
    this.lost = lost;
    this.directory = Files.createTempDirectory("rulemaker-bench-broker");
    ClusterKey.generate(key());
    this.broker = new LocalBroker(directory, classPath);
    this.network = new BenchNetwork(name -> channel(name, broker.address(), key(), false));
  }

  static MemberChannel channel(String name, String broker, Path key, boolean executor) {
    return new KafkaChannel(
        new KafkaSettings(
            name,
            "bench",
            broker,
            Map.of(),
            1,
            key,
            KafkaSettings.DEFAULT_FAILURE_TIMEOUT_MS,
            executor));
  }

  private Path key() {
    return directory.resolve("cluster.key");
  }

  @Override
  public BenchNetwork network() {
    return network;
  }

  @Override
  public long leaseMs() {
    return KafkaSettings.DEFAULT_FAILURE_TIMEOUT_MS;
  }

  @Override
  public void start() throws IOException, InterruptedException, LinkException {
    network.open();
    begin("executors to be killed", 0, lost);
    begin("other executors", lost, count);
  }

  private void begin(String what, int from, int to) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx1g", "-Xss256k"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(ExecutorProcess.class.getName());
    command.addAll(List.of(broker.address(), key().toString()));
    command.addAll(List.of(String.valueOf(from), String.valueOf(to)));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("executors-" + from + ".log").toFile())
            .start();
    hosts.put(what, process);
  }

  @Override
  public void lose() throws InterruptedException {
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
  public void close() {
    for (Process process : hosts.values()) {
      process.destroyForcibly();
    }
    network.close();
    broker.close();
    try {
      PrivateFiles.delete(directory);
    } catch (IOException e) {
      System.err.println("cannot remove [" + directory + "]: " + e.getMessage());
    }
  }
}
