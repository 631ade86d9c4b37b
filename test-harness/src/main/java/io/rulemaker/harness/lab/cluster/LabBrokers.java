package io.rulemaker.harness.lab.cluster;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.fixtures.BrokerSettings;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs Kafka brokers with replicated topics on the lab's client, which all hosts can reach. */
final class LabBrokers implements AutoCloseable {
  private static final int PORT = 9092;

  /**
   * Gives a broker its own session (autogroup) with a large CPU share. Linux divides CPU time
   * between sessions first, and every agent has its own. A broker that shared one with the caller
   * would miss the members' timeouts on a busy machine; a real broker has its own host.
   */
  private static final List<String> PRIORITIZED =
      List.of("setsid", "sh", "-c", "echo -10 > /proc/self/autogroup; exec \"$@\"", "sh");

  private final Path directory;
  private final List<LocalBroker> brokers = new ArrayList<>();
  private int first;

  /** Starts {@code count} brokers from the Kafka server jars on the given class path. */
  LabBrokers(Lab lab, String classPath, int count)
      throws IOException, InterruptedException, LabException {
    directory = Files.createTempDirectory("rulemaker-brokers");
    int[] ports = IntStream.range(PORT, PORT + 2 * count).toArray();
    for (BrokerSettings each : BrokerSettings.together(count, lab.plan().clientAddress(), ports)) {
      Path own = Files.createDirectory(directory.resolve(each.address()));
      brokers.add(new LocalBroker(own, classPath, lab.inside(Lab.CLIENT, PRIORITIZED), each));
    }
    for (LocalBroker broker : brokers) {
      broker.awaitStart();
    }
  }

  /** Returns the brokers' addresses, {@code host:port,…}. */
  String addresses() {
    return brokers.stream().map(LocalBroker::address).collect(Collectors.joining(","));
  }

  /**
   * Kills {@code count} brokers, rotating through them on successive calls. Killing the same broker
   * again would test little, because a restarted broker no longer leads any Kafka partition.
   */
  void kill(int count) {
    first++;
    for (int i = 0; i < count; i++) {
      brokers.get((first + i) % brokers.size()).close();
    }
  }

  /** Starts the brokers that are not running. */
  void restart() throws LabException {
    List<LocalBroker> killed =
        brokers.stream().filter(broker -> !broker.process().isAlive()).toList();
    for (LocalBroker broker : killed) {
      LabIo.run("start a broker", broker::begin);
    }
    for (LocalBroker broker : killed) {
      LabIo.run("start a broker", broker::awaitStart);
    }
  }

  @Override
  public void close() throws LabException {
    kill(brokers.size());
    LabIo.run("remove " + directory, () -> PrivateFiles.delete(directory));
  }
}
