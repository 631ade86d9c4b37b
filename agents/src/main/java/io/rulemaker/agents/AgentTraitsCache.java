package io.rulemaker.agents;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.AgentMetadata.Parameter;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.port.AgentParameterTraits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads and caches the parameters that each agent declares (L-25). An agent without usable metadata
 * is queried again on the next call, because it may have been installed in the meantime.
 */
final class AgentTraitsCache {
  private final AgentMetadataSource metadata;
  private final Map<AgentId, CompletableFuture<AgentParameterTraits>> known =
      new ConcurrentHashMap<>();

  AgentTraitsCache(AgentMetadataSource metadata) {
    this.metadata = metadata;
  }

  /**
   * Returns the parameter traits of an agent. The future yields null if the agent has no usable
   * metadata.
   */
  CompletableFuture<AgentParameterTraits> of(AgentId agent) {
    CompletableFuture<AgentParameterTraits> cached = known.get(agent);
    if (cached != null) {
      return cached;
    }
    CompletableFuture<AgentParameterTraits> requested =
        metadata.of(agent).handle((found, problem) -> problem == null ? traits(found) : null);
    return requested.whenComplete(
        (found, problem) -> {
          if (found != null) {
            known.put(agent, requested);
          }
        });
  }

  private static AgentParameterTraits traits(AgentMetadata agent) {
    List<String> secret =
        agent.parameters().stream().filter(Parameter::secret).map(Parameter::name).toList();
    List<String> nonReloadable =
        agent.parameters().stream()
            .filter(parameter -> !parameter.reloadable())
            .map(Parameter::name)
            .sorted()
            .toList();
    return new AgentParameterTraits(agent.offers("reload-agent") ? nonReloadable : null, secret);
  }
}
