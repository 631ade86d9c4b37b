package io.rulemaker.harness.bench;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.membership.executor.ExecutorNode;
import io.rulemaker.transport.kafka.KafkaSettings;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Runs executors in a separate process until standard input is closed. The arguments are the broker
 * address, the cluster key file, the first executor index, and the exclusive end index.
 */
final class ExecutorProcess {
  private static final long ISOLATION_TIMEOUT_MS = 600_000;

  private ExecutorProcess() {}

  public static void main(String[] args) throws InterruptedException, IOException, LinkException {
    Path key = Path.of(args[1]);
    BenchNetwork network = new BenchNetwork(name -> BrokerFleet.channel(name, args[0], key, true));
    for (String name : ExecutorFleet.names(Integer.parseInt(args[2]), Integer.parseInt(args[3]))) {
      network.attach(
          name,
          new ExecutorNode(
              ExecutorBench.settings(name, KafkaSettings.DEFAULT_FAILURE_TIMEOUT_MS),
              ISOLATION_TIMEOUT_MS,
              null));
    }
    network.open();
    while (System.in.read() >= 0) {
      // no input is expected; EOF means that the parent process has exited
    }
    Runtime.getRuntime().halt(0);
  }
}
