package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Integers;
import io.rulemaker.rules.fact.ResourceKind;
import java.util.ArrayList;
import java.util.List;

/**
 * A primitive or a collective resource (a group, clone or bundle). Its state is split by the phase
 * that produces it: configuration, observed status, placement, and planned actions.
 */
public abstract sealed class Resource permits Primitive, Group, Clone, Bundle {
  /** The resource id. The id of a clone instance includes the instance number ({@code X:1}). */
  public final String id;

  /** The group, clone or bundle that contains this resource; null at the top level. */
  public final Resource parent;

  private Resource launcher;

  /** The resources that this one launches; see {@link #launcher}. */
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

  /** Returns whether instances are distinguished by number: {@code globally-unique} (CF-43). */
  public boolean isUnique() {
    return config.unique() && !anonymous;
  }

  /** Makes the instances anonymous even though they are configured as globally unique (CF-44). */
  public void makeAnonymous() {
    anonymous = true;
  }

  /** Returns whether the resource is no longer configured and has a launcher (ST-21). */
  public boolean isRemovedLaunched() {
    return seen.removed() && config.meta("container") != null;
  }

  /** Returns whether the resource's agents are notified of actions on other instances. */
  public boolean notifies() {
    return config.notifies();
  }

  /** Returns whether the cluster may act on the resource. */
  public boolean isManaged() {
    return seen.managed && !placement.unmanaged;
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

  public Role role() {
    return placement.countsAsUnpromoted && seen.role == Role.STARTED ? Role.UNPROMOTED : seen.role;
  }

  /** Returns the node on which the resource counts as running (PL-4); null if it is inactive. */
  public Node currentNode() {
    List<Node> active = seen.activeOn;
    if (migrationSource() != null && active.contains(migrationSource())) {
      return migrationSource();
    }
    for (Node node : active) {
      if (config.needsFencing() || node.isOnlineAndClean()) {
        return node;
      }
    }
    return active.isEmpty() ? null : active.get(0);
  }

  /**
   * Returns whether the resource is active on several nodes. Unclean and offline nodes count only
   * if the resource requires fencing (F-21).
   */
  public boolean isMultipleActive() {
    return seen.activeOn.size() > 1
        && (config.needsFencing()
            || seen.activeOn.stream().filter(Node::isOnlineAndClean).count() > 1);
  }

  /**
   * Returns the role after the transition, capped at Unpromoted if promotion is denied for lack of
   * quorum.
   */
  public Role nextRole() {
    Role placed = placement.nextRole();
    return plan.notPromoted && placed.above(Role.UNPROMOTED) ? Role.UNPROMOTED : placed;
  }

  /**
   * Returns the priority written to the graph. Instances of a promotable clone use the clone's
   * priority, because role selection overwrites each instance's priority (CL-36).
   */
  public int priority() {
    return parent instanceof Clone clone && clone.config.promotable()
        ? clone.config.priority()
        : placement.priority();
  }

  /**
   * Returns the nodes in the allowed-node table regardless of score, except nodes excluded from
   * probing.
   */
  public List<Node> eligibleNodes() {
    NodeTable allowed = placement.allowed();
    List<Node> nodes = allowed == null ? new ArrayList<>() : allowed.present();
    nodes.removeAll(plan.unprobed);
    return nodes;
  }

  /** Returns the source node of a migration in progress, or null if there is none. */
  public Node migrationSource() {
    return plan.migrationAbandoned ? null : seen.migrationSource;
  }

  /** Returns the target node of a migration in progress, or null if there is none. */
  public Node migrationTarget() {
    return plan.migrationAbandoned ? null : seen.migrationTarget;
  }

  /**
   * Returns the virtual machine or container that this resource names in its {@code container}
   * meta-attribute, or null if there is none.
   */
  public Resource launcher() {
    return launcher;
  }

  /** Records that this resource launches another one. */
  public void launch(Resource other) {
    other.launcher = this;
    launched.add(other);
  }

  /** Returns whether this resource launches a guest or bundle node. */
  public boolean launchesNode() {
    return launched.stream().anyMatch(other -> other.config.remoteConnection());
  }

  /** Returns the direct children in their current order; empty for a primitive. */
  public abstract List<? extends Resource> children();

  /** Returns the outermost ancestor that is not a bundle, or this resource if there is none. */
  public Resource top() {
    return parent == null || parent instanceof Bundle ? this : parent.top();
  }

  /** Returns the outermost ancestor, including bundles, or this resource if there is none. */
  public Resource rootIncludingBundle() {
    return parent == null ? this : parent.rootIncludingBundle();
  }

  /** Returns the bundle that contains this resource, or null. */
  public Bundle enclosingBundle() {
    Resource top = rootIncludingBundle();
    return top instanceof Bundle bundle && bundle != this ? bundle : null;
  }

  /** Returns the nearest clone that contains this resource, or null. */
  public Clone enclosingClone() {
    if (parent instanceof Clone clone) {
      return clone;
    }
    return parent == null ? null : parent.enclosingClone();
  }

  public boolean isAncestorOf(Resource other) {
    return other != null && (other.parent == this || isAncestorOf(other.parent));
  }

  /** Returns this resource and its descendants, each parent before its children. */
  public List<Resource> subtree() {
    List<Resource> all = new ArrayList<>();
    all.add(this);
    children().forEach(child -> all.addAll(child.subtree()));
    return all;
  }

  /** Returns all primitives in this resource's subtree, in order. */
  public List<Primitive> primitives() {
    if (this instanceof Primitive primitive) {
      return List.of(primitive);
    }
    List<Primitive> all = new ArrayList<>();
    children().forEach(child -> all.addAll(child.primitives()));
    return all;
  }

  /** Returns the number at the end of an instance's id, such as 3 for {@code X-docker-3}. */
  public int number() {
    return Integers.parse(id.substring(Math.max(id.lastIndexOf(':'), id.lastIndexOf('-')) + 1), 0);
  }

  /** Returns the name recorded in the operation history, or the id if no other name is recorded. */
  public String historyId() {
    return seen.historyName() == null ? id : seen.historyName();
  }

  /** Returns whether both configuration and history allow live migration. */
  public boolean mayMigrate() {
    return config.migratable() && !seen.migrationRuledOut;
  }

  public ResourceKind kind() {
    if (this instanceof Primitive) {
      return ResourceKind.PRIMITIVE;
    }
    if (this instanceof Group) {
      return ResourceKind.GROUP;
    }
    return this instanceof Clone ? ResourceKind.CLONE : ResourceKind.BUNDLE;
  }

  public boolean isCollective() {
    return !(this instanceof Primitive);
  }

  /** Returns whether this is a clone or a bundle, whose parts are numbered instances. */
  public boolean hasInstances() {
    return this instanceof Clone || this instanceof Bundle;
  }

  /** Returns how many instances of a clone or bundle may share a node. */
  public int maxInstancesPerNode() {
    return this instanceof Clone clone
        ? clone.settings.nodeMax()
        : ((Bundle) this).settings().replicasPerHost();
  }

  /** Returns a group's members, a clone's instances or a bundle's containers. */
  public List<? extends Resource> parts() {
    return this instanceof Bundle bundle ? bundle.containers : children();
  }

  /** Returns whether this is a promotable clone, or part of one. */
  public boolean isInPromotableClone() {
    return top() instanceof Clone clone && clone.config.promotable();
  }

  /** Returns whether this resource or its {@link #top} ancestor uses exclusive discovery. */
  public boolean hasExclusiveDiscovery() {
    return placement.exclusiveDiscovery() || top().placement.exclusiveDiscovery();
  }

  @Override
  public String toString() {
    return id;
  }
}
