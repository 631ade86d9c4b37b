package io.rulemaker.harness.lab;

import java.util.ArrayList;
import java.util.List;

/**
 * The networks of a lab, each with a switch and cables to the hosts. A network fault affects all
 * links of a host unless a 0-based link number is given.
 */
public final class LabNetwork {
  /** An unused MAC address; packets sent to it are lost. */
  private static final String UNUSED_MAC = "02:ff:ff:ff:ff:ff";

  private final Lab lab;
  private final LabPlan plan;

  LabNetwork(Lab lab) {
    this.lab = lab;
    plan = lab.plan();
  }

  /** Creates the switches and connects the client. Hosts are connected when they are powered on. */
  void build() throws LabException {
    String network = plan.namespace("switch");
    String client = plan.namespace(Lab.CLIENT);
    ip("netns", "add", network);
    for (int link = 0; link < plan.links(); link++) {
      String bridge = LabPlan.bridge(link);
      ip("-n", network, "link", "add", bridge, "type", "bridge", "forward_delay", "0");
      ip("-n", network, "link", "set", bridge, "up");
    }
    ip("netns", "add", client);
    ip(
        "link", "add", "eth0", "netns", client, "type", "veth", "peer", "name", "client", "netns",
        network);
    ip("-n", network, "link", "set", "client", "master", "switch", "up");
    ip("-n", client, "link", "set", "lo", "up");
    ip("-n", client, "address", "add", plan.clientAddress() + "/24", "dev", "eth0");
    ip("-n", client, "link", "set", "eth0", "up");
  }

  /** Disconnects all cables of a host, so that it loses the carrier on its links. */
  public void unplug(String host) throws LabException {
    for (int link = 0; link < plan.links(); link++) {
      unplug(host, link);
    }
  }

  public void unplug(String host, int link) throws LabException {
    setPort(host, link, false);
  }

  /** Connects all cables of a host again. */
  public void plug(String host) throws LabException {
    for (int link = 0; link < plan.links(); link++) {
      plug(host, link);
    }
  }

  public void plug(String host, int link) throws LabException {
    setPort(host, link, true);
  }

  private void setPort(String host, int link, boolean plugged) throws LabException {
    if (link < 0 || link >= plan.links()) {
      throw new LabException("invalid link " + link + ": expected 0 to " + (plan.links() - 1));
    }
    lab.setCablePlugged(host, link, plugged);
  }

  /**
   * Drops the packets from one host to another. Packets in the opposite direction are not affected.
   */
  public void cutOneWay(String from, String to) throws LabException {
    for (int link = 0; link < plan.links(); link++) {
      cutOneWay(from, to, link);
    }
  }

  /** Drops the packets from one host to another on one link. */
  public void cutOneWay(String from, String to, int link) throws LabException {
    blackhole(from, to, link, "replace");
  }

  /**
   * Drops all packets between two hosts. The client and the other hosts can still reach both hosts.
   */
  public void cut(String one, String other) throws LabException {
    cutOneWay(one, other);
    cutOneWay(other, one);
  }

  /** Drops all packets between the hosts in {@code side} and the remaining hosts. */
  public void partition(List<String> side) throws LabException {
    for (String host : side) {
      for (LabHost other : plan.hosts()) {
        if (!side.contains(other.name())) {
          cut(host, other.name());
        }
      }
    }
  }

  /** Removes all partitions and delays from the powered-on hosts and reconnects their cables. */
  public void heal() throws LabException {
    for (String host : plan.hostNames()) {
      if (lab.isOn(host)) {
        heal(host);
      }
    }
  }

  private void heal(String host) throws LabException {
    plug(host);
    for (int link = 0; link < plan.links(); link++) {
      for (String other : plan.hostsExcept(host)) {
        blackhole(host, other, link, "delete");
      }
      delay(host, link, "delete");
    }
  }

  /** Delays the outgoing packets of a host by the given number of milliseconds. */
  public void slowDown(String host, int milliseconds) throws LabException {
    for (int link = 0; link < plan.links(); link++) {
      LocalCommandRunner.Outcome outcome =
          delay(host, link, "replace", "netem", "delay", milliseconds + "ms");
      if (!outcome.succeeded()) {
        throw new LabException(
            "this kernel cannot delay packets (module sch_netem): " + outcome.lastLine());
      }
    }
  }

  private LocalCommandRunner.Outcome delay(
      String host, int link, String change, String... arguments) throws LabException {
    String namespace = plan.namespace(plan.host(host).name());
    List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", namespace));
    command.addAll(List.of("tc", "qdisc", change, "dev", LabPlan.device(link), "root"));
    command.addAll(List.of(arguments));
    return LocalCommandRunner.attempt(command.toArray(String[]::new));
  }

  /**
   * Starts or stops dropping the packets from one host to another on a link. {@code change} is
   * "replace" to start and "delete" to stop.
   */
  private void blackhole(String from, String to, int link, String change) throws LabException {
    LabHost target = plan.host(to);
    String namespace = plan.namespace(plan.host(from).name());
    // For guests, map the target's MAC to the sender's own port, so the bridge drops the frames.
    String command =
        plan.hasGuests()
            ? "bridge -n %s fdb %s %s dev tap%d master static sticky"
                .formatted(namespace, change, target.mac(link), link)
            : "ip -n %s neighbour %s %s dev %s lladdr %s nud permanent"
                .formatted(
                    namespace,
                    change,
                    plan.address(target, link),
                    LabPlan.device(link),
                    UNUSED_MAC);
    LocalCommandRunner.Outcome outcome = LocalCommandRunner.attempt(command.split(" "));
    // A delete fails harmlessly if the link was not cut.
    if (!outcome.succeeded() && !change.equals("delete")) {
      throw new LabException(
          "cannot isolate '" + from + "' from '" + to + "': " + outcome.lastLine());
    }
  }

  private static void ip(String... arguments) throws LabException {
    LocalCommandRunner.run(List.of("ip"), arguments);
  }
}
