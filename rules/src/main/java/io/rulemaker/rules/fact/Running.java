package io.rulemaker.rules.fact;

import java.util.List;

/**
 * A resource that is active on a node. A group or clone runs on each node on which a part of it
 * runs. If the resource was lost with its node, this fact records its last location until it runs
 * again; add {@code !lost} to match only resources that are active now.
 *
 * @param resource the primitive or clone instance ({@code db:0}); in an implied fact, the group,
 *     clone, bundle or cloned resource ({@code db})
 * @param node the node
 * @param role the role in which it runs; the highest role of its parts
 * @param failed whether it, or a part of it, has failed on the node
 * @param lost whether it was lost with the node and has not started elsewhere; true both before and
 *     after the node is fenced
 * @param planned whether it has yet to start or recover on the node. Rules see such facts for the
 *     resources that were placed earlier in the decision, and for a resource whose restart or move
 *     was interrupted after its stop.
 * @param partOf the other names that include this resource, such as {@code db} and {@code db-clone}
 *     for {@code db:0}
 * @param implied whether the fact summarizes the facts about members or instances
 */
public record Running(
    String resource,
    String node,
    ResourceRole role,
    boolean failed,
    boolean lost,
    boolean planned,
    List<String> partOf,
    boolean implied) {
  public Running {
    partOf = partOf == null ? List.of() : List.copyOf(partOf);
  }

  /** Creates the fact for a top-level primitive. */
  public Running(String resource, String node, ResourceRole role, boolean failed, boolean lost) {
    this(resource, node, role, failed, lost, false, List.of(), false);
  }
}
