package io.rulemaker.harness.bench;

import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.harness.lab.cluster.ClusterKeys;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.transport.LinkSettings;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.jgroups.JGroupsChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A voting member for a benchmark, which runs in this process or in a child process via {@link
 * #main}. Uses the real member, scheduler, executor and bus, but agents are no-ops and nothing is
 * persisted.
 */
final class BusMember {
  private static final int RESOURCES = 20;
  private static final int JGROUPS_LEASE_MS = 1_000;

  private BusMember() {}

  /**
   * Runs a member until standard input is closed. The arguments are the broker address or {@code
   * jgroups}, the key directory, the member's name, and then {@code name=host:port} for each
   * member.
   */
  public static void main(String[] args) throws IOException, InterruptedException, LinkException {
    Map<String, String> members = new TreeMap<>();
    for (int i = 3; i < args.length; i++) {
      String[] member = args[i].split("=", 2);
      members.put(member[0], member[1]);
    }
    open(args[0], Path.of(args[1]), args[2], members);
    BenchProcess.haltWithParent();
  }

  /** Starts a member in this process. */
  static BenchNetwork open(String bus, Path keys, String name, Map<String, String> members)
      throws InterruptedException, LinkException {
    BenchNetwork network = new BenchNetwork(each -> channel(bus, keys, each, members));
    int leaseMs = bus.equals("jgroups") ? JGROUPS_LEASE_MS : BrokerFleet.LEASE_MS;
    QuorumCounter.Settings votes = QuorumCounter.Settings.majorityOf(Set.copyOf(members.keySet()));
    network.attach(
        name,
        new Member(
            new MemberSettings(name, "bench", votes, leaseMs, name + System.nanoTime()),
            PolicySet.builtIn(),
            new MemberDocument(0, 0, ExecutorCluster.plain(RESOURCES))));
    network.open();
    return network;
  }

  private static MemberChannel channel(
      String bus, Path keys, String name, Map<String, String> members) {
    Map<String, List<String>> peers = new HashMap<>();
    members.forEach((member, address) -> peers.put(member, List.of(address)));
    return bus.equals("jgroups")
        ? new JGroupsChannel(
            new LinkSettings(
                name,
                "bench",
                peers.get(name),
                peers,
                new ClusterKeys(keys).of(name).key(),
                JGROUPS_LEASE_MS))
        : BrokerFleet.channel(name, bus, keys, BrokerFleet.LEASE_MS, false);
  }
}
