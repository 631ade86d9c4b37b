package io.rulemaker.tools.common;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.membership.Command;

/**
 * Provides access to the running cluster when a privileged front end sets {@code CIB_user}. The
 * cluster applies only the caller's ACLs, so the call is refused if ACLs restrict that user.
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
  public Analyzer analyzer() {
    return cluster.analyzer();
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

  @Override
  public boolean withdrawDampened(String node, String name) {
    return cluster.withdrawDampened(node, name);
  }
}
