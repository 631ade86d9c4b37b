package io.rulemaker.admin.agent;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.MetadataException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Problem.Severity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Checks the agents used by a configuration against the agents installed on this node. Mismatches
 * are only warnings, because other nodes may have different agents.
 */
public final class AgentCheck {
  private final InstalledAgents agents;
  private final long deadlineNanos;
  private final Map<AgentId, Optional<AgentMetadata>> known = new HashMap<>();

  /** Receives the reason why a resource could not be checked. */
  private final Consumer<Problem> unchecked;

  private final Predicate<AgentId> isMissing;

  private AgentCheck(
      InstalledAgents agents, Predicate<AgentId> isMissing, Consumer<Problem> unchecked) {
    this.agents = agents;
    this.isMissing = isMissing;
    // All agents together may take twice as long as one.
    this.deadlineNanos = System.nanoTime() + 2 * agents.timeoutMs() * 1_000_000;
    this.unchecked = unchecked;
  }

  /**
   * Returns warnings about the agents of new or changed resources.
   *
   * @param before the current {@code <configuration>} element
   * @param after the proposed {@code <configuration>} element
   */
  public static List<Problem> problems(InstalledAgents agents, Element before, Element after) {
    List<AgentUse> changed = new ArrayList<>(AgentUse.of(after));
    changed.removeAll(new HashSet<>(before == null ? List.of() : AgentUse.of(before)));
    List<Problem> problems = new ArrayList<>();
    AgentCheck check = new AgentCheck(agents, agents::lacksAgentOrUnit, problems::add);
    changed.forEach(use -> check.check(use, problems));
    check.reportGaps();
    return problems;
  }

  /**
   * Returns warnings about all resources of a CIB whose agents are installed on this machine.
   *
   * @param unchecked receives the reason why a resource could not be checked
   */
  public static List<Problem> review(Element cib, Consumer<Problem> unchecked) {
    List<Problem> problems = new ArrayList<>();
    try (InstalledAgents agents = InstalledAgents.confined()) {
      AgentCheck check = new AgentCheck(agents, agents::lacks, unchecked);
      for (Element configuration : cib.children("configuration")) {
        AgentUse.of(configuration).forEach(use -> check.check(use, problems));
      }
      check.reportGaps();
    }
    return problems;
  }

  private void reportGaps() {
    for (String gap : agents.gaps()) {
      unchecked.accept(
          warning(
              "agents are not fully confined. " + gap, "inspect untrusted files on another host"));
    }
  }

  private void check(AgentUse use, List<Problem> problems) {
    if (use.agent().isRemoteConnection() || !use.agent().isPossible()) {
      return;
    }
    if (isMissing.test(use.agent())) {
      unchecked.accept(
          warning(
              "agent '%s' of resource '%s' is not installed on this node"
                  .formatted(use.agent(), use.resource()),
              use.agent().isFenceDevice() && !FenceAgents.isName(use.agent().type())
                  ? "specify a fence agent, whose name begins with fence_"
                  : "install it on every node that may run the resource"));
    } else if (agents.hasParameterMetadata(use.agent())) {
      BiConsumer<String, String> warn = (message, remedy) -> problems.add(warning(message, remedy));
      known
          .computeIfAbsent(use.agent(), this::readMetadata)
          .ifPresent(metadata -> new MetadataCheck(use, metadata, warn).check());
    }
  }

  private Optional<AgentMetadata> readMetadata(AgentId agent) {
    try {
      if (System.nanoTime() > deadlineNanos) {
        throw new MetadataException("the time limit for checking agents was reached");
      }
      return Optional.of(agents.metadata(agent));
    } catch (MetadataException e) {
      unchecked.accept(
          warning(
              "cannot read the metadata of agent '" + agent + "': " + e.getMessage(),
              "verify its parameters manually"));
      return Optional.empty();
    }
  }

  private static Problem warning(String message, String remedy) {
    return new Problem(Severity.WARNING, Code.AGENT_METADATA, null, message, remedy);
  }
}
