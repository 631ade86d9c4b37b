package io.rulemaker.agents;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.MetadataException;
import io.rulemaker.agents.metadata.MetadataReader;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads agent metadata, waiting at most {@code timeoutMs} for an agent to print it. */
public record AgentMetadataSource(AgentRunner agents, long timeoutMs) {
  private static final List<String> CLASSES_WITHOUT_METADATA = List.of("lsb", "systemd", "service");

  public AgentMetadataSource(AgentRunner agents) {
    this(agents, OperationRequest.DEFAULT_TIMEOUT_MS);
  }

  /**
   * Creates a source that obtains OCF metadata by running the agent. LSB and systemd agents get
   * generic metadata.
   */
  public static AgentMetadataSource forOcfAgents(
      AgentSettings settings, ProcessRunner processes, long timeoutMs) {
    return new AgentMetadataSource(
        new OcfRunner(settings, processes, SecretStore.standard()), timeoutMs);
  }

  /**
   * Returns the metadata of an agent. Init scripts and systemd units have none, so they get generic
   * metadata with start, stop and monitor operations.
   *
   * @return a future that completes exceptionally with a {@link MetadataException} if the agent
   *     provides no metadata
   */
  public CompletableFuture<AgentMetadata> of(AgentId agent) {
    if (CLASSES_WITHOUT_METADATA.contains(agent.standard())) {
      return CompletableFuture.completedFuture(generic(agent));
    }
    CompletableFuture<AgentMetadata> answer = new CompletableFuture<>();
    OperationRequest request =
        new OperationRequest(
            agent.type(), agent, "meta-data", 0, "localhost", Map.of(), Map.of(), timeoutMs, 0);
    agents.perform(request, result -> complete(answer, agent, result));
    return answer;
  }

  private static void complete(
      CompletableFuture<AgentMetadata> answer, AgentId agent, OperationResult result) {
    try {
      if (result.exitCode() != 0) {
        String reason = result.exitReason().isEmpty() ? "no reason given" : result.exitReason();
        throw new MetadataException(
            "agent '%s' failed to print its meta-data (exit code %s): %s"
                .formatted(agent, result.exitCode(), reason));
      }
      answer.complete(MetadataReader.read(agent.toString(), result.output()));
    } catch (MetadataException e) {
      answer.completeExceptionally(e);
    }
  }

  private static AgentMetadata generic(AgentId agent) {
    return new AgentMetadata(
        agent.type(),
        "",
        agent.standard() + " service " + agent.type(),
        "",
        List.of(),
        List.of(
            new AgentMetadata.Operation("start", null, "100s", null),
            new AgentMetadata.Operation("stop", null, "100s", null),
            new AgentMetadata.Operation("monitor", null, "100s", "60s")));
  }
}
