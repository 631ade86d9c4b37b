package io.rulemaker.cli.cluster;

import io.rulemaker.common.HostPort;
import java.util.List;

/**
 * The arguments of {@code cluster setup}.
 *
 * @param settings this host's settings
 * @param port the port on which the hosts exchange their keys
 * @param deadlineNanos the value of {@link System#nanoTime} at which the command gives up
 */
record SetupPlan(
    NewCluster settings, MemberList members, SetupSecret secret, int port, long deadlineNanos) {

  String node() {
    return settings.config().node();
  }

  List<String> others() {
    return members.namesExcept(node());
  }

  /** Returns the only member that may create the cluster. */
  String founder() {
    return members.addresses().firstKey();
  }

  /** Returns the address on which a member listens for joining hosts. */
  HostPort addressOf(String member) {
    return new HostPort(HostPort.parse(members.addresses().get(member).get(0)).host(), port);
  }

  Invitation.Guest guest(String member) {
    return Invitation.Guest.member(member, members.addresses().get(member));
  }

  boolean isOverdue() {
    return System.nanoTime() - deadlineNanos > 0;
  }
}
