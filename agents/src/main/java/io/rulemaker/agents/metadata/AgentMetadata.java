package io.rulemaker.agents.metadata;

import java.util.List;
import java.util.Optional;

/**
 * The meta-data that an agent prints. OCF agents and fence agents use the same format.
 *
 * @param name of the agent
 * @param version of the agent; empty if it is missing
 * @param summary one line
 * @param description the long text
 * @param parameters in the order given
 * @param actions in the order given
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
   * A parameter.
   *
   * @param name of the parameter
   * @param type {@code string}, {@code integer}, {@code boolean}, {@code select} …
   * @param defaultValue null if there is none
   * @param required must be given
   * @param reloadable a change takes effect by {@code reload-agent}, without a restart
   * @param uniqueGroup no two resources may agree in all parameters of a group; null if none
   * @param secret must not be recorded or shown
   * @param deprecated should not be used any more
   * @param obsoletes the deprecated parameter that this one replaces, and that may be given in its
   *     place; null if none
   * @param summary one line
   * @param description the long text
   */
  public record Parameter(
      String name,
      String type,
      String defaultValue,
      boolean required,
      boolean reloadable,
      String uniqueGroup,
      boolean secret,
      boolean deprecated,
      String obsoletes,
      String summary,
      String description) {}

  /**
   * An action that the agent offers, with the times that its author recommends.
   *
   * @param name of the action
   * @param role of a monitor; null if it is missing
   * @param timeout as written; null if it is missing
   * @param interval as written; null if it is missing
   * @param startDelay as written; null if it is missing
   * @param depth of a monitor, given to the agent as {@code OCF_CHECK_LEVEL}; null if it is missing
   * @param onTarget of a fence agent: the action must run on the node that it acts on
   * @param automatic of a fence agent's {@code on}: a node must be unfenced when it joins
   */
  public record Operation(
      String name,
      String role,
      String timeout,
      String interval,
      String startDelay,
      String depth,
      boolean onTarget,
      boolean automatic) {
    /** Creates an action of a resource agent. */
    public Operation(
        String name,
        String role,
        String timeout,
        String interval,
        String startDelay,
        String depth) {
      this(name, role, timeout, interval, startDelay, depth, false, false);
    }
  }

  /** Returns the parameter with a name. */
  public Optional<Parameter> parameter(String parameterName) {
    return parameters.stream().filter(p -> p.name().equals(parameterName)).findFirst();
  }

  /** Returns whether the agent offers an action. */
  public boolean offers(String action) {
    return actions.stream().anyMatch(operation -> operation.name().equals(action));
  }
}
