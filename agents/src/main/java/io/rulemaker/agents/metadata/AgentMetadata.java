package io.rulemaker.agents.metadata;

import java.util.List;
import java.util.Optional;

/**
 * The metadata that an agent prints. OCF agents and fence agents use the same format.
 *
 * @param version empty if not specified
 * @param summary the one-line description
 * @param description the long description
 * @param parameters the parameters in declaration order
 * @param actions the actions in declaration order
 */
public record AgentMetadata(
    String name,
    String version,
    String summary,
    String description,
    List<Parameter> parameters,
    List<Operation> actions) {

  public AgentMetadata {
    parameters = List.copyOf(parameters);
    actions = List.copyOf(actions);
  }

  /**
   * A parameter declared by an agent.
   *
   * @param type the value type, such as {@code string}, {@code integer}, {@code boolean} or {@code
   *     select}
   * @param defaultValue null if there is none
   * @param reloadable whether a change can be applied by {@code reload-agent}, without a restart
   * @param secret whether the value must not be recorded or displayed
   * @param obsoletes the deprecated parameter that this one replaces, which may be set instead of
   *     this one; null if none
   * @param summary the one-line description
   * @param description the long description
   */
  public record Parameter(
      String name,
      String type,
      String defaultValue,
      boolean required,
      boolean reloadable,
      boolean secret,
      boolean deprecated,
      String obsoletes,
      String summary,
      String description) {}

  /**
   * An action that the agent supports, with the timing recommended by its author. Durations are
   * unparsed, and values that the agent does not specify are null.
   *
   * @param role the role of a monitor
   * @param onTarget for a fence agent, whether the action must run on the target node
   * @param automatic for a fence agent's {@code on} action, whether a node must be unfenced when it
   *     joins
   */
  public record Operation(
      String name,
      String role,
      String timeout,
      String interval,
      boolean onTarget,
      boolean automatic) {
    /** Creates an action of a resource agent. */
    public Operation(String name, String role, String timeout, String interval) {
      this(name, role, timeout, interval, /* onTarget= */ false, /* automatic= */ false);
    }
  }

  /** Returns the parameter with the given name, if it is declared. */
  public Optional<Parameter> parameter(String parameterName) {
    return parameters.stream().filter(p -> p.name().equals(parameterName)).findFirst();
  }

  /** Returns whether the agent supports the given action. */
  public boolean offers(String action) {
    return actions.stream().anyMatch(operation -> operation.name().equals(action));
  }
}
