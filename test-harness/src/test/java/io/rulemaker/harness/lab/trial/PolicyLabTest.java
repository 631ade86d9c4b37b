package io.rulemaker.harness.lab.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import java.io.IOException;
import java.lang.management.ManagementFactory;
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

  private static final String NEVER =
      """
      package site;
      import io.rulemaker.rules.fact.ConfiguredResource;
      import io.rulemaker.rules.place.NodeBan;
      rule "not there" when ConfiguredResource( $r : id )
      then insertLogical( new NodeBan( $r, "%s", "full" ) ); end
      """;

  private static LiveCluster cluster;
  @TempDir Path directory;

  @BeforeAll
  static void up() throws LabException {
    cluster = LiveCluster.start("policies", HOSTS);
    cluster.command("p1", "configure", "property", "stonith-enabled=false");
    cluster.command("p1", "configure", "primitive", "any", "ocf:heartbeat:Dummy");
    cluster.settle();
  }

  @AfterAll
  static void down() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  private void load(String host, String banned, String... options) throws Exception {
    Path file = Files.writeString(directory.resolve("site.drl"), NEVER.formatted(banned));
    String option = options.length == 0 ? "--wait" : options[0];
    cluster.command(host, "policy", "load", file.toString(), option);
  }

  private static void isOnlyOn(String node, String... hosts) throws LabException {
    for (String host : hosts) {
      cluster.await(
          "any runs on " + node + ", as " + host + " knows",
          () -> cluster.nodesOn(host, "any").equals(Set.of(node)));
    }
  }

  private static void areEverywhere(String banned, String... hosts) throws LabException {
    for (String host : hosts) {
      cluster.await(
          "the policy of " + banned + " on " + host,
          () -> cluster.command(host, "policy", "show").equals(NEVER.formatted(banned)));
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
    areEverywhere(one, leader, one, two);

    cluster.lab().faults().killService(leader);
    isOnlyOn(two, one, two);
    areEverywhere(one, one, two);

    load(two, two);
    isOnlyOn(one, one, two);
    cluster.command(two, "policy", "rollback", "--wait");
    isOnlyOn(two, one, two);

    aMemberThatCannotUseThemIsNamed(leader, one, two);
  }

  /**
   * Verifies that a member that rejects the policies is reported. A conflicting local policy file
   * makes it behave like a member of a different version.
   */
  private void aMemberThatCannotUseThemIsNamed(String odd, String one, String two)
      throws LabException, IOException {
    String config =
        "mkdir /etc/rulemaker/own; echo 'policies: [/etc/rulemaker/own]' >>"
            + " /etc/rulemaker/node.yaml";
    cluster.lab().script(odd, config);
    cluster.lab().write(odd, "/etc/rulemaker/own/own.drl", "644", NEVER.formatted(one));
    cluster.lab().run(odd, "lab-service", "start");
    for (String host : List.of(one, odd)) {
      cluster.await(
          host + " names the member",
          () -> cluster.command(host, "status").contains("Policies REJECTED by " + odd));
    }
    Path file = Files.writeString(directory.resolve("site.drl"), NEVER.formatted(two));
    LabException refused =
        assertThrows(
            LabException.class, () -> cluster.command(one, "policy", "load", file.toString()));
    assertTrue(
        refused.getMessage().contains(odd + " cannot use these policies: "), refused::getMessage);
    areEverywhere(one, odd, one, two);
    cluster.lab().run(odd, "rm", "/etc/rulemaker/own/own.drl");
    cluster.await(
        "it is not named any more", () -> !cluster.command(one, "status").contains("REJECTED"));
  }

  @Test
  void showsEffectOfShadowPoliciesBeforeActivation() throws Exception {
    double busy = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    assumeTrue(
        busy < 2 * Runtime.getRuntime().availableProcessors(),
        "policies in shadow mode only get time that nobody else wants, and there is none");
    String home = cluster.nodesOf("any").iterator().next();
    load("p1", home, "--shadow");
    cluster.command("p1", "node", "attribute", "p1", "rack=7");
    for (LabHost host : HOSTS) {
      cluster.await(
          "the difference, on " + host.name(),
          () -> cluster.command(host.name(), "policy", "shadow").matches("(?s).*\\+ .* any .*"));
    }
    assertEquals(Set.of(home), cluster.nodesOf("any"));
    cluster.command("p2", "policy", "promote", "--wait");
    cluster.await("it left " + home, () -> !cluster.nodesOf("any").contains(home));
    cluster.command("p2", "policy", "remove", "site.drl", "--wait");
  }
}
