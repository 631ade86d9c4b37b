package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Verifies that changing or deleting running resources leaves no stale instance on any member or
 * executor. Uses real agents, whose monitors cannot detect an instance that was started with the
 * old parameters.
 */
@Tag("system")
class ChangesLabTest {
  private static final List<LabHost> HOSTS =
      List.of(
          new LabHost("c1", "192.168.7.1"),
          new LabHost("c2", "192.168.7.2"),
          new LabHost("x1", "192.168.7.11", true));
  private static final Pattern ADDRESS = Pattern.compile("inet 192\\.168\\.7\\.(1\\d\\d)/");
  private static LiveCluster cluster;

  @BeforeAll
  static void up() throws LabException {
    cluster =
        LiveCluster.startWithLongTimeout(
            "changes",
            HOSTS,
            "/usr/lib/ocf/resource.d/heartbeat/IPaddr2",
            "/usr/lib/ocf/resource.d/heartbeat/Filesystem");
  }

  @AfterAll
  static void down() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** Returns the last octets of the virtual addresses on all hosts. */
  private static Set<String> addresses() throws LabException {
    Set<String> found = new TreeSet<>();
    for (LabHost host : HOSTS) {
      Matcher line = ADDRESS.matcher(cluster.lab().run(host.name(), "ip", "-4", "addr"));
      while (line.find()) {
        found.add(line.group(1));
      }
    }
    return found;
  }

  private static boolean isMounted(String host, String directory) throws LabException {
    return cluster.lab().attempt(host, "mountpoint", "-q", directory).succeeded();
  }

  private static void change(String... words) throws LabException {
    cluster.command("c1", words);
  }

  private static void create(String id, String agent, String node, String... parameters)
      throws LabException {
    List<String> words = new ArrayList<>(List.of("configure", "primitive", id, agent));
    words.add("params");
    words.addAll(List.of(parameters));
    change(words.toArray(String[]::new));
    change("configure", "location", "place-" + id, id, "rule", "-inf:", "#uname", "ne", node);
  }

  @Test
  void leavesNoStaleInstanceAfterResourceIsChangedOrDeleted() throws LabException {
    change("property", "set", "stonith-enabled=false");
    String address = "ocf:heartbeat:IPaddr2";
    create("vip", address, "c2", "ip=192.168.7.101", "cidr_netmask=24", "nic=eth0");
    create("far", address, "x1", "ip=192.168.7.111", "cidr_netmask=24", "nic=eth0");
    create(
        "data",
        "ocf:heartbeat:Filesystem",
        "c2",
        "device=tmpfs",
        "directory=/srv/one",
        "fstype=tmpfs");
    cluster.await("both addresses are up", () -> addresses().equals(Set.of("101", "111")));
    cluster.await("the file system is mounted", () -> isMounted("c2", "/srv/one"));

    change("resource", "param", "vip", "ip=192.168.7.102");
    change("resource", "param", "far", "ip=192.168.7.112");
    change("resource", "param", "data", "directory=/srv/two");
    cluster.await("only the new addresses are up", () -> addresses().equals(Set.of("102", "112")));
    cluster.await("the new directory is mounted", () -> isMounted("c2", "/srv/two"));
    assertFalse(isMounted("c2", "/srv/one"));
    cluster.settle();

    // Change and delete resources while the cluster service on c2 is down.
    cluster.lab().faults().killService("c2");
    cluster.await(
        "c1 leads",
        () ->
            cluster.json("c1", "status", "--output-as=json").path("leader").asText().equals("c1"));
    change("resource", "param", "vip", "ip=192.168.7.103");
    change("configure", "delete", "data");
    assertTrue(isMounted("c2", "/srv/two"));
    cluster.lab().run("c2", "lab-service", "start");
    cluster.await(
        "only the newest addresses are up", () -> addresses().equals(Set.of("103", "112")));
    cluster.await("nothing is mounted", () -> !isMounted("c2", "/srv/two"));
    cluster.settle();

    change("configure", "delete", "vip");
    change("configure", "delete", "far");
    cluster.await("no address is left", () -> addresses().isEmpty());
    cluster.settle();
  }
}
