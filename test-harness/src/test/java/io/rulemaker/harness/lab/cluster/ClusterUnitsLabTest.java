package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Controls the local node with pcs and crmsh, through the units of {@code rulemaker-commands}. */
@Tag("long")
class ClusterUnitsLabTest {
  private static final String HOST = "node1";
  private static final Path PACKAGING = Path.of("../cli/dist/src/main/packaging");
  private static final String UNITS = "/lib/systemd/system/";
  private static final String GUARD = "/usr/lib/rulemaker-commands/shell-guard";
  private static final String STATE = "/run/resource-agents/Dummy-r.state";

  /** crmsh 4.4 reaches even the local node with ssh. No lab host may run the real sbd here. */
  private static final String INSTALL =
      """
      ln -s /usr/local/bin/rulemaker /usr/bin
      printf '#!/bin/bash\\nsh -c "${@: -1}"\\n' > /usr/bin/ssh
      printf '#!/bin/sh\\ntouch /run/sbd-started\\n' > /usr/sbin/sbd
      systemctl daemon-reload
      systemctl enable sbd
      rulemaker cluster init demo node1=10.77.0.1
      systemctl start rulemaker
      """;

  private static LiveCluster cluster;
  private static Lab lab;

  @BeforeAll
  static void install() throws LabException, IOException {
    cluster =
        LiveCluster.bare("units", LabPlan.numbered(1), "systemctl", "pcs", "crm", "/usr/sbin/sbd");
    lab = cluster.lab();
    lab.useSystemd(HOST);
    copy("rulemaker.service", UNITS + "rulemaker.service");
    run(INSTALL);
    cluster.settle();
    cluster.installTools(HOST);
    run("mkdir -p %srulemaker.service.d %<ssbd.service.d".formatted(UNITS));
    copy("commands/pacemaker.service", UNITS + "pacemaker.service");
    copy("commands/pacemaker.service", UNITS + "corosync.service");
    copy("commands/pacemaker.conf", UNITS + "rulemaker.service.d/pacemaker.conf");
    copy("commands/sbd.conf", UNITS + "sbd.service.d/rulemaker.conf");
    run("mkdir -p /usr/lib/rulemaker-commands");
    copy("commands/shell-guard", GUARD);
    run("chmod 755 " + GUARD);
    copy("postinst-commands", "/root/postinst");
    run("sh /root/postinst configure");
    cluster.load(HOST, "primitive r ocf:heartbeat:Dummy\nproperty stonith-enabled=false\n");
  }

  private static void copy(String file, String target) throws LabException, IOException {
    lab.write(HOST, target, "644", Files.readString(PACKAGING.resolve(file)));
  }

  @AfterAll
  static void down() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @BeforeEach
  void start() throws LabException {
    run("systemctl start rulemaker");
    cluster.settle();
    awaitAll("active");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pcs cluster %s", "crm cluster %s", "systemctl %s pacemaker"})
  void stopsStartsEnablesAndDisablesTheService(String command) throws LabException {
    assertTrue(exists(STATE));
    // Without --force, pcs does not stop a node on which the quorum depends.
    run(command.formatted(command.startsWith("pcs") ? "stop --force" : "stop"));
    assertEquals("inactive", query("is-active rulemaker"));
    assertFalse(exists(STATE));

    run(command.formatted("start"));
    assertEquals("active", query("is-active rulemaker"));
    cluster.await("the resource starts", () -> exists(STATE));
    assertFalse(exists("/run/sbd-started"));

    run(command.formatted("enable"));
    assertEquals("enabled enabled enabled", query("is-enabled rulemaker pacemaker corosync"));
    run(command.formatted("disable"));
    assertEquals("disabled disabled disabled", query("is-enabled rulemaker pacemaker corosync"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "systemctl kill --kill-who=main --signal=KILL rulemaker",
        "systemctl restart rulemaker",
        "systemctl restart pacemaker"
      })
  void serviceAndUnitsReturn(String command) throws LabException {
    String before = query("show -P MainPID rulemaker");
    run(command);
    cluster.await(
        "a new process runs", () -> !query("show -P MainPID rulemaker").matches("0|" + before));
    awaitAll("active");
    assertNotEquals(before, query("show -P MainPID rulemaker"));
  }

  @Test
  void unitsFollowServiceThatExitsOrCannotStart() throws LabException {
    run("rulemaker cluster leave --force");
    awaitAll("inactive");

    run("mv /etc/rulemaker/node.yaml /root");
    boolean started = lab.attempt(HOST, "pcs", "cluster", "start").succeeded();
    run("mv /root/node.yaml /etc/rulemaker");
    assertFalse(started);
  }

  @Test
  void restoreOfBackupFailsWithARemedyThatWorks() throws LabException {
    run("pcs property set batch-limit=17");
    cluster.await(
        "the backup has the change",
        () ->
            exitsWithZero(
                "pcs config backup | tee /root/backup | tar -xjO cib.xml | grep batch-l"));
    run("pcs property set batch-limit=3; systemctl stop rulemaker");
    awaitAll("inactive");

    assertRefused("pcs config restore --local /root/backup", "rulemaker configure replace cib.xml");

    start();
    run("cd /root; tar -xjf backup cib.xml; rulemaker configure replace cib.xml");
    assertEquals("17", run("rulemaker property get batch-limit").strip());
  }

  @ParameterizedTest
  @CsvSource({
    "pcs --debug cluster kill, systemctl kill",
    "pcs cluster uidgid add uid=nobody, socket-group",
    "pcs config checkpoint, rulemaker configure history",
    "crm -F corosync set totem.token 9000, loss-detection",
    "pcs --request-timeout 5 cluster destroy, rulemaker cluster destroy"
  })
  void refusesCommandThatWouldHaveNoEffect(String command, String remedy) throws LabException {
    assertRefused(command, remedy);
    assertEquals("active", query("is-active rulemaker"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"pcs config restore --help", "pcs config", "pcs cluster uidgid"})
  void runsSimilarCommandThatWorks(String command) throws LabException {
    assertTrue(exitsWithZero(command));
  }

  private static void assertRefused(String command, String remedy) throws LabException {
    String output = run(command + " 2>&1 && echo succeeded || echo refused").strip();
    assertTrue(output.endsWith("refused") && output.contains(remedy), output);
  }

  private static boolean exitsWithZero(String script) throws LabException {
    return lab.attempt(HOST, "sh", "-c", script).succeeded();
  }

  private static void awaitAll(String state) throws LabException {
    String all = String.join(" ", state, state, state);
    cluster.await(all, () -> query("is-active rulemaker pacemaker corosync").equals(all));
  }

  private static String query(String arguments) throws LabException {
    return run("echo $(systemctl " + arguments + ")").strip();
  }

  private static boolean exists(String file) throws LabException {
    return lab.attempt(HOST, "test", "-e", file).succeeded();
  }

  private static String run(String script) throws LabException {
    return lab.script(HOST, script);
  }
}
