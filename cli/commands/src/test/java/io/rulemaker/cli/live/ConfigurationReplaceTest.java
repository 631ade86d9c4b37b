package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.leader.replication.Housekeeping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code configure replace} on a cluster that adds its own entries to the configuration on
 * every change.
 */
class ConfigurationReplaceTest extends LiveConnectionTest {
  @TempDir Path directory;

  @BeforeEach
  void declareCluster() throws IOException {
    cluster.carriesOut = true;
    cluster.housekeeping =
        it -> Housekeeping.complete(it, cluster.members, false, "demo", ZoneId.of("UTC"));
    write("a-groups.crm", "group web vip\nproperty stonith-enabled=false");
    write("resources/vip.crm", "primitive vip IPaddr2 params ip=10.0.0.1 op monitor interval=10s");
    write("db.xml", "<primitive id='db' class='ocf' provider='heartbeat' type='Dummy'/>");
    write("README.md", "Not a configuration.");
    write(".git/old.crm", "primitive hidden Dummy");
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  private String[] replace(String... options) {
    return Stream.concat(
            Stream.of("configure", "replace", directory.toString()), Stream.of(options))
        .toArray(String[]::new);
  }

  @Test
  void appliesConfigurationAndPoliciesAsOneIdempotentChange() throws IOException {
    write("site.drl", "package site;\n");
    ok(replace("--dry-run"));
    assertTrue(output.matches("(?s).*\n-clone ms .*\\* Stop +apache.*single failure.*"), output);
    assertFalse(output.matches("(?s).*after: [^\n]*apache.*"), "a deleted service is no outage");
    assertEquals("Replaced the configuration with " + directory + "\n", ok(replace()));
    onlyCommand(Command.ChangeConfiguration.class);
    assertTrue(section("policies").contains("site.drl"));
    assertEquals(List.of("db", "vip"), primitives());

    String applied = cluster.text();
    assertTrue(ok(replace()).contains("Nothing to change"), output);
    ok(replace("--check"));
    assertEquals(applied, cluster.text());
  }

  private List<String> primitives() {
    return Cibs.configuration(cluster.cib).descendants("primitive").stream()
        .map(each -> each.id())
        .sorted()
        .toList();
  }

  @Test
  void checkReportsDriftWithoutRepairingIt() throws IOException {
    write("site.drl", "package site;\n");
    ok(replace());
    ok("property", "set", "batch-limit=3");
    Files.delete(directory.resolve("site.drl"));
    String drifted = cluster.text();

    refused(ExitCodes.PROBLEM_FOUND, replace("--check"));
    assertTrue(output.matches("(?s).*\n-[^\n]*batch-limit=3.*\n-policy site.drl\n.*"), output);
    assertEquals(drifted, cluster.text());

    ok(replace());
    assertFalse(cluster.text().contains("batch-limit") || cluster.text().contains("site.drl"));
  }

  @Test
  void executorsAndOptionOrderAreNotReportedAsDrift() throws IOException {
    ok(replace());
    ok(
        "configure",
        "load",
        "--force",
        """
        <configuration>
          <nodes><node id="e1" uname="e1" type="remote"/></nodes>
        </configuration>""");
    ok("property", "set", "batch-limit=3");
    write("0.crm", "property batch-limit=3");
    ok(replace("--check"));

    String noResources = directory.resolve("0.crm").toString();
    refused(ExitCodes.BAD_CONFIGURATION, "configure", "replace", noResources);
    assertTrue(errors.contains("remove all 2 resources"), errors);
  }

  @Test
  void savedConfigurationShowsNoDrift(@TempDir Path other) {
    ok("configure", "rsc_defaults", "resource-stickiness=1");
    for (String form : List.of("crmsh", "xml")) {
      String file = other.resolve("saved." + form).toString();
      ok("configure", "save", form, file);
      ok("configure", "replace", "--check", file);
    }
  }

  @Test
  void dryRunReportsEffectOnFaultTolerance() throws IOException {
    write("nodes.crm", "node 1: n1\nnode 2: n2\nnode 3: n3");
    cluster.begin(directory.resolve("nodes.crm"), cluster.members);
    write("fence.crm", "primitive f stonith:fence_x params pcmk_host_list=n1,n2,n3");
    write("a-groups.crm", "group web vip\nproperty stonith-enabled=true");
    ok(replace());
    write("pin.crm", "location no2 web -inf: n2\nlocation no3 web -inf: n3");
    String before = verdictOfSurvive();
    String plan = ok(replace("--dry-run"));
    ok(replace());
    String after = verdictOfSurvive();
    assertNotEquals(before, after);
    assertTrue(plan.contains("  before: " + before + "\n  after:  " + after + "\n"), plan + after);
  }

  private String verdictOfSurvive() {
    run("survive", "--live");
    return output.replaceFirst("(?s).*Survives any single failure: ([^\n]*).*", "$1");
  }

  @Test
  void reportsInvalidFileByNameWithoutApplyingAnyChange() throws IOException {
    write("z.crm", "\ngroup g");
    assertTrue(
        refused(ExitCodes.USAGE, replace()).contains("line 2 of " + directory.resolve("z.crm")),
        errors);
    write("z.crm", "group web db");
    assertTrue(refused(ExitCodes.EXISTS, replace()).matches("(?s).*z.crm.*a-groups.crm.*"), errors);
    write("z.crm", "");
    write("bad.drl", "rule without end");
    assertTrue(refused(ExitCodes.BAD_CONFIGURATION, replace()).contains("bad.drl"), errors);
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void deletesOmittedPoliciesOnlyIfInputCanListThem(@TempDir Path other) throws IOException {
    write("site.drl", "package site;\n");
    ok(replace());
    String crmsh = other.resolve("saved.crm").toString();
    String xml = other.resolve("saved.xml").toString();
    ok("configure", "save", "crmsh", crmsh);
    ok("configure", "save", "xml", xml);
    write("later.drl", "package later;\n");
    ok(replace());

    ok("configure", "replace", crmsh);
    assertTrue(section("policies").contains("later.drl"));

    ok("configure", "replace", xml);
    assertFalse(section("policies").contains("later.drl"));
    assertTrue(section("policies").contains("site.drl"));
  }
}
