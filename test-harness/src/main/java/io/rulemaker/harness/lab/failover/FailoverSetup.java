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
   * A database client that, like a load balancer, connects only to a host that answers the health
   * probe.
   */
  private static final String DATABASE_CLIENT =
      "socat -u /dev/null TCP:$0:61000,connect-timeout=1 && exec mariadb --no-defaults"
          + " --host=$0 --connect-timeout=3 --skip-reconnect --unbuffered --skip-column-names lab";

  /**
   * Inserts a row and returns the server's start time, which is held in the upper bits of a short
   * UUID.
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
   * Returns the hosts on which the user-visible outage is measured: the NFS client in the SCSI
   * setup, and the members otherwise.
   */
  List<LabHost> frontEnds() {
    return this == SCSI ? storageHosts() : members();
  }

  /** Returns whether a fenced node stays up without its storage until an operator reboots it. */
  boolean needsRebootAfterFencing() {
    return this == SCSI;
  }

  /**
   * Returns the protocol for writing to a host. Journals are reached over the management link, so
   * an isolated host keeps receiving writes for as long as its disk accepts them.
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
