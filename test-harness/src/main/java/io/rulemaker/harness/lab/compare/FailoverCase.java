package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.compare.Contender.Product;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** An event that moves the virtual IP address, and the cluster in which it occurs. */
enum FailoverCase {
  FOLLOWER("Three hosts, no fencing: a follower loses power", 3, Fencing.NONE, false),
  LEADER("Three hosts, no fencing: the leader loses power", 3, Fencing.NONE, true),
  FENCED_FOLLOWER("Three hosts, fence device: a follower loses power", 3, Fencing.DEVICE, false),
  FENCED_LEADER("Three hosts, fence device: the leader loses power", 3, Fencing.DEVICE, true),
  UNPLUGGED_LEADER("Three hosts, fence device: the leader is unplugged", 3, Fencing.DEVICE, true),
  IPMI_FOLLOWER("Three hosts, fence_ipmilan: a follower loses power", 3, Fencing.IPMI, false),
  IPMI_LEADER("Three hosts, fence_ipmilan: the leader loses power", 3, Fencing.IPMI, true),
  WITNESS_FOLLOWER(
      "Two hosts, witness and watchdog: the follower loses power", 2, Fencing.WATCHDOG, false),
  WITNESS_LEADER(
      "Two hosts, witness and watchdog: the leader loses power", 2, Fencing.WATCHDOG, true),
  APACHE(
      "Two hosts, no fencing, address and Apache: the leader loses power", 2, Fencing.NONE, true),
  MOVE("Two hosts: planned move of the address", 2, Fencing.NONE, true);

  /** How a lost host is fenced. */
  enum Fencing {
    NONE,
    DEVICE,
    IPMI,
    WATCHDOG
  }

  final String title;
  final int hosts;
  final Fencing fencing;

  /** Whether the address is on the leader before the event. */
  final boolean onLeader;

  FailoverCase(String title, int hosts, Fencing fencing, boolean onLeader) {
    this.title = title;
    this.hosts = hosts;
    this.fencing = fencing;
    this.onLeader = onLeader;
  }

  String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  List<FailoverBenchmark> benchmarks() {
    return Stream.of(Contender.values())
        .filter(this::appliesTo)
        .map(contender -> new FailoverBenchmark(this, contender))
        .toList();
  }

  private boolean appliesTo(Contender contender) {
    return switch (this) {
      case LEADER -> true; // With VRRP, the host that has the address is always the leader.
      case WITNESS_FOLLOWER, WITNESS_LEADER -> contender.product == Product.RULEMAKER;
      case UNPLUGGED_LEADER, IPMI_FOLLOWER, IPMI_LEADER ->
          contender == Contender.RULEMAKER || contender == Contender.PACEMAKER;
      case MOVE ->
          contender.product == Product.RULEMAKER
              ? contender != Contender.RULEMAKER_LAN
              : contender == Contender.PACEMAKER;
      default -> contender.product != Product.KEEPALIVED;
    };
  }
}
