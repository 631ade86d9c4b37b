package io.rulemaker.scheduler.model;

import java.util.ArrayList;
import java.util.List;

/**
 * A primitive or a collective of resources. Its state is split by the phase that produces it:
 * configuration, observed status, placement, and planned actions.
 */
public abstract sealed class Resource permits Primitive, Group, Clone, Bundle {
  /** The id; that of a clone instance includes its number ({@code X:1}). */
  public final String id;

  /** The collective this belongs to; null at the top level. */
  public final Resource parent;

  private Resource launcher;

  /** The resources that this one launches. */
  public final List<Resource> launched = new ArrayList<>();

  public final ResourceConfig config;
  public final Observation seen;
  public final Placement placement;
  public final Plan plan;

  private boolean anonymous;

  protected Resource(String id, Resource parent, ResourceConfig config) {
    this.id = id;
    this.parent = parent;
    this.config = config;
    this.seen = new Observation(config);
    this.placement = new Placement(config);
    this.plan = new Plan();
  }

  /**
   * Returns whether the resource is globally unique, so that instances are distinguished by number
   * (CF-43).
   */
  public boolean isUnique() {
    return config.unique() && !anonymous;
  }

  /** Makes the instances anonymous even though unique ones are configured (CF-44). */
  public void makeAnonymous() {
    anonymous = true;
  }

  /**
   * Returns whether the resource is no longer configured and was launched by a container (ST-21).
   */
  public boolean isRemovedLaunched() {
    return seen.removed() && config.meta("container") != null;
  }

  /** Returns whether the resource's agents are notified of actions on other instances. */
  public boolean notifies() {
    return config.notifies();
  }

  /** Returns whether the cluster may act on the resource. */
  public boolean isManaged() {
    return seen.managed && !placement.leftAlone;
  }

  /** Returns whether the resource is blocked until an operator intervenes. */
  public boolean isBlocked() {
    return seen.blocked || placement.blocked;
  }

  /** Returns whether the resource needs recovery. */
  public boolean hasFailed() {
    return seen.failed || plan.resetsNode;
  }

  /** Returns whether recovery begins with a stop rather than a demotion. */
  public boolean stopsToRecover() {
    return seen.stopIfFailed || plan.resetsNode;
  }

  /** Returns the current role. */
  public Role role() {
    return placement.countsAsUnpromoted && seen.role == Role.STARTED ? Role.UNPROMOTED : seen.role;
  }

  /**
   * Returns the role after the transition: the placement's role, limited to Unpromoted if promotion
   * lacks quorum.
   */
  public Role nextRole() {
    Role placed = placement.nextRole();
    return plan.notPromoted && placed.above(Role.UNPROMOTED) ? Role.UNPROMOTED : placed;
  }

  /**
   * Returns the priority written to the graph. Instances of a promotable clone use the clone's
   * priority, because role selection reuses their own (CL-36).
   */
  public int priority() {
    return parent instanceof Clone clone && clone.config.promotable()
        ? clone.config.priority()
        : placement.priority();
  }

  /**
   * Returns the allowed nodes, regardless of score, except those where the resource is not probed.
   */
  public List<Node> eligibleNodes() {
    NodeTable allowed = placement.allowed();
    List<Node> nodes = allowed == null ? new ArrayList<>() : allowed.present();
    nodes.removeAll(plan.unprobed);
    return nodes;
  }

  /** Returns the source node of a migration in progress, or null if there is none. */
  public Node migrationSource() {
    return plan.migrationForgotten ? null : seen.migrationSource;
  }

  /** Returns the target node of a migration in progress, or null if there is none. */
  public Node migrationTarget() {
    return plan.migrationForgotten ? null : seen.migrationTarget;
  }

  /** Returns the resource that launches this one (meta-attribute {@code container}), or null. */
  public Resource launcher() {
    return launcher;
  }

  /** Records that this resource launches another one. */
  public void launch(Resource other) {
    other.launcher = this;
    launched.add(other);
  }

  /** Returns the direct children in their current order; empty for a primitive. */
  public abstract List<? extends Resource> children();

  /**
   * Returns the outermost ancestor other than a bundle, such as an instance's clone, or this
   * resource if there is none.
   */
  public Resource top() {
    Resource top = this;
    while (top.parent != null && !(top.parent instanceof Bundle)) {
      top = top.parent;
    }
    return top;
  }

  /** Returns the outermost ancestor, including bundles, or this resource if there is none. */
  public Resource rootIncludingBundle() {
    Resource top = this;
    while (top.parent != null) {
      top = top.parent;
    }
    return top;
  }

  /** Returns the bundle that contains this resource, or null. */
  public Bundle enclosingBundle() {
    Resource top = rootIncludingBundle();
    return top instanceof Bundle bundle && bundle != this ? bundle : null;
  }

  /** Returns the nearest clone that contains this resource, or null. */
  public Clone enclosingClone() {
    for (Resource r = parent; r != null; r = r.parent) {
      if (r instanceof Clone clone) {
        return clone;
      }
    }
    return null;
  }

  /** Returns whether this is an ancestor of another resource. */
  public boolean isAncestorOf(Resource other) {
    for (Resource r = other == null ? null : other.parent; r != null; r = r.parent) {
      if (r == this) {
        return true;
      }
    }
    return false;
  }

  /** Returns all primitives in this resource's subtree, in order. */
  public List<Primitive> primitives() {
    List<Primitive> list = new ArrayList<>();
    collect(this, list);
    return list;
  }

  private static void collect(Resource resource, List<Primitive> into) {
    if (resource instanceof Primitive primitive) {
      into.add(primitive);
    } else {
      resource.children().forEach(child -> collect(child, into));
    }
  }

  /** Returns the name used in the operation history: the recorded name, or else the id. */
  public String historyId() {
    return seen.historyName() == null ? id : seen.historyName();
  }

  /** Returns whether both configuration and history allow live migration. */
  public boolean mayMigrate() {
    return config.migratable() && !seen.migrationRuledOut;
  }

  /** Returns whether this is a collective, i.e. anything other than a primitive. */
  public boolean isCollective() {
    return !(this instanceof Primitive);
  }

  @Override
  public String toString() {
    return id;
  }
}
