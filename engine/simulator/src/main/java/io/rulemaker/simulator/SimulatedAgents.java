package io.rulemaker.simulator;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Simulates the resource agents of one machine, including their latency, failures and hangs. A
 * resource counts as active from the beginning of its start to the end of its stop. This worst-case
 * assumption exposes code that allows operations on different nodes to overlap.
 */
public final class SimulatedAgents implements AgentRunner {
  private final SimulatedMachine machine;
  private final VirtualCluster cluster;
  private final TaskTimer power;
  private final RandomChoices random;
  private int operationsInProgress;

  /**
   * For each resource whose agent is running, the calls that are waiting for the agent to exit.
   * Calls can overlap after the cluster service restarts.
   */
  private final Map<String, List<Runnable>> waiting = new HashMap<>();

  /** The current rates of agent failures and hangs, per 1000 calls. */
  public static final class FaultRates {
    public int failures;
    public int hangs;

    /** Whether the agents set their promotion scores when their role changes. */
    public boolean setsScores = true;

    /** Returns how much longer than usual an operation takes, in ms. */
    public ToLongFunction<OperationRequest> extraMs = request -> 0;
  }

  SimulatedAgents(SimulatedMachine machine, RandomChoices random) {
    this.machine = machine;
    this.cluster = machine.cluster();
    this.power = machine.power();
    this.random = random;
  }

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    if (!request.agent().isPossible()) {
      String why = "'" + request.agent() + "' is not installed";
      OperationResult missing =
          OperationResult.failed(ExitCode.NOT_INSTALLED, ExecutionStatus.NOT_INSTALLED, why);
      power.after(1, () -> whenDone.accept(missing));
      return;
    }

    try {
      cluster.notifyWatchers(watcher -> watcher.called(machine.name(), request));
    } catch (InvariantViolation violation) {
      // Rethrow asynchronously; the runner would otherwise report it as a failed operation.
      power.after(
          0,
          () -> {
            throw violation;
          });
    }
    run(request, whenDone);
  }

  private void run(OperationRequest request, Consumer<OperationResult> whenDone) {
    if (waiting.containsKey(request.resource())) {
      waiting.get(request.resource()).add(() -> run(request, whenDone));
      return;
    }
    waiting.put(request.resource(), new ArrayList<>());
    boolean hangs = random.permille(cluster.faultRates().hangs);
    boolean fails = !hangs && random.permille(cluster.faultRates().failures);

    // Even a failed operation may take effect, unless its agent could not run.
    OperationResult failure = fails ? randomFailure(request) : null;
    boolean takesEffect = !hangs && !fails || (hangs || !failure.cannotRun()) && random.percent(50);
    boolean appliesAtStart =
        request.type().activatesLocally() || request.is(Task.MONITOR) && random.percent(50);
    OperationResult fault = takesEffect ? cluster.actualState().fault(request) : null;
    OperationResult early =
        fault != null
            ? fault
            : takesEffect && appliesAtStart ? cluster.actualState().perform(request) : null;
    hangs |= early != null && early.status() == ExecutionStatus.TIMEOUT;
    long durationMs =
        hangs
            ? request.timeoutMs()
            : Math.min(
                random.operationMs(request.task())
                    + cluster.faultRates().extraMs.applyAsLong(request),
                request.timeoutMs());
    // A cluster is not idle while an injected hang of a monitor has not timed out.
    int counted = request.recurring() && !(hangs && fault != null) ? 0 : 1;
    operationsInProgress += counted;
    boolean hung = hangs;
    power.after(
        durationMs,
        () -> {
          operationsInProgress -= counted;
          OperationResult done =
              takesEffect && early == null ? cluster.actualState().perform(request) : early;
          OperationResult result = result(request, done, hung, failure).after(durationMs);
          updatePromotionScore(request, ExitCode.withoutDegradation(result.exitCode()));
          cluster.notifyWatchers(watcher -> watcher.ended(machine.name(), request, result));
          waiting.remove(request.resource()).forEach(Runnable::run);
          whenDone.accept(result);
        });
  }

  /** Returns whether a non-recurring operation, or an injected hang, is in progress. */
  boolean isBusy() {
    return operationsInProgress > 0;
  }

  /**
   * Sets the promotion score after an operation, as the agent of a promotable resource does. A
   * permanent score is left alone, because a transient one would hide it.
   */
  private void updatePromotionScore(OperationRequest request, int exitCode) {
    if (!cluster.faultRates().setsScores
        || !request.meta().containsKey("promoted_max")
        || !machine.serves()) {
      return;
    }
    String name = "master-" + request.resource();
    if (hasPermanentAttribute(name)) {
      return;
    }
    Consumer<String> setScore =
        score ->
            machine.service().happened(new Event.AttributeChanged(request.node(), name, score));
    if (request.probes() && (exitCode == ExitCode.OK || exitCode == ExitCode.PROMOTED)) {
      // A probe that finds a running instance sets its promotion score again.
      setScore.accept(exitCode == ExitCode.PROMOTED ? "10" : "5");
    } else if (exitCode == ExitCode.OK) {
      switch (request.type()) {
        case START, DEMOTE, MIGRATE_FROM -> setScore.accept("5");
        case PROMOTE -> setScore.accept("10");
        case STOP -> setScore.accept(null);
        default -> {} // Only role changes affect the score.
      }
    }
  }

  private boolean hasPermanentAttribute(String name) {
    MemberDocument stored = machine.disk().durable();
    return stored != null
        && CibQueries.section(stored.cib(), "nodes").children("node").stream()
            .filter(node -> machine.name().equals(node.get("uname")))
            .flatMap(node -> node.descendants("nvpair").stream())
            .anyMatch(pair -> name.equals(pair.get("name")));
  }

  private static OperationResult result(
      OperationRequest request, OperationResult done, boolean hangs, OperationResult failure) {
    if (hangs) {
      return ActualState.timedOut(request);
    }
    return failure == null ? done : failure;
  }

  /** Returns any exit code that does not misstate whether, and in which role, the service runs. */
  private OperationResult randomFailure(OperationRequest request) {
    List<Integer> codes = new ArrayList<>();
    IntStream.rangeClosed(ExitCode.ERROR, ExitCode.NOT_CONFIGURED).forEach(codes::add);
    ActualState.Service service = cluster.actualState().service(request.node(), request.resource());
    if (!request.is(Task.MONITOR)) {
      codes.add(ExitCode.NOT_RUNNING);
    } else if (service != null && service.healthy()) {
      codes.addAll(
          service.promoted()
              ? List.of(ExitCode.FAILED_PROMOTED, ExitCode.DEGRADED_PROMOTED)
              : List.of(ExitCode.DEGRADED));
    }
    return OperationResult.failed(random.pick(codes), ExecutionStatus.DONE, "injected fault");
  }
}
