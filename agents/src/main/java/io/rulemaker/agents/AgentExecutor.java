package io.rulemaker.agents;

import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.AgentParameterTraits;
import io.rulemaker.controller.port.Executor;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs resource agents on the local machine: OCF, LSB, systemd, and {@code service}, which uses LSB
 * if an init script exists and systemd otherwise. Operations run in parallel; {@link LocalExecutor}
 * is responsible for sequencing them.
 */
public final class AgentExecutor implements Executor {
  private final LsbExecutor lsb;
  private final SystemdExecutor systemd;
  private final Map<String, Executor> byStandard;
  private final AgentTraitsCache traits;

  /**
   * Creates an executor for all supported agent classes.
   *
   * @param processes runs the agent processes
   * @param timers schedules the polling of systemd
   */
  public AgentExecutor(AgentSettings settings, ProcessRunner processes, TaskTimer timers) {
    this.lsb = new LsbExecutor(settings, processes);
    this.systemd = new SystemdExecutor(settings, processes, timers);
    OcfExecutor ocf = new OcfExecutor(settings, processes);
    this.traits = new AgentTraitsCache(new AgentMetadataSource(ocf));
    this.byStandard =
        Map.of(
            "ocf",
            (Executor) (request, whenDone) -> performOcf(ocf, request, whenDone),
            "lsb",
            lsb,
            "systemd",
            systemd,
            "service",
            this::performService);
  }

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    AgentId agent = request.agent();
    Executor executor = byStandard.get(agent.standard());
    if (executor == null || unsafe(agent.type()) || unsafe(agent.provider())) {
      whenDone.accept(
          OperationResult.failed(
              ExitCode.NOT_INSTALLED,
              ExecutionStatus.NOT_INSTALLED,
              "[" + agent + "] is not a supported agent"));
      return;
    }
    executor.perform(request, whenDone);
  }

  /**
   * Runs an OCF agent while fetching its metadata concurrently, and adds the agent's traits to the
   * result.
   */
  private void performOcf(
      OcfExecutor ocf, OperationRequest request, Consumer<OperationResult> whenDone) {
    if (request.is(Task.META_DATA)) {
      ocf.perform(request, whenDone);
      return;
    }
    CompletableFuture<AgentParameterTraits> known = traits.of(request.agent());
    ocf.perform(
        request, result -> known.thenAccept(found -> whenDone.accept(result.withTraits(found))));
  }

  private void performService(OperationRequest request, Consumer<OperationResult> whenDone) {
    (lsb.has(request.agent().type()) ? lsb : systemd).perform(request, whenDone);
  }

  private static boolean unsafe(String name) {
    return name != null && AgentSettings.unsafe(name);
  }
}
