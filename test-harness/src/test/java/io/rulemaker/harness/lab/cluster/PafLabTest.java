package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs PostgreSQL under the unmodified agent of PostgreSQL Automatic Failover (PAF). */
@Tag("long")
class PafLabTest {
  private static final String BIN = "/usr/lib/postgresql/15/bin";
  static final String ADDRESS = "10.77.0.100";

  /** Sets up a stopped primary on node1, and a copy of its data for the standby. */
  static final String CREATE_PRIMARY =
      """
      cd /var/lib/postgresql
      runuser -u postgres -- %s/initdb --no-sync -D paf
      printf '%%s\\n' "listen_addresses = '*'" "wal_keep_size = 64MB" "shared_buffers = 16MB" \
        >> paf/postgresql.conf
      echo "host replication all $(hostname) reject" >> paf/pg_hba.conf
      echo "host replication all %s/32 reject" >> paf/pg_hba.conf
      echo "host all,replication all 10.77.0.0/24 trust" >> paf/pg_hba.conf
      tar -cf /shared/paf.tar paf
      """
          .formatted(BIN, ADDRESS);

  static final String CREATE_STANDBY =
      """
      cd /var/lib/postgresql
      tar -xpf /shared/paf.tar
      sed -i "s/ node1 reject/ $(hostname) reject/" paf/pg_hba.conf
      runuser -u postgres -- touch paf/standby.signal
      runuser -u postgres -- %1$s/pg_ctl -D paf -o '-k /tmp' -l /dev/null start
      runuser -u postgres -- %1$s/pg_ctl -D paf stop
      """
          .formatted(BIN);

  static final String CONNECT =
      """
      install -d -o postgres /run/postgresql
      echo "primary_conninfo = 'host=%s application_name=$(hostname)'" \
        >> /var/lib/postgresql/paf/postgresql.conf
      """
          .formatted(ADDRESS);

  static final String CONFIGURATION =
      """
      primitive power stonith:fence_lab
      primitive db ocf:heartbeat:pgsqlms params bindir=%s pgdata=/var/lib/postgresql/paf \
        op start timeout=60s op stop timeout=60s op promote timeout=60s op demote timeout=120s \
        op notify timeout=60s op monitor interval=4s timeout=30s role=Promoted \
        op monitor interval=5s timeout=30s role=Unpromoted
      clone dbs db meta promotable=true notify=true
      primitive address ocf:heartbeat:IPaddr2 params ip=%s cidr_netmask=24
      colocation address-with-primary inf: address dbs:Promoted
      order promote-then-address dbs:promote address:start symmetrical=false
      order demote-then-address dbs:demote address:stop symmetrical=false
      property stonith-action=off
      """
          .formatted(BIN, ADDRESS);

  @Test
  void rowsSurviveSwitchoverAndFailureOfPrimary() throws LabException {
    try (LiveCluster cluster =
        LiveCluster.start(
            "paf",
            LabPlan.numbered(2),
            "/usr/lib/ocf/resource.d/heartbeat/pgsqlms",
            BIN + "/pg_ctl")) {
      Lab lab = cluster.lab();
      lab.script("node1", CREATE_PRIMARY + CONNECT);
      lab.script("node2", CREATE_STANDBY + CONNECT);
      cluster.load("node1", CONFIGURATION);
      awaitPrimary(cluster, "node1");
      sql(lab, ADDRESS, "create table orders (id int)");
      insertAndReplicate(cluster, 1, "node2");

      cluster.command("node1", "resource", "move", "dbs", "node2", "--promoted");
      awaitPrimary(cluster, "node2");
      cluster.command("node1", "resource", "clear", "dbs");
      insertAndReplicate(cluster, 2, "node1");
      assertEquals("[]", cluster.status().path("failures").toString());
      assertEquals(0, cluster.status().path("fencings").size());

      lab.powerOff("node2");
      awaitPrimary(cluster, "node1");
      assertTrue(cluster.status().path("fencings").size() > 0);
      sql(lab, ADDRESS, "insert into orders values (3)");
      assertEquals("1\n2\n3", sql(lab, ADDRESS, "select id from orders order by id"));
    }
  }

  private static void awaitPrimary(LiveCluster cluster, String host) throws LabException {
    Lab lab = cluster.lab();
    String query = "select current_setting('primary_conninfo') where not pg_is_in_recovery()";
    cluster.await(host + " is the primary", () -> sql(lab, ADDRESS, query).endsWith(host));
    cluster.settle();
  }

  /** Writes a row, and waits until the standby has it and the agent allows its promotion. */
  private static void insertAndReplicate(LiveCluster cluster, int id, String standby)
      throws LabException {
    Lab lab = cluster.lab();
    String address = lab.plan().host(standby).address();
    sql(lab, ADDRESS, "insert into orders values (" + id + ")");
    cluster.await(
        standby + " has the row",
        () -> !sql(lab, address, "select id from orders where id = " + id).isEmpty());
    String score = "/var/lib/rulemaker/tools/crm_attribute -N " + standby + " -n master-db -G -q";
    cluster.await(standby + " can be promoted", () -> lab.script(standby, score).equals("1000\n"));
  }

  static String sql(Lab lab, String address, String statement) throws LabException {
    String server = "postgresql://postgres@" + address + "?connect_timeout=5";
    return lab.run(Lab.CLIENT, "psql", "-Atc", statement, server).strip();
  }
}
