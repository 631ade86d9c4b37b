package io.rulemaker.harness.bench;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.membership.executor.ExecutorNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The executors of a benchmark. The executors with the lowest indexes can be killed all at once.
 */
interface ExecutorFleet extends AutoCloseable {

  /** Returns the network to which the leader must be attached before {@link #start}. */
  BenchNetwork network();

  /** Returns the failure detection timeout, in ms. */
  long leaseMs();

  /** Starts the executors. */
  void start() throws IOException, InterruptedException, LinkException;

  /** Terminates the executors that are designated to fail. */
  void killSome() throws InterruptedException;

  /** Returns the child processes, keyed by role. */
  Map<String, ProcessHandle> processes();

  @Override
  void close() throws IOException;

  /** Returns the names of the executors in a range of 0-based indexes, excluding {@code to}. */
  static List<String> names(int from, int to) {
    return IntStream.range(from, to).mapToObj(ExecutorCluster::name).toList();
  }

  /** Creates an executor whose isolation timeout is longer than the benchmark. */
  static ExecutorNode executor(String name, long leaseMs) {
    return new ExecutorNode(ExecutorBench.settings(name, leaseMs), 600_000, null);
  }

  /** Runs {@code count} executors in this process, of which {@code lost} are designated to fail. */
  record InProcess(BenchNetwork network, int count, int lost) implements ExecutorFleet {
    @Override
    public long leaseMs() {
      return 2_000;
    }

    @Override
    public void start() {
      for (String name : names(0, count)) {
        network.attach(name, executor(name, leaseMs()));
      }
      network.publishView();
    }

    @Override
    public void killSome() {
      network.removeAbruptly(names(0, lost));
    }

    @Override
    public Map<String, ProcessHandle> processes() {
      return Map.of();
    }

    @Override
    public void close() {
      network.close();
    }
  }
}
