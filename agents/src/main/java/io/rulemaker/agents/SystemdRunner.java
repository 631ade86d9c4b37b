package io.rulemaker.agents;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessOutcome.Ending;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls systemd units (L-23) through {@code systemctl}. The {@link UnitState} after a job
 * decides the result, because a job can succeed although the unit does not run, and the reverse.
 */
record SystemdRunner(
    AgentSettings settings, ProcessRunner processes, TaskTimer timers, UnmonitoredUnits monitors)
    implements AgentRunner {
  private static final Logger LOG = LoggerFactory.getLogger(SystemdRunner.class);
  private static final long POLL_MS = 500;

  /** How long the processes of a service must keep running before its start has succeeded. */
  private static final long CONFIRMATION_MS = 2_000;

  /** The time for a request after a pause of the host has used up the operation's timeout. */
  private static final long MIN_REQUEST_MS = 5_000;

  /** The errors of a request that did not reach systemd, or whose reply was lost. */
  private static final Pattern NO_ANSWER =
      Pattern.compile(
          "(?i)failed to (connect|activate|wait)|connection (reset|timed|refused|terminated)"
              + "|not connected|disconnected from|broken pipe|call timed out|temporarily unavailable");

  /** The errors on a host without systemd, as in most containers, and for an invalid name. */
  private static final Pattern NO_UNIT =
      Pattern.compile("has not been booted with systemd|Unit name \\S+ is (n|missing)");

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    String unit = unitOf(request);
    monitors.cancel(unit);
    Operation operation =
        new Operation(
            request,
            result -> {
              if (!request.is(Task.STOP)) {
                monitors.expect(unit, request, () -> allowRestarts(unit));
              }
              whenDone.accept(result);
            });
    // A stop removes the ordering first. Otherwise the unit's stop would wait for the node service
    // to stop, which may in turn be waiting for this stop.
    switch (request.type()) {
      case START, STOP -> operation.override(request.is(Task.START), operation::runJob);
      case RELOAD -> operation.runJob();
      case MONITOR -> operation.query();
      default ->
          operation.whenDone.accept(ProcessOutcomeMapper.unsupported("systemd units", request));
    }
  }

  private static String unitOf(OperationRequest request) {
    String type = request.agent().type();
    boolean hasSuffix =
        type.matches(".*\\.(service|socket|(auto)?mount|swap|timer|path|target|slice)");
    return hasSuffix ? type : type + ".service";
  }

  /** Leaves a failed unit to systemd, because the cluster would not notice the failure. */
  private void allowRestarts(String unit) {
    try {
      if (!new UnitOverride(settings.systemd().runtimeUnits(), unit).allowRestarts()) {
        return;
      }
    } catch (IOException e) {
      LOG.warn("Cannot update the drop-in of unit '{}': {}", unit, e.toString());
      return;
    }
    processes.run(
        new ProcessSpec(
            List.of(settings.systemd().systemctl(), "daemon-reload"),
            AgentEnvironment.base(settings.environment()),
            "",
            OperationRequest.DEFAULT_TIMEOUT_MS),
        outcome -> {
          if (outcome.succeeded()) {
            LOG.info("Unit '{}' is not monitored, so its own Restart= setting applies", unit);
          } else {
            LOG.warn(
                "Cannot reload systemd to allow restarts of unit '{}': {}",
                unit,
                firstLine(outcome));
          }
        });
  }

  private static String firstLine(ProcessOutcome outcome) {
    return outcome.ending() == Ending.TIMED_OUT
        ? "systemd did not answer"
        : outcome.errors().lines().findFirst().orElse("");
  }

  /** One operation on a unit. Its steps run one after another. */
  private final class Operation {
    private final OperationRequest request;
    private final Consumer<OperationResult> whenDone;
    private final String unit;
    private long usedMs;
    private boolean confirming;

    /** Why the job has failed; null if there was none, or it has succeeded. */
    private String jobError;

    Operation(OperationRequest request, Consumer<OperationResult> whenDone) {
      this.request = request;
      this.whenDone = whenDone;
      this.unit = unitOf(request);
    }

    /**
     * Installs or removes the {@link UnitOverride}. A failure does not fail the operation, so the
     * reload may use only half of the time.
     */
    void override(boolean install, Runnable next) {
      if (!updateDropIn(install)) {
        next.run();
        return;
      }
      ask(
          List.of("daemon-reload"),
          (usedMs + request.timeoutMs()) / 2,
          outcome -> {
            if (!outcome.succeeded()) {
              LOG.warn(
                  "Cannot reload systemd after updating the drop-in of unit '{}': {}",
                  unit,
                  firstLine(outcome));
              updateDropIn(false); // The next monitor installs it again.
            }
            next.run();
          });
    }

    private boolean updateDropIn(boolean install) {
      UnitOverride override = new UnitOverride(settings.systemd().runtimeUnits(), unit);
      try {
        return install ? override.install() : override.remove();
      } catch (IOException e) {
        LOG.warn("Cannot update the drop-in of unit '{}': {}", unit, e.toString());
        return false;
      }
    }

    void runJob() {
      ask(
          List.of(request.task(), unit),
          request.timeoutMs(),
          outcome -> {
            jobError = outcome.succeeded() ? null : firstLine(outcome);
            query();
          });
    }

    void query() {
      ask(
          List.of("show", "--property=" + UnitState.PROPERTIES, unit),
          request.timeoutMs(),
          this::evaluate);
    }

    private void evaluate(ProcessOutcome shown) {
      Map<String, String> properties = new HashMap<>();
      shown
          .output()
          .lines()
          .map(line -> line.split("=", 2))
          .forEach(pair -> properties.put(pair[0], pair[pair.length - 1]));
      UnitState state =
          NO_UNIT.matcher(shown.errors()).find() ? UnitState.MISSING : UnitState.of(properties);
      long leftMs = request.timeoutMs() - usedMs;
      if (shown.ending() == Ending.NOT_STARTED) {
        whenDone.accept(ProcessOutcomeMapper.result(request, shown, ExitCode.ERROR, ""));
      } else if (state == UnitState.CHANGING && leftMs > POLL_MS) {
        after(POLL_MS, this::query);
      } else if (request.is(Task.START)
          && "running".equals(properties.get("SubState"))
          && !confirming) {
        confirming = true;
        after(Math.max(0, Math.min(CONFIRMATION_MS, leftMs / 2)), this::query);
      } else {
        OperationResult result =
            result(state, properties.getOrDefault("ActiveState", firstLine(shown)));
        if (request.recurring() && state == UnitState.RUNNING) {
          // The unit may have been running when the cluster found it.
          override(true, () -> whenDone.accept(result));
        } else {
          whenDone.accept(result);
        }
      }
    }

    /** Returns the result, given the unit's active state or the reason why it is unknown. */
    private OperationResult result(UnitState state, String detail) {
      // A unit keeps running after a failed reload.
      int exitCode =
          request.is(Task.RELOAD) && jobError != null
              ? ExitCode.ERROR
              : state.exitCode(request.type());
      ExecutionStatus status = ExecutionStatus.DONE;
      String reason = "";
      if (state == UnitState.CHANGING) {
        status = ExecutionStatus.TIMEOUT;
        reason =
            "unit '%s' was neither running nor completely stopped in time: %s"
                .formatted(unit, detail);
      } else if (exitCode == ExitCode.NOT_INSTALLED) {
        status = request.is(Task.MONITOR) ? ExecutionStatus.NOT_INSTALLED : status;
        reason =
            detail.contains("booted")
                ? "unit '" + unit + "' requires systemd, which is not running on this node"
                : "unit '" + unit + "' is not installed on this node";
      } else if (exitCode == ExitCode.ERROR) {
        reason =
            jobError != null
                ? jobError
                : "unit '%s' is %s after the %s".formatted(unit, detail, request.task());
      } else if (exitCode == ExitCode.NOT_RUNNING && detail.equals("failed")) {
        reason = detail;
      }
      return new OperationResult(exitCode, status, reason, reason, usedMs);
    }

    /** Repeats a request until systemd answers it, or the operation has lasted {@code endMs}. */
    private void ask(List<String> arguments, long endMs, Consumer<ProcessOutcome> next) {
      List<String> command = new ArrayList<>(List.of(settings.systemd().systemctl()));
      command.addAll(arguments);
      long timeoutMs = Math.max(endMs - usedMs, Math.min(MIN_REQUEST_MS, request.timeoutMs() / 2));
      processes.run(
          new ProcessSpec(command, AgentEnvironment.base(settings.environment()), "", timeoutMs),
          outcome -> {
            usedMs += outcome.elapsedMs();
            boolean unanswered =
                !outcome.succeeded()
                    && NO_ANSWER.matcher(outcome.errors()).find()
                    && !NO_UNIT.matcher(outcome.errors()).find();
            if (unanswered && usedMs + POLL_MS < endMs) {
              after(POLL_MS, () -> ask(arguments, endMs, next));
            } else {
              next.accept(outcome);
            }
          });
    }

    private void after(long delayMs, Runnable step) {
      usedMs += delayMs;
      timers.after(delayMs, step);
    }
  }
}
