package io.rulemaker.harness.lab.failover;

import io.rulemaker.harness.lab.Guests;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.failover.WritingClient.Protocol;
import java.util.List;
import java.util.Locale;

/**
 * A two-member cluster with a stateful service. The class path resource {@code NAME.sh} prepares
 * the guests, and {@code NAME.crm} configures the cluster.
 */
public enum FailoverSetup {
  /** MariaDB on DRBD with its fence handlers, power fencing, and a load balancer probe. */
  DRBD(List.of(new LabHost("lqi1ecmy01", "10.0.1.4"), new LabHost("lqi1ecmy02", "10.0.1.5"))),
  /** NFS on LVM over iSCSI, with {@code fence_scsi}. The storage host has no vote. */
  SCSI(
      List.of(
          new LabHost("node1", "10.77.0.1"),
          new LabHost("node2", "10.77.0.2"),
          new LabHost("storage", "10.77.0.3", true))),
  /** A file system on a shared disk, with SBD on a second shared disk. */
  SBD(LabPlan.numbered(2)),
  /** A file system on a shared disk, with softdog and a witness. */
  WATCHDOG(LabPlan.numbered(2));

  /**
   * A shell command that opens a MariaDB session. Like a load balancer, the command connects only
   * if the host answers the health probe.
   */
  private static final String DATABASE_CLIENT =
      "socat -u /dev/null TCP:$0:61000,connect-timeout=1 && exec mariadb --no-defaults"
          + " --host=$0 --connect-timeout=3 --skip-reconnect --unbuffered --skip-column-names lab";

  /**
   * SQL that inserts a row and identifies the server process by its start time, which MariaDB
   * stores in the upper bits of {@code UUID_SHORT()}.
   */
  private static final String DATABASE_REQUEST =
      "INSERT INTO journal VALUES (%d); SELECT UUID_SHORT() >> 24;";

  private final List<LabHost> hosts;

  FailoverSetup(List<LabHost> hosts) {
    this.hosts = hosts;
  }

  /** Returns all guests: the two members, then the storage host if there is one. */
  List<LabHost> hosts() {
    return hosts;
  }

  List<LabHost> members() {
    return hosts.subList(0, 2);
  }

  List<LabHost> storageHosts() {
    return hosts.subList(2, hosts.size());
  }

  /**
   * Returns the hosts on which the user-visible outage is measured: the storage host in the SCSI
   * setup, where it is also the NFS client, and the members otherwise.
   */
  List<LabHost> frontEnds() {
    return this == SCSI ? storageHosts() : members();
  }

  /** Returns whether fencing only cuts off storage, so that a fenced node needs a manual reboot. */
  boolean needsRebootAfterFencing() {
    return this == SCSI;
  }

  /**
   * Returns the protocol for writing to a host. Except in the DRBD setup, writes use the management
   * link, so that they still reach a host that is isolated from the cluster network.
   */
  Protocol protocol(Lab lab, LabHost host) throws LabException {
    if (this == DRBD) {
      List<String> command = List.of("sh", "-c", DATABASE_CLIENT, host.address());
      return new Protocol(lab.inside(Lab.CLIENT, command), DATABASE_REQUEST);
    }
    String journal = "TCP:" + Guests.MANAGEMENT_ADDRESS + ":7000,connect-timeout=1";
    String namespace = lab.plan().namespace(host.name());
    return new Protocol(List.of("ip", "netns", "exec", namespace, "socat", "-", journal), "%d");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
