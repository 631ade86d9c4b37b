package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.ClusterProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that files, changes and the running cluster give a configuration the same meaning. */
class OneValidationTest extends LiveConnectionTest {
  private static final String NODES = "node 1: n1\nnode 2: n2\nproperty stonith-enabled=false\n";

  @TempDir Path files;

  @Test
  void rejectsARecurringStartOnEveryPath() throws IOException {
    String file = write("a.crm", NODES + "primitive a Dummy op start interval=60s");

    assertEquals(1, run("verify", "-x", file));
    assertTrue(output.contains("operation 'start' cannot recur"), output);
    assertTrue(refused(78, "configure", "load", file).contains("cannot recur"));
  }

  @Test
  void rejectsAResourceThatCannotRunOnEveryPath() throws IOException {
    String file = write("a.crm", NODES + "primitive a nagios:check_http");
    assertEquals(1, run("verify", "-x", file));
    assertTrue(refused(78, "configure", "load", file).contains("has an unsupported class"));
  }

  @Test
  void warnsAboutWhatTheUpgradeOfAnOldCibRemoves() {
    ok(
        "configure",
        "load",
        "<cib validate-with='pacemaker-2.5'><configuration><crm_config><cluster_property_set id='s'>"
            + "<nvpair id='p' name='notification-agent' value='/bin/true'/>"
            + "</cluster_property_set></crm_config></configuration></cib>");
    assertTrue(errors.contains("Ignored the obsolete setting 'notification-agent'"), errors);
  }

  /** Needs the schemas of the distribution. */
  @Test
  @Tag("system")
  void rejectsWhatTheSchemaOfTheLowLevelToolsRejects() throws IOException {
    String misspelled =
        "<rsc_colocation id='c' rsc='db' with-rsc='ms' with-role='Promoted' score='1'/>";

    assertTrue(refused(78, "configure", "load", misspelled).contains("with-role"));
    ok("configure", "load", "--force", misspelled);
    assertEquals(1, run("verify"));
    assertTrue(output.contains("<rsc_colocation id=\"c\">"), output);
  }

  @Test
  void rejectsDuplicateIdsEvenIfForced() throws IOException {
    String twice =
        "<clone id='c'><primitive id='a' class='lsb' type='a'><meta_attributes id='db'/></primitive>"
            + "</clone>";
    String before = cluster.text();

    String error = refused(78, "configure", "load", "--force", twice);

    assertTrue(error.contains("id 'db' is already used"), error);
    assertEquals(before, cluster.text());
  }

  @Test
  void writeThroughEitherNameOfAnOptionTakesEffect() throws IOException {
    ok("property", "set", "fencing-action=off");
    assertEquals("off", ok("property", "get", "stonith-action").strip());
    ok("property", "set", "stonith-action=reboot");
    assertEquals("reboot", fencingAction());
    ok(
        "configure",
        "load",
        "<crm_config><cluster_property_set id='s'><nvpair id='p' name='fencing-action' value='off'/>"
            + "</cluster_property_set></crm_config>");
    assertEquals("off", fencingAction());
    ok("property", "unset", "stonith-action");
    assertEquals(null, fencingAction());
  }

  @Test
  void rejectsDifferentValuesForTheTwoNamesOfAnOption() throws IOException {
    String file = write("a.crm", NODES + "property fencing-enabled=true");

    assertEquals(1, run("verify", "-x", file));
    assertTrue(refused(78, "configure", "load", "--force", file).contains("are the same option"));
    assertEquals(0, run("verify", "-x", write("b.crm", NODES + "property fencing-enabled=no")));
  }

  @Test
  void referenceToAValueCanGiveItAnotherName() throws IOException {
    ok(
        "configure",
        "load",
        write("a.crm", "primitive a Dummy params $role:x=Stopped meta @role:target-role"));

    assertTrue(ok("explain", "a").contains("target-role"), output);
  }

  @Test
  void savesTextAsACibThatTheLowLevelToolsAccept() throws IOException, CibException {
    Path saved = files.resolve("saved.xml");

    ok(
        "-f",
        write("a.crm", NODES + "primitive a ping"),
        "configure",
        "save",
        "xml",
        saved.toString());

    Element cib = CibReader.read(saved);
    assertEquals(
        List.of("pacemaker-3.9", "0"), List.of(cib.get("validate-with"), cib.get("epoch")));
    assertEquals("pacemaker", cib.descendants("primitive").get(0).get("provider"));
    assertEquals(Optional.empty(), CibSchema.violation(cib));
  }

  @Test
  void analyzesTheRunningClusterUnlessAFileIsGiven() throws IOException {
    assertEquals(ok("explain", "--live", "vip"), ok("explain", "vip"));
    assertEquals(ok("simulate", "--live"), ok("simulate"));
    String file = write("a.crm", NODES + "primitive a Dummy");
    assertEquals(ok("explain", "-x", file, "a"), ok("-f", file, "explain", "a"));
    assertEquals(ok("simulate", "-x", file), ok("-f", file, "simulate"));
    for (String command : List.of("verify", "simulate")) {
      assertTrue(refused(64, "-f", file, command, "-x", file).contains("only one of"), errors);
      assertTrue(refused(64, "-f", file, command, "--live").contains("only one of"), errors);
    }
  }

  @Test
  void commandGroupListsItsObjects() {
    for (String group : List.of("incident", "node", "resource", "ticket", "property")) {
      assertEquals(ok(group, "list"), ok(group));
      assertEquals(ok(group, "list", "--json"), ok(group, "--json"));
    }
    assertEquals(ok("configure", "show"), ok("configure"));
    assertTrue(ok("incident", "--help").contains("Commands:"), output);
    refused(64, "incident", "lsit");
  }

  @Test
  void warnsAboutACloneThatFollowsASingleResource() throws IOException {
    String resources =
        NODES + "primitive a Dummy\nprimitive b Dummy\nprimitive c Dummy\nclone k b\n";
    for (String limiting : List.of("inf: k a", "inf: c a k", "inf: ( k c ) a")) {
      String report = ok("verify", "-x", write("a.crm", resources + "colocation x " + limiting));
      assertTrue(report.contains("limits clone 'k' to one instance"), limiting + report);
    }
    for (String other :
        List.of("inf: a k", "100: k a", "inf: k a c", "inf: k a node-attribute=site")) {
      String report = ok("verify", "-x", write("a.crm", resources + "colocation x " + other));
      assertFalse(report.contains("limits clone"), other + report);
    }
  }

  @Test
  void mentionsMissingStickiness() {
    assertTrue(ok("verify").contains("resource-stickiness is not set"), output);
    ok("configure", "rsc_defaults", "resource-stickiness=1");
    assertFalse(ok("verify").contains("resource-stickiness"), output);
  }

  private String fencingAction() {
    return ClusterProperties.of(cluster.cib, 0).value("stonith-action");
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(files.resolve(name), text).toString();
  }

  @Test
  void knowsBothNamesOfFenceReaction() {
    ok("property", "set", "fencing-reaction=panic");
    assertEquals("panic", ok("property", "get", "fence-reaction").strip());
  }

  @Test
  void characterThatCannotBeStoredIsRejectedEvenWithForce() {
    String error = refused(78, "resource", "param", "db", "password=hunter\u0001", "--force");

    assertTrue(error.contains("U+0001") && !error.contains("hunter"), error);
    assertEquals(List.of(), cluster.receivedCommands);
    ok("resource", "param", "db", "motd=two\tcolumns\nand lines", "--force");
  }
}
