package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a three-node MariaDB Galera cluster under the unmodified {@code ocf:heartbeat:galera}. */
@Tag("long")
class GaleraLabTest {
  private static final long LIMIT_MS = 240_000;

  private static final String CREATE_DATABASE =
      """
      cat > /etc/mysql/galera.cnf << END
      [mysqld]
      binlog_format=row
      innodb_log_file_size=8M
      innodb_buffer_pool_size=16M
      wsrep_on=on
      wsrep_provider=/usr/lib/galera/libgalera_smm.so
      wsrep_provider_options=gcache.size=8M
      wsrep_cluster_address=gcomm://node1,node2,node3
      wsrep_node_address=%s
      END
      install -d -o mysql /var/lib/galera /var/log/mysql
      mariadb-install-db --defaults-file=/etc/mysql/galera.cnf --user=mysql \
        --datadir=/var/lib/galera --wsrep-on=off
      """;

  private static final String CONFIGURATION =
      """
      primitive power stonith:fence_lab
      primitive db ocf:heartbeat:galera params wsrep_cluster_address="gcomm://node1,node2,node3" \
        config=/etc/mysql/galera.cnf datadir=/var/lib/galera \
        op start timeout=120s op stop timeout=120s op promote timeout=300s op demote timeout=120s \
        op monitor interval=4s timeout=30s role=Promoted \
        op monitor interval=5s timeout=30s role=Unpromoted
      clone dbs db meta promotable=true promoted-max=3
      """;

  @Test
  void rowsSurviveNodeFailureAndRestartOfAllDatabases() throws LabException {
    try (LiveCluster cluster =
        LiveCluster.start(
            "galera",
            LabPlan.numbered(3),
            "/usr/lib/ocf/resource.d/heartbeat/galera",
            "/usr/lib/galera/libgalera_smm.so",
            "mariadbd",
            "rsync")) {
      Lab lab = cluster.lab();
      for (String host : lab.plan().hostNames()) {
        lab.script(host, CREATE_DATABASE.formatted(lab.plan().host(host).address()));
      }
      new RulemakerStack().load(lab, "node1", CONFIGURATION);
      awaitDatabases(cluster, "node1", "node2", "node3");
      sql(lab, "node1", "create database shop; create table shop.orders (id int primary key)");
      sql(lab, "node1", "insert into shop.orders values (1)");

      cluster.command("node2", "property", "set", "stonith-action=off");
      lab.powerOff("node1");
      awaitDatabases(cluster, "node2", "node3");
      sql(lab, "node2", "insert into shop.orders values (2)");
      lab.powerOn("node1");
      awaitDatabases(cluster, "node1", "node2", "node3");
      assertRowsOnEveryNode(lab);

      cluster.command("node1", "resource", "stop", "dbs");
      cluster.await("all databases stop", LIMIT_MS, () -> cluster.nodesOf("dbs").isEmpty());
      cluster.command("node1", "resource", "start", "dbs");
      awaitDatabases(cluster, "node1", "node2", "node3");
      assertRowsOnEveryNode(lab);
    }
  }

  /** Waits until the databases on these hosts form one Galera cluster, and nothing is pending. */
  private static void awaitDatabases(LiveCluster cluster, String... hosts) throws LabException {
    String query = "show status where variable_name in ('wsrep_cluster_size', 'wsrep_ready')";
    String expected = "wsrep_cluster_size\t" + hosts.length + "\nwsrep_ready\tON";
    for (String host : hosts) {
      cluster.await(
          host + " joins", LIMIT_MS, () -> sql(cluster.lab(), host, query).equals(expected));
    }
    cluster.settle();
  }

  private static void assertRowsOnEveryNode(Lab lab) throws LabException {
    for (String host : lab.plan().hostNames()) {
      String query = "set wsrep_sync_wait = 1; select id from shop.orders order by id";
      assertEquals("1\n2", sql(lab, host, query), host);
    }
  }

  private static String sql(Lab lab, String host, String statement) throws LabException {
    return lab.run(host, "mariadb", "-Ne", statement).strip();
  }
}
