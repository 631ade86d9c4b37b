package io.rulemaker.scenarios.virtual;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.Executor;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Simulates the resource agents of one machine, including their latency, failures and hangs. A
 * resource counts as active from the beginning of its start to the end of its stop. This is the
 * strictest interpretation, so it exposes members that assume a shorter window.
 */
public final class SimulatedAgents implements Executor {
  private final ActualState actualState;
  private final TaskTimer power;
  private final RandomChoices random;
  private final FaultRates faultRates;
  private final Watcher watcher;
  private final PromotionScoreAttribute scores;
  private final String machine;
  private int underWay;

  /** The resources with a running agent, and the calls that wait for it after a service restart. */
  private final Map<String, List<Runnable>> waiting = new HashMap<>();

  /** The current rates of agent failures and hangs, per 1000 calls. */
  public static final class FaultRates {
    public int failures;
    public int hangs;
  }

  /**
   * Creates the agents of a machine.
   *
   * @param power a timer whose tasks run only while the machine has power
   */
  SimulatedAgents(
      String machine,
      ActualState actualState,
      TaskTimer power,
      RandomChoices random,
      FaultRates faultRates,
      Watcher watcher,
      PromotionScoreAttribute scores) {
    this.machine = machine;
    this.actualState = actualState;
    this.power = power;
    this.random = random;
    this.faultRates = faultRates;
    this.watcher = watcher;
    this.scores = scores;
  }

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    if (!request.agent().isPossible()) {
      String why = "[" + request.agent() + "] is not installed";
      OperationResult missing =
          OperationResult.failed(ExitCode.NOT_INSTALLED, ExecutionStatus.NOT_INSTALLED, why);
      power.after(1, () -> whenDone.accept(missing));
      return;
    }

    try {
      watcher.called(machine, request);
    } catch (InvariantViolation violation) {
      // Rethrow asynchronously; the executor would otherwise report it as a failed operation.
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
    boolean hangs = random.permille(faultRates.hangs);
    boolean fails = !hangs && random.permille(faultRates.failures);
    // even a failed operation may have taken effect
    boolean works = !hangs && !fails || random.percent(50);
    boolean first = entersState(request) || isMonitor(request) && random.percent(50);
    OperationResult fault = works ? actualState.fault(request) : null;
    OperationResult early =
        fault != null ? fault : works && first ? actualState.perform(request) : null;
    hangs |= early != null && early.status() == ExecutionStatus.TIMEOUT;
    long durationMs =
        hangs
            ? request.timeoutMs()
            : Math.min(random.operationMs(request.task()), request.timeoutMs());
    int work = request.recurring() ? 0 : 1;
    underWay += work;
    boolean hung = hangs;
    power.after(
        durationMs,
        () -> {
          underWay -= work;
          OperationResult done = works && early == null ? actualState.perform(request) : early;
          OperationResult result = result(request, done, hung, fails).after(durationMs);
          scores.after(request, result.exitCode());
          watcher.ended(machine, request, result);
          waiting.remove(request.resource()).forEach(Runnable::run);
          whenDone.accept(result);
        });
  }

  /** Returns whether a non-recurring operation is in progress. */
  boolean isBusy() {
    return underWay > 0;
  }

  private static boolean entersState(OperationRequest request) {
    return switch (request.type()) {
      case START, PROMOTE, MIGRATE_FROM -> true;
      default -> false;
    };
  }

  private static boolean isMonitor(OperationRequest request) {
    return request.is(Task.MONITOR);
  }

  private static OperationResult result(
      OperationRequest request, OperationResult done, boolean hangs, boolean fails) {
    if (hangs) {
      return OperationResult.failed(
          ExitCode.ERROR,
          ExecutionStatus.TIMEOUT,
          "the agent did not end within [" + request.timeoutMs() + " ms] and was killed");
    }
    return fails ? OperationResult.failed(ExitCode.ERROR, ExecutionStatus.DONE, "bad luck") : done;
  }
}
