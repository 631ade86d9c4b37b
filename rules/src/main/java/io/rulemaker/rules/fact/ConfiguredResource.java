package io.rulemaker.rules.fact;

/**
 * A configured resource. Groups, clones, bundles, members and instances each have a fact. Use
 * {@code parent == ""} to match each service once, and {@code agent} to match primitives.
 *
 * @param id the resource id; instance ids include the instance number ({@code web:0})
 * @param kind the resource type
 * @param agent the class, provider and type of a primitive ({@code ocf:heartbeat:apache}); empty
 *     for collective resources
 * @param parent the enclosing group, clone or bundle; empty for a top-level resource
 * @param priority the resource priority
 * @param managed whether the cluster may act on it
 * @param stickiness how strongly it prefers to stay on its current node ({@code
 *     resource-stickiness})
 * @param migrationThreshold the number of failures that bans it from a node ({@code
 *     migration-threshold}); 0 for no limit
 * @param collective the clone, if the resource is one of its interchangeable instances or part of
 *     one; otherwise empty
 * @param implied whether this is a cloned resource under its configured id ({@code web}), which
 *     stands for its instances
 */
public record ConfiguredResource(
    String id,
    ResourceKind kind,
    String agent,
    String parent,
    int priority,
    boolean managed,
    int stickiness,
    int migrationThreshold,
    String collective,
    boolean implied) {
  /** Creates a fact that is not implied. */
  public ConfiguredResource(
      String id,
      ResourceKind kind,
      String agent,
      String parent,
      int priority,
      boolean managed,
      int stickiness,
      int migrationThreshold,
      String collective) {
    this(
        id,
        kind,
        agent,
        parent,
        priority,
        managed,
        stickiness,
        migrationThreshold,
        collective,
        false);
  }
}
