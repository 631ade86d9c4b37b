package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies on real hosts that every leader schedules with the same policies. */
@Tag("long")
class PolicyLabTest {
  private static final List<LabHost> HOSTS =
      List.of(
          new LabHost("p1", "192.168.8.1"),
          new LabHost("p2", "192.168.8.2"),
          new LabHost("p3", "192.168.8.3"));

  private static final String BAN_POLICY =
      """
      package site;
      import io.rulemaker.rules.fact.ConfiguredResource;
      import io.rulemaker.rules.place.NodeBan;
      rule "not there" when ConfiguredResource( $r : id )
      then insertLogical( new NodeBan( $r, "%s", "full" ) ); end
      """;

  /** An override conflicts with another file that overrides the same rule. */
  private static final String OVERRIDE =
      """
      package io.rulemaker.policies.place;
      rule "a resource active in one place prefers to stay there" enabled false when then end
      """;

  private static LiveCluster cluster;
  @TempDir Path directory;

  @BeforeAll
  static void up() throws LabException {
    cluster = LiveCluster.start("policies", HOSTS);
    cluster.command("p1", "property", "set", "stonith-enabled=false");
    cluster.command("p1", "configure", "primitive", "any", "ocf:heartbeat:Dummy");
    cluster.settle();
  }

  @AfterAll
  static void down() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  private void load(String host, String banned) throws Exception {
    Path file = Files.writeString(directory.resolve("site.drl"), BAN_POLICY.formatted(banned));
    cluster.command(host, "policy", "load", file.toString(), "--wait");
  }

  private static void awaitRunningOn(String node, String... hosts) throws LabException {
    for (String host : hosts) {
      cluster.await(
          host + " reports the resource on " + node,
          () -> cluster.nodesOn(host, "any").equals(Set.of(node)));
    }
  }

  private static void awaitPolicy(String banned, String... hosts) throws LabException {
    for (String host : hosts) {
      cluster.await(
          host + " has the policy that bans " + banned,
          () ->
              cluster.command(host, "policy", "list").contains("site.drl")
                  && cluster
                      .command(host, "policy", "show", "site.drl")
                      .equals(BAN_POLICY.formatted(banned)));
    }
  }

  @Test
  void usesSamePoliciesAfterLeaderChange() throws Exception {
    String leader = cluster.status().path("leader").asText();
    List<String> others =
        HOSTS.stream().map(LabHost::name).filter(name -> !name.equals(leader)).toList();
    String one = others.get(0);
    String two = others.get(1);
    load(one, one);
    awaitPolicy(one, leader, one, two);

    cluster.lab().faults().killService(leader);
    awaitRunningOn(two, one, two);
    awaitPolicy(one, one, two);

    load(two, two);
    awaitRunningOn(one, one, two);
    cluster.command(two, "configure", "undo", "--policies", "--wait");
    awaitRunningOn(two, one, two);

    assertRejectingMemberIsReported(leader, one, two);
  }

  /**
   * Verifies that a member that rejects the policies is reported. A conflicting local policy file
   * makes the member behave like a member of a different version.
   */
  private void assertRejectingMemberIsReported(String rejecting, String one, String two)
      throws LabException, IOException {
    Path override = Files.writeString(directory.resolve("override.drl"), OVERRIDE);
    cluster.command(one, "policy", "load", override.toString());
    String config =
        "mkdir /etc/rulemaker/own; echo 'policies: [/etc/rulemaker/own]' >>"
            + " /etc/rulemaker/node.yaml";
    cluster.lab().script(rejecting, config);
    cluster.lab().write(rejecting, "/etc/rulemaker/own/own.drl", "644", OVERRIDE);
    cluster.lab().run(rejecting, "lab-service", "start");
    for (String host : List.of(one, rejecting)) {
      cluster.await(
          host + " reports the rejection",
          () -> cluster.command(host, "status").contains("Policies REJECTED by " + rejecting));
    }
    Path file = Files.writeString(directory.resolve("site.drl"), BAN_POLICY.formatted(two));
    LabException refused =
        assertThrows(
            LabException.class, () -> cluster.command(one, "policy", "load", file.toString()));
    assertTrue(
        refused.getMessage().contains(rejecting + " cannot use these policies: "),
        refused::getMessage);
    awaitPolicy(one, rejecting, one, two);
    cluster.lab().run(rejecting, "rm", "/etc/rulemaker/own/own.drl");
    cluster.await(
        "the status shows no rejection",
        () -> !cluster.command(one, "status").contains("REJECTED"));
  }
}
