package io.rulemaker.admin.agent;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.AgentMetadata.Parameter;
import io.rulemaker.agents.metadata.MetadataException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.membership.executor.ConnectionAgent;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Severity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the agents used by a configuration change against the agents installed on this node.
 * Mismatches are only warnings, because other nodes may have different agents.
 */
public final class AgentCheck {
  /** The total time in milliseconds allowed for querying the agents of one change. */
  private static final long TIMEOUT_MS = 10_000;

  /** The tracing parameters, which every OCF agent accepts without declaring them. */
  private static final Set<String> COMMON_AGENT_PARAMETERS =
      Set.of("trace_ra", "trace_file", "trace_dir");

  /** Parameters that the cluster itself passes to a fence agent. */
  private static final Set<String> CLUSTER_SUPPLIED_PARAMETERS =
      Set.of("action", "nodename", "port", "plug");

  private final InstalledAgents agents;
  private final long deadlineNanos = System.nanoTime() + TIMEOUT_MS * 1_000_000;
  private final Map<AgentId, Optional<AgentMetadata>> known = new HashMap<>();
  private final List<Problem> problems = new ArrayList<>();

  private AgentCheck(InstalledAgents agents) {
    this.agents = agents;
  }

  /**
   * Returns warnings about the agents of new or changed resources.
   *
   * @param before the current {@code <configuration>} element
   * @param after the proposed {@code <configuration>} element
   */
  public static List<Problem> problems(InstalledAgents agents, Element before, Element after) {
    Set<AgentUse> old = new HashSet<>(before == null ? List.of() : AgentUse.of(before));
    AgentCheck check = new AgentCheck(agents);
    for (AgentUse use : AgentUse.of(after)) {
      if (!old.contains(use) && !ConnectionAgent.isFor(use.agent())) {
        check.check(use);
      }
    }
    return check.problems;
  }

  private void check(AgentUse use) {
    if (agents.lacks(use.agent())) {
      warn(
          "agent '%s' of resource '%s' is not installed on this node"
              .formatted(use.agent(), use.resource()),
          "install it on every node that may run the resource");
    } else if (agents.hasParameterMetadata(use.agent())) {
      known
          .computeIfAbsent(use.agent(), this::readMetadata)
          .ifPresent(metadata -> checkAgentParameters(use, metadata));
    }
  }

  private Optional<AgentMetadata> readMetadata(AgentId agent) {
    try {
      if (System.nanoTime() > deadlineNanos) {
        throw new MetadataException("the time limit for checking agents was reached");
      }
      return Optional.of(agents.metadata(agent));
    } catch (MetadataException e) {
      warn(
          "cannot read the metadata of agent '" + agent + "': " + e.getMessage(),
          "verify its parameters manually");
      return Optional.empty();
    }
  }

  private void checkAgentParameters(AgentUse use, AgentMetadata metadata) {
    boolean fences = use.agent().standard().equals("stonith");
    for (String name : use.own().stream().sorted().toList()) {
      boolean everywhere =
          fences ? isCommonDeviceParameter(name) : COMMON_AGENT_PARAMETERS.contains(name);
      if (!everywhere && metadata.parameter(name).isEmpty()) {
        warn(
            "resource '%s' sets parameter '%s', which agent '%s' does not declare"
                .formatted(use.resource(), name, use.agent()),
            "see 'rulemaker agent info " + use.agent() + "'");
      }
    }
    if (use.template() || use.given().contains("pcmk_host_argument")) {
      return; // Missing parameters may come from the template's resources or from the cluster.
    }
    for (Parameter parameter : metadata.parameters()) {
      if (isMissing(parameter, use)
          && !(fences && CLUSTER_SUPPLIED_PARAMETERS.contains(parameter.name()))) {
        warn(
            "resource '%s' is missing parameter '%s', which agent '%s' requires"
                .formatted(use.resource(), parameter.name(), use.agent()),
            "add it to the parameters of the resource");
      }
    }
  }

  private static boolean isCommonDeviceParameter(String name) {
    return name.startsWith("pcmk_") || name.equals("provides") || name.equals("stonith-timeout");
  }

  private static boolean isMissing(Parameter parameter, AgentUse use) {
    return parameter.required()
        && !parameter.deprecated()
        && parameter.defaultValue() == null
        && !use.given().contains(parameter.name())
        && !(parameter.obsoletes() != null && use.given().contains(parameter.obsoletes()));
  }

  private void warn(String message, String remedy) {
    problems.add(new Problem(Severity.WARNING, null, message, remedy));
  }
}
