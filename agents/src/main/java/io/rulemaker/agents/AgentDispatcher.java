package io.rulemaker.agents;

import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.Redactor;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.AgentParameterTraits;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs resource agents on the local machine: OCF, LSB, systemd, and {@code service}, which uses LSB
 * if an init script exists and systemd otherwise. Operations run in parallel; {@link
 * OperationRunner} is responsible for sequencing them.
 */
public final class AgentDispatcher implements AgentRunner {
  private final LsbRunner lsb;
  private final SystemdRunner systemd;
  private final OcfRunner ocf;
  private final AgentTraitsCache traits;

  /** Creates a runner that uses {@code timers} to poll the state of systemd units. */
  public AgentDispatcher(AgentSettings settings, ProcessRunner processes, TaskTimer timers) {
    this(settings, processes, timers, SecretStore.standard());
  }

  AgentDispatcher(
      AgentSettings settings, ProcessRunner processes, TaskTimer timers, SecretStore secrets) {
    this.lsb = new LsbRunner(settings, processes);
    this.systemd = new SystemdRunner(settings, processes, timers, new UnmonitoredUnits(timers));
    this.ocf = new OcfRunner(settings, processes, secrets);
    this.traits = new AgentTraitsCache(new AgentMetadataSource(ocf));
  }

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    AgentId agent = request.agent();
    AgentRunner runner = unsafe(agent.type()) || unsafe(agent.provider()) ? null : runnerFor(agent);
    if (runner == null) {
      whenDone.accept(
          ProcessOutcomeMapper.notInstalled("'" + agent + "' is not a supported agent"));
      return;
    }
    runner.perform(request, whenDone);
  }

  /**
   * Runs an OCF agent and adds the agent's parameter traits to the result. The traits are fetched
   * while the agent runs.
   */
  private void performOcf(OperationRequest request, Consumer<OperationResult> whenDone) {
    if (request.is(Task.META_DATA)) {
      ocf.perform(request, whenDone);
      return;
    }
    CompletableFuture<AgentParameterTraits> known = traits.of(request.agent());
    ocf.perform(
        request,
        result -> known.thenAccept(found -> whenDone.accept(withTraits(request, result, found))));
  }

  /** Adds the traits, which may be null, and redacts the parameters that they declare private. */
  private static OperationResult withTraits(
      OperationRequest request, OperationResult result, AgentParameterTraits traits) {
    Redactor redactor = new Redactor();
    if (traits != null) {
      traits
          .secret()
          .forEach(name -> redactor.addPassword(request.parameters().getOrDefault(name, "")));
    }
    return new OperationResult(
        result.exitCode(),
        result.status(),
        redactor.withoutKnownValues(result.exitReason()),
        redactor.withoutKnownValues(result.output()),
        result.execTimeMs(),
        traits,
        0);
  }

  private AgentRunner runnerFor(AgentId agent) {
    return switch (agent.standard()) {
      case "ocf" -> this::performOcf;
      case "lsb" -> lsb;
      case "systemd" -> systemd;
      case "service" -> lsb.has(agent.type()) ? lsb : systemd;
      default -> null;
    };
  }

  private static boolean unsafe(String name) {
    return name != null && AgentSettings.unsafe(name);
  }
}
