package io.rulemaker.harness.sim;

import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulates one fault in a small cluster repeatedly, with a different message order each time.
 * Messages are normally delivered instantly. After the fault, up to {@code bound} messages are
 * delayed, along with later messages between the same sender and receiver. If every member receives
 * the same sequence of input types and senders as in an earlier run, the search adds no further
 * delays to that run.
 */
public final class InterleavingExplorer {

  /**
   * The possible message delays, in ms. The short delay lets other in-flight messages overtake a
   * message, and the long delay also lets the next heartbeats overtake it.
   */
  private static final List<Long> MESSAGE_DELAYS_MS = List.of(50L, 1_200L);

  /** The period after the fault in which messages may be delayed, in ms. */
  private static final long WINDOW_MS = 5_000;

  private static final long PARTITION_DURATION_MS = 2_500;

  private static final Timing TIMING = new Timing(100, 20, 500, 1_000, 2_000);

  private final ExplorationCase explorationCase;
  private final int bound;
  private final Consumer<String> problems;
  private final Set<Map<String, Integer>> seen = ConcurrentHashMap.newKeySet();

  /** The faults that can be injected into a member. */
  public enum Fault {
    POWER_LOSS,
    CUT,
    RESTART
  }

  /** A case to explore: a cluster size, a fault, and the affected member, numbered from 1. */
  public record ExplorationCase(int members, Fault fault, int victim) {
    /** Returns all combinations of fault and affected member for the given cluster size. */
    public static List<ExplorationCase> of(int members) {
      return Stream.of(Fault.values())
          .flatMap(
              fault ->
                  IntStream.rangeClosed(1, members)
                      .mapToObj(i -> new ExplorationCase(members, fault, i)))
          .toList();
    }

    @Override
    public String toString() {
      String what = fault.name().toLowerCase(Locale.ROOT).replace('_', ' ');
      return members + " members, " + what + " of n" + victim;
    }
  }

  /**
   * The results of exploring one case.
   *
   * @param orderings the number of interleavings tried
   * @param distinct the number of interleavings that were not equivalent to an earlier one
   * @param failed the number of interleavings with a violation
   */
  public record Result(long orderings, long distinct, long failed) {
    Result plus(Result other) {
      return new Result(
          orderings + other.orderings, distinct + other.distinct, failed + other.failed);
    }
  }

  /** A delayed message: its sequence number since the fault, and its delay in ms. */
  private record DelayedMessage(int message, long ms) {}

  private InterleavingExplorer(
      ExplorationCase explorationCase, int bound, Consumer<String> problems) {
    this.explorationCase = explorationCase;
    this.bound = bound;
    this.problems = problems;
  }

  /**
   * Explores all interleavings of one case.
   *
   * @param bound the maximum number of delayed messages
   * @param problems receives a line for each failing interleaving; called from several threads
   */
  public static Result run(ExplorationCase explorationCase, int bound, Consumer<String> problems) {
    return new InterleavingExplorer(explorationCase, bound, problems).explore(List.of());
  }

  private Result explore(List<DelayedMessage> delayed) {
    ExplorationRun simulation = new ExplorationRun(delayed);
    String problem = simulation.problem();
    if (problem != null) {
      problems.accept(explorationCase + ", " + delayed + ": " + problem);
    }
    boolean distinct = seen.add(simulation.inputs);
    Result result = new Result(1, distinct ? 1 : 0, problem == null ? 0 : 1);
    if (!distinct || delayed.size() == bound) {
      return result;
    }
    int next = delayed.isEmpty() ? 1 : delayed.get(delayed.size() - 1).message() + 1;
    return IntStream.rangeClosed(next, simulation.messages)
        .boxed()
        .parallel()
        .flatMap(
            message -> MESSAGE_DELAYS_MS.stream().map(ms -> explore(with(delayed, message, ms))))
        .reduce(result, Result::plus, Result::plus);
  }

  private static List<DelayedMessage> with(List<DelayedMessage> delayed, int message, long ms) {
    List<DelayedMessage> more = new ArrayList<>(delayed);
    more.add(new DelayedMessage(message, ms));
    return more;
  }

  /** One simulation run with a fixed set of delayed messages. */
  private final class ExplorationRun extends RandomChoices.None {
    private final List<DelayedMessage> delayed;
    private final Map<String, Integer> inputs = new TreeMap<>();
    private final VirtualCluster cluster;
    private final SimulatedOperator operator;
    private boolean delaying;
    private int messages;

    ExplorationRun(List<DelayedMessage> delayed) {
      super(TIMING);
      this.delayed = delayed;
      List<String> names =
          IntStream.rangeClosed(1, explorationCase.members()).mapToObj(i -> "n" + i).toList();
      boolean two = names.size() == 2;
      this.cluster =
          new VirtualCluster(
              new QuorumCounter.Settings(Set.copyOf(names), two, two, false, null),
              PolicySet.builtIn(),
              SmallClusters.cib(explorationCase.members(), names, true),
              SimulationRun.START_MS,
              this,
              null);
      this.operator = new SimulatedOperator(cluster, this);
      cluster.watch(
          new SafetyChecker(cluster.actualState(), true, cluster::isFullyConnected) {
            @Override
            public void stepped(String node, MemberInput input) {
              super.stepped(node, input);
              if (delaying) {
                inputs.merge(node, kind(input), (before, now) -> 31 * before + now);
              }
            }
          });
    }

    private static int kind(MemberInput input) {
      return input instanceof MemberInput.MessageReceived received
          ? (received.sender() + received.message().getClass().getName()).hashCode()
          : input.getClass().getName().hashCode();
    }

    @Override
    public long messageLatencyMs(long slowestMs) {
      if (delaying) {
        messages++;
      }
      return delayed.stream()
          .filter(one -> delaying && one.message() == messages)
          .mapToLong(DelayedMessage::ms)
          .sum();
    }

    /** Runs the simulation and returns the violation message; null if there was none. */
    String problem() {
      try {
        cluster.all().forEach(cluster::boot);
        awaitConvergence("at the start");
        delaying = true;
        operator.submitMarkerChange(() -> {});
        injectFault(cluster.machine("n" + explorationCase.victim()));
        cluster.pass(WINDOW_MS);
        delaying = false;
        awaitConvergence("after the fault");
        return null;
      } catch (InvariantViolation e) {
        return e.getMessage();
      }
    }

    private void injectFault(SimulatedMachine victim) {
      switch (explorationCase.fault()) {
        case POWER_LOSS -> victim.powerOff("power loss");
        case RESTART -> {
          victim.kill();
          victim.power().after(100, victim::start);
        }
        case CUT -> {
          for (SimulatedMachine other : cluster.all()) {
            if (other != victim) {
              cluster.network().cut(victim.name(), other.name());
              cluster.network().cut(other.name(), victim.name());
            }
          }
          cluster.time().after(PARTITION_DURATION_MS, cluster.network()::heal);
        }
      }
    }

    private void awaitConvergence(String when) {
      ConvergenceChecker.await(cluster, operator, when, operator::restart).inspect();
    }
  }
}
