package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the apache-vip example cluster with real processes: Apache behind a virtual address on two
 * hosts, tested from a separate client.
 */
@Tag("system")
class WebClusterLabTest {
  private static final String PAGE = "http://192.168.1.26/";
  private static LiveCluster cluster;

  @BeforeAll
  static void up() throws LabException {
    cluster =
        LiveCluster.start(
            "web",
            WebCluster.hosts(2),
            "apache2",
            "curl",
            "/usr/lib/ocf/resource.d/heartbeat/IPaddr2");
  }

  @AfterAll
  static void down() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void failsBackToPreferredNode() throws LabException, IOException {
    cluster.load("apache-vip/cluster-preferences.xml", UnaryOperator.identity());
    cluster.await("web1 serves", () -> cluster.page(PAGE).equals("hello web1"));
    cluster.lab().powerOff("web1");
    cluster.await("web2 serves", () -> cluster.page(PAGE).equals("hello web2"));
    cluster.lab().powerOn("web1");
    cluster.await("web1 serves again", () -> cluster.page(PAGE).equals("hello web1"));
    cluster.settle();
    assertEquals(Set.of("web1"), cluster.nodesOf("Cluster_VIP"));
  }
}
