package io.rulemaker.tools.common;

import io.rulemaker.admin.Admin;
import io.rulemaker.membership.Command;

/**
 * The running cluster for a call that names a user in {@code CIB_user}, as privileged front ends
 * do. The cluster applies only the caller's ACLs, so the call is refused if that user has any.
 */
record OnBehalfOf(String user, LiveCluster cluster) implements LiveCluster {

  @Override
  public Admin admin() {
    Admin admin = cluster.admin();
    if (new UserView(user).isRestricted(admin.state().cib())) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception(
          "CIB_user is not supported in a running cluster with ACLs; unset it and run as '%s'",
          user);
    }
    return admin;
  }

  @Override
  public String localNode() {
    return cluster.localNode();
  }

  @Override
  public void dampen(Command.Dampen update) {
    admin(); // refuses a restricted user
    cluster.dampen(update);
  }
}
