package io.rulemaker.harness.lab.trial;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.fixtures.BrokerSettings;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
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

  private final Path directory;
  private final List<LocalBroker> brokers = new ArrayList<>();
  private int first;

  private LabBrokers(Path directory) {
    this.directory = directory;
  }

  static LabBrokers start(Lab lab, String classPath, int count) throws LabException {
    return trying(
        () -> {
          LabBrokers all = new LabBrokers(Files.createTempDirectory("rulemaker-brokers"));
          int[] ports = IntStream.range(PORT, PORT + 2 * count).toArray();
          for (BrokerSettings each :
              BrokerSettings.together(count, lab.plan().clientAddress(), ports)) {
            Path own = Files.createDirectory(all.directory.resolve(each.address()));
            List<String> inside = lab.inside(Lab.CLIENT, List.of());
            all.brokers.add(new LocalBroker(own, classPath, inside, each));
          }
          for (LocalBroker broker : all.brokers) {
            broker.awaitStart();
          }
          return all;
        });
  }

  /** A task that works with processes and files and may fail. */
  private interface Work<T> {
    T perform() throws IOException, InterruptedException, LabException;
  }

  private static <T> T trying(Work<T> work) throws LabException {
    try {
      return work.perform();
    } catch (IOException e) {
      throw new LabException("cannot start a broker: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted", e);
    }
  }

  /** Returns the brokers' addresses, {@code host:port,…}. */
  String addresses() {
    return brokers.stream().map(LocalBroker::address).collect(Collectors.joining(","));
  }

  /**
   * Kills {@code count} brokers. Different ones are chosen on each call, because Kafka partition
   * leadership does not return to a restarted broker.
   */
  void kill(int count) {
    first++;
    for (int i = 0; i < count; i++) {
      brokers.get((first + i) % brokers.size()).close();
    }
  }

  /** Starts the brokers that are not running. */
  void start() throws LabException {
    trying(
        () -> {
          List<LocalBroker> lost =
              brokers.stream().filter(broker -> !broker.process().isAlive()).toList();
          for (LocalBroker broker : lost) {
            broker.begin();
          }
          for (LocalBroker broker : lost) {
            broker.awaitStart();
          }
          return null;
        });
  }

  @Override
  public void close() throws LabException {
    kill(brokers.size());
    try {
      PrivateFiles.delete(directory);
    } catch (IOException e) {
      throw new LabException("cannot remove [" + directory + "]: " + e.getMessage(), e);
    }
  }
}
