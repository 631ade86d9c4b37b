package io.rulemaker.harness.bench;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.membership.executor.ExecutorNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The executors of a benchmark, some of which can be killed to simulate a mass failure. */
interface ExecutorFleet extends AutoCloseable {

  /** Returns the network to which the leader must be attached before {@link #start}. */
  BenchNetwork network();

  /** Returns the failure detection timeout, in ms. */
  long leaseMs();

  /** Starts the executors. */
  void start() throws IOException, InterruptedException, LinkException;

  /** Kills the configured number of executors at once, starting from index 0. */
  void killSome() throws InterruptedException;

  /** Returns the running child processes, keyed by a description such as "broker". */
  Map<String, ProcessHandle> processes();

  @Override
  void close() throws IOException;

  /** Returns the names of the executors in a range of 0-based indexes, excluding {@code to}. */
  static List<String> names(int from, int to) {
    return IntStream.range(from, to).mapToObj(ExecutorCluster::name).toList();
  }

  /** Creates an executor whose timeout for a lost leader is longer than the benchmark. */
  static ExecutorNode executor(String name, long leaseMs) {
    return new ExecutorNode(ExecutorBench.settings(name, leaseMs), 600_000, null);
  }

  /** Runs {@code count} executors in this process; {@link #killSome} removes {@code lost}. */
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
