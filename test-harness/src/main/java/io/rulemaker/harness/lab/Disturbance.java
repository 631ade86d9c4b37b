package io.rulemaker.harness.lab;

import java.util.ArrayList;
import java.util.List;

/**
 * Injects brief disturbances into a lab. Each method returns when its disturbance has ended. The
 * packet filters need the package nftables.
 */
public record Disturbance(Lab lab) {
  /** Stops all processes of a host for a time, as a snapshot of a virtual machine does. */
  public void pause(String host, long durationMs) throws LabException {
    List<String> power = lab.powerLog();
    long endNs = System.nanoTime() + durationMs * 1_000_000;
    lab.faults().freeze(host);
    try {
      Lab.pause(Math.max(0, (endNs - System.nanoTime()) / 1_000_000));
    } finally {
      thaw(host, power);
    }
  }

  /** A host that was fenced during its pause has no processes to resume. */
  private void thaw(String host, List<String> powerBefore) throws LabException {
    try {
      lab.faults().thaw(host);
    } catch (LabException e) {
      if (lab.isOn(host) && powerBefore.equals(lab.powerLog())) {
        throw e;
      }
    }
  }

  /** Drops all packets from and to a host, on all links. */
  public void blackout(String host, long durationMs) throws LabException {
    drop(addresses(List.of(host)), durationMs);
  }

  /** Takes the switch ports of hosts down, so that their interfaces lose the carrier. */
  public void loseCarrier(List<String> hosts, long durationMs) throws LabException {
    StringBuilder ports = new StringBuilder();
    for (String host : hosts) {
      for (int link = 0; link < lab.plan().links(); link++) {
        ports.append(' ').append(lab.plan().port(lab.plan().host(host), link));
      }
    }
    // One process runs all commands, so that its start does not prolong the outage.
    runIn(
        "switch",
        "sh",
        "-c",
        "{ sleep 0.1; printf 'link set %s down\\n' $1; sleep $2; printf 'link set %s up\\n' $1; }"
            + " | ip -batch -",
        "sh",
        ports.toString(),
        String.valueOf(durationMs / 1000.0));
  }

  /** Drops all packets from and to any host, on all links. */
  public void failSwitch(long durationMs) throws LabException {
    drop(addresses(lab.plan().hostNames()), durationMs);
  }

  /** Drops all packets from and to the given IPv4 addresses in the switch. */
  public void drop(List<String> addresses, long durationMs) throws LabException {
    filter(
        "switch",
        "bridge",
        "type filter hook forward priority 0; ip saddr @hosts drop; ip daddr @hosts drop;",
        addresses,
        durationMs);
  }

  /** Makes a host's firewall answer TCP packets with resets, and drop all other packets. */
  public void reject(String host, long durationMs) throws LabException {
    filter(
        host,
        "ip",
        "type filter hook input priority 0; iif lo accept;"
            + " ip daddr @hosts meta l4proto tcp reject with tcp reset; ip daddr @hosts drop;",
        addresses(List.of(host)),
        durationMs);
  }

  /** Resets all established TCP connections of a host. */
  public void resetConnections(String host) throws LabException {
    if (runIn(host, "ss", "--kill", "--no-header", "--tcp", "state", "established").isBlank()) {
      throw new LabException(
          "reset no connection of host '%s': it has none, or the kernel lacks INET_DIAG_DESTROY"
              .formatted(host));
    }
  }

  private List<String> addresses(List<String> hosts) throws LabException {
    List<String> addresses = new ArrayList<>();
    for (String host : hosts) {
      for (int link = 0; link < lab.plan().links(); link++) {
        addresses.add(lab.plan().address(lab.plan().host(host), link));
      }
    }
    return addresses;
  }

  /** The kernel expires the addresses, so the duration is exact even on a busy machine. */
  private void filter(
      String where, String family, String chain, List<String> addresses, long durationMs)
      throws LabException {
    String table = family + " disturbance";
    runIn(
        where,
        "nft",
        "table %s { set hosts { type ipv4_addr; timeout %sms; }; chain filter { %s }; }"
            .formatted(table, durationMs, chain));
    try {
      runIn(
          where,
          "nft",
          "add element %s hosts { %s }".formatted(table, String.join(",", addresses)));
      Lab.pause(durationMs);
    } finally {
      runIn(where, "nft", "delete table " + table);
    }
  }

  private String runIn(String where, String... command) throws LabException {
    return LocalCommandRunner.run(
        List.of("ip", "netns", "exec", lab.plan().namespace(where)), command);
  }
}
