package io.rulemaker.membership.core;

import io.rulemaker.controller.Members;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberMessage;

/**
 * The members whose messages this node accepts. The list comes from the newest known CIB, even if
 * only another member has that CIB. Otherwise a member that was down during a membership change
 * would ignore a newly added leader. Votes, in contrast, are counted only according to the
 * persisted CIB.
 */
public final class KnownMembers {
  private Members members;
  private ConfigurationVersion version = ConfigurationVersion.OLDEST;

  public KnownMembers(Members members) {
    this.members = members;
  }

  public Members members() {
    return members;
  }

  /** Returns the version of the CIB that this member list came from. */
  ConfigurationVersion version() {
    return version;
  }

  public boolean has(String name) {
    return members.all().containsKey(name);
  }

  /**
   * Adopts the member list of a CIB unless a newer list is known. Returns true if the members or
   * their addresses changed.
   */
  public boolean learn(Members others, ConfigurationVersion listedIn) {
    if (listedIn.compareTo(version) < 0) {
      return false;
    }
    version = listedIn;
    boolean changed = !others.addresses().equals(members.addresses());
    members = others;
    return changed;
  }

  /**
   * Adopts the member list from a {@code Hello} only if the sender's CIB is strictly newer. An
   * equal version is not enough: if the CIB has no member list, each member reads its own
   * configuration file, and these files may differ.
   */
  public boolean learn(MemberMessage.Hello hello) {
    return hello.version().compareTo(version) > 0
        && Members.parse(hello.members())
            .map(others -> learn(others, hello.version()))
            .orElse(false);
  }
}
