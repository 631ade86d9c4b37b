package io.rulemaker.admin.agent;

import io.rulemaker.agents.metadata.AgentMetadata.Operation;
import io.rulemaker.agents.metadata.MetadataException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Adds an agent's recommended operations to a new resource, as pcs does. The defaults can be too
 * short: for example, a file system may need a minute to start, while the default timeout is 20
 * seconds.
 */
public final class RecommendedOperations {
  /** The agent actions that the cluster invokes. */
  private static final Set<String> USED =
      Set.of(
          "start",
          "stop",
          "monitor",
          "promote",
          "demote",
          "notify",
          "migrate_to",
          "migrate_from",
          "reload-agent");

  private RecommendedOperations() {}

  /**
   * Adds the recommended operations that a resource lacks.
   *
   * @param arguments the arguments of the command that created the resource; if they specify no
   *     monitor, the agent's monitors replace the default monitor
   */
  public static void complete(InstalledAgents agents, Element resource, List<String> arguments) {
    AgentId agent =
        new AgentId(resource.get("class"), resource.get("provider"), resource.get("type"));
    if (!"ocf".equals(agent.standard()) || agents.lacks(agent)) {
      return;
    }
    try {
      complete(resource, arguments, agents.metadata(agent).actions());
    } catch (MetadataException e) {
      return; // AgentCheck runs afterwards and reports the missing metadata.
    }
  }

  /** Adds the operations that a resource lacks, given the actions from the agent's metadata. */
  static void complete(Element resource, List<String> arguments, List<Operation> recommended) {
    Element operations = resource.getOrCreateChild("operations");
    boolean monitors = recommended.stream().anyMatch(operation -> isMonitor(operation.name()));
    if (monitors && !arguments.contains("monitor")) {
      operations.removeChildren(known -> isMonitor(known.get("name")));
    }
    Set<String> named = new HashSet<>();
    operations.children("op").forEach(known -> named.add(known.get("name")));
    Set<String> ids = new HashSet<>();
    for (Operation operation : recommended) {
      String interval =
          isMonitor(operation.name())
              ? Objects.requireNonNullElse(operation.interval(), "10s")
              : "0s";
      String id = resource.id() + "-" + operation.name() + "-interval-" + interval;
      boolean deeper = operation.depth() != null && !operation.depth().equals("0");
      if (USED.contains(operation.name())
          && !named.contains(operation.name())
          && !deeper
          && ids.add(id)) {
        operations
            .add(new Element("op"))
            .set("name", operation.name())
            .set("interval", interval)
            .set("timeout", operation.timeout())
            .set("role", role(operation.role()))
            .set("id", id);
      }
    }
  }

  private static boolean isMonitor(String name) {
    return "monitor".equals(name);
  }

  private static String role(String written) {
    return "Master".equals(written) ? "Promoted" : "Slave".equals(written) ? "Unpromoted" : written;
  }
}
