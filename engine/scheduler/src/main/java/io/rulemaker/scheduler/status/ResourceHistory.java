package io.rulemaker.scheduler.status;

import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OnFail;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;

/**
 * The working state while the history of one resource on one node is read (ST-17). The role is
 * stored in the resource; the failure reaction and last failure are stored only here.
 */
final class ResourceHistory {
  final Node node;
  final Primitive resource;

  /** The most severe reaction required by the failures so far. */
  OnFail reaction = OnFail.IGNORE;

  /** The last operation that counts as failed; null if there is none. */
  OperationEntry lastFailure;

  /** The last operation, if it only showed that the agent cannot run; otherwise null. */
  OperationEntry masked;

  ResourceHistory(Node node, Primitive resource) {
    this.node = node;
    this.resource = resource;
  }

  Role role() {
    return resource.role();
  }

  void setRole(Role role) {
    resource.seen.setRole(role);
  }

  /**
   * Raises the role to {@link #activeRole} if the resource is not already active (ST-30, ST-33).
   */
  void raiseToActive() {
    if (role().below(Role.STARTED)) {
      setRole(activeRole());
    }
  }

  /** Returns the lowest role that the resource can have while active. */
  Role activeRole() {
    return resource.isInPromotableClone() ? Role.UNPROMOTED : Role.STARTED;
  }

  /** Returns whether the resource is active according to the entries read so far. */
  boolean active() {
    return role().above(Role.STOPPED);
  }

  void escalate(OnFail response) {
    if (response.compareTo(reaction) > 0) {
      reaction = response;
    }
  }

  void discardFailures() {
    reaction = OnFail.IGNORE;
    resource.placement.setNextRole(Role.UNKNOWN);
  }

  /** Returns the resource to ban after a failure: the whole clone if it is anonymous (ST-31). */
  Resource banTarget() {
    return resource.isUnique() ? resource : resource.top();
  }
}
