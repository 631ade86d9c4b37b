package io.rulemaker.agents;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls systemd units (L-23) through {@code systemctl}, which waits for a start or stop job to
 * complete. A unit in a transitional state, such as activating or deactivating, may have running
 * processes, so it is polled until it reaches a final state.
 */
record SystemdRunner(AgentSettings settings, ProcessRunner processes, TaskTimer timers)
    implements AgentRunner {
  private static final Logger LOG = LoggerFactory.getLogger(SystemdRunner.class);
  private static final long POLL_MS = 500;

  /** Exit code of {@code systemctl} for an unknown unit. */
  private static final int NO_SUCH_UNIT = 5;

  private static final Set<String> STOPPED_STATES = Set.of("inactive", "failed");

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    if (AgentSettings.unsafe(request.agent().type())) {
      whenDone.accept(
          ProcessOutcomeMapper.notInstalled("invalid unit name '" + unit(request) + "'"));
      return;
    }
    long timeoutMs = request.timeoutMs();
    switch (request.type()) {
      case START -> override(request, true, timeoutMs, leftMs -> change(request, leftMs, whenDone));
      // Remove the ordering first. Otherwise the unit's stop would wait for the node service to
      // stop, which may in turn be waiting for this stop.
      case STOP -> override(request, false, timeoutMs, leftMs -> change(request, leftMs, whenDone));
      case RELOAD -> change(request, timeoutMs, whenDone);
      case MONITOR -> monitor(request, timeoutMs, whenDone);
      default -> whenDone.accept(ProcessOutcomeMapper.unsupported("systemd units", request));
    }
  }

  /**
   * Installs the drop-in for a monitored unit that was already running when the cluster found it.
   */
  private void adopt(
      OperationRequest request,
      OperationResult result,
      long leftMs,
      Consumer<OperationResult> whenDone) {
    if (request.recurring() && result.exitCode() == ExitCode.OK) {
      override(request, true, leftMs, unused -> whenDone.accept(result));
    } else {
      whenDone.accept(result);
    }
  }

  /**
   * Installs or removes the {@link UnitOverride}, and passes the remaining time to {@code next}. A
   * failure does not fail the operation, so the reload may use only half of the time.
   */
  private void override(OperationRequest request, boolean install, long leftMs, LongConsumer next) {
    UnitOverride override = new UnitOverride(settings.systemd().runtimeUnits(), unit(request));
    try {
      if (install ? override.install() : override.remove()) {
        run(
            List.of("daemon-reload"),
            Math.max(1, leftMs / 2),
            outcome -> {
              if (!outcome.succeeded()) {
                reloadFailed(override, outcome);
              }
              next.accept(Math.max(1, leftMs - outcome.elapsedMs()));
            });
        return;
      }
    } catch (IOException e) {
      LOG.warn("Cannot update the drop-in of unit '{}': {}", unit(request), e.toString());
    }
    next.accept(leftMs);
  }

  /** Deletes a drop-in that systemd has not loaded, so that the next monitor installs it again. */
  private static void reloadFailed(UnitOverride override, ProcessOutcome outcome) {
    LOG.warn(
        "Cannot reload systemd after updating the drop-in of unit '{}': {}",
        override.unit(),
        outcome.ending() == ProcessOutcome.Ending.TIMED_OUT ? "timed out" : firstLine(outcome));
    try {
      override.remove();
    } catch (IOException e) {
      LOG.warn("Cannot delete the drop-in of unit '{}': {}", override.unit(), e.toString());
    }
  }

  private void change(OperationRequest request, long leftMs, Consumer<OperationResult> whenDone) {
    run(
        List.of(request.task(), unit(request)),
        leftMs,
        outcome -> whenDone.accept(startStopResult(request, outcome)));
  }

  /** Returns whether the output shows that systemd is not running, as in most containers. */
  private static boolean isSystemdUnavailable(ProcessOutcome outcome) {
    return outcome.errors().contains("has not been booted with systemd");
  }

  private static OperationResult startStopResult(OperationRequest request, ProcessOutcome outcome) {
    boolean missing = outcome.exitCode() == NO_SUCH_UNIT || isSystemdUnavailable(outcome);
    if (missing && request.is(Task.STOP)) {
      // A unit that does not exist is already stopped, so the stop succeeds.
      return ProcessOutcomeMapper.result(request, outcome, ExitCode.OK, "");
    }
    int exitCode =
        missing ? ExitCode.NOT_INSTALLED : outcome.exitCode() == 0 ? ExitCode.OK : ExitCode.ERROR;
    return ProcessOutcomeMapper.result(request, outcome, exitCode, firstLine(outcome));
  }

  private void monitor(OperationRequest request, long leftMs, Consumer<OperationResult> whenDone) {
    run(
        List.of("show", "--property=LoadState,ActiveState", unit(request)),
        leftMs,
        outcome -> {
          long remainingMs = leftMs - outcome.elapsedMs() - POLL_MS;
          if (isChangingState(outcome) && remainingMs > 0) {
            timers.after(POLL_MS, () -> monitor(request, remainingMs, whenDone));
          } else {
            adopt(request, monitorResult(request, outcome), leftMs - outcome.elapsedMs(), whenDone);
          }
        });
  }

  private static boolean isChangingState(ProcessOutcome outcome) {
    String state = property(outcome, "ActiveState");
    return !state.isEmpty() && !state.equals("active") && !STOPPED_STATES.contains(state);
  }

  private static OperationResult monitorResult(OperationRequest request, ProcessOutcome outcome) {
    if (isSystemdUnavailable(outcome)) {
      return ProcessOutcomeMapper.notInstalled(
          "unit '" + unit(request) + "' requires systemd, which is not running on this node");
    }
    if (outcome.exitCode() != 0) {
      return ProcessOutcomeMapper.result(request, outcome, ExitCode.ERROR, firstLine(outcome));
    }
    String load = property(outcome, "LoadState");
    String active = property(outcome, "ActiveState");
    boolean stopped = STOPPED_STATES.contains(active);
    // A unit keeps running after its file is removed.
    if (load.equals("not-found") && stopped) {
      return ProcessOutcomeMapper.notInstalled(
          "unit '" + unit(request) + "' is not installed on this node");
    }
    if (isChangingState(outcome)) {
      return OperationResult.failed(
          ExitCode.ERROR,
          ExecutionStatus.TIMEOUT,
          "unit '" + unit(request) + "' was " + active + " for too long");
    }
    if (active.isEmpty()) {
      return ProcessOutcomeMapper.result(
          request, outcome, ExitCode.ERROR, "systemctl did not report the state of the unit");
    }
    int exitCode = stopped ? ExitCode.NOT_RUNNING : ExitCode.OK;
    return ProcessOutcomeMapper.result(
        request, outcome, exitCode, active.equals("failed") ? "failed" : "");
  }

  private void run(List<String> arguments, long timeoutMs, Consumer<ProcessOutcome> whenDone) {
    List<String> command = new ArrayList<>(List.of(settings.systemd().systemctl()));
    command.addAll(arguments);
    processes.run(
        new ProcessSpec(command, AgentEnvironment.base(settings), "", timeoutMs), whenDone);
  }

  private static String unit(OperationRequest request) {
    String type = request.agent().type();
    return type.matches(".*\\.(service|socket|mount|timer|path|target|slice)")
        ? type
        : type + ".service";
  }

  private static String property(ProcessOutcome outcome, String name) {
    return outcome
        .output()
        .lines()
        .filter(line -> line.startsWith(name + "="))
        .map(line -> line.substring(name.length() + 1).strip())
        .findFirst()
        .orElse("");
  }

  private static String firstLine(ProcessOutcome outcome) {
    return outcome.errors().lines().findFirst().orElse("");
  }
}
