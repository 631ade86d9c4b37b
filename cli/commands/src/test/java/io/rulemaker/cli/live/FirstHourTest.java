package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import io.rulemaker.controller.port.PeerLink;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the messages that an operator sees for common problems with a new cluster. See also {@code
 * scenarios/fixed-parameter} and {@code scenarios/first-hour} for recovery from these problems, and
 * {@code AgentLogTest} for agent output.
 */
class FirstHourTest extends LiveConnectionTest {
  private static final String STATE =
      "<node_state id=\"%s\" uname=\"n%s\" in_ccm=\"true\" crmd=\"online\" join=\"member\""
          + " expected=\"member\">%s</node_state>";

  @TempDir Path directory;

  private static final String LEAVING =
      "<transient_attributes id=\"2\"><instance_attributes id=\"status-2\"><nvpair id=\"s\""
          + " name=\"shutdown\" value=\"1795000000\"/></instance_attributes>"
          + "</transient_attributes>";

  private static String running(String id, String agent, int rc) {
    return ("<lrm id=\"1\"><lrm_resources><lrm_resource id=\"ID\" AGENT><lrm_rsc_op"
            + " id=\"ID_last_0\" operation_key=\"ID_OP_0\" operation=\"OP\""
            + " transition-key=\"2:3:0:1\" transition-magic=\"0:RC;2:3:0:1\" call-id=\"7\""
            + " rc-code=\"RC\" op-status=\"0\" interval=\"0\" last-rc-change=\"1795000000\""
            + " exec-time=\"20\" queue-time=\"0\"/></lrm_resource></lrm_resources></lrm>")
        .replace("ID", id)
        .replace("AGENT", agent)
        .replace("OP", rc == 0 ? "start" : "stop")
        .replace("RC", Integer.toString(rc));
  }

  private void statusOf(String... states) {
    String configuration =
        FakeCluster.DOCUMENT.substring(0, FakeCluster.DOCUMENT.indexOf("<status>"));
    cluster.cib =
        FakeCluster.read(configuration + "<status>" + String.join("", states) + "</status></cib>");
  }

  /** The follow-up commands suggested by {@code cluster init} can be run exactly as printed. */
  @Test
  void initSuggestsCommandsWithCustomConfigPath() throws IOException {
    Path config = directory.resolve("node.yaml");
    String[] init = {
      "cluster",
      "init",
      "demo",
      "s1=127.0.0.1:7800",
      "--node",
      "s1",
      "--data",
      directory.resolve("data").toString(),
      "--config",
      config.toString()
    };
    StringWriter out = new StringWriter();
    assertEquals(0, Main.run(init, new Console(new PrintWriter(out), new PrintWriter(out))));
    assertTrue(out.toString().contains(" node run --config " + config), out.toString());
    assertTrue(out.toString().contains(" cluster invite --config " + config), out.toString());
    assertFalse(out.toString().contains("systemctl"), "the systemd unit uses another node.yaml");
    String document = "";
    try (var files = Files.walk(directory.resolve("data"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        document += Files.readString(file);
      }
    }
    assertTrue(document.contains("name=\"resource-stickiness\" value=\"1\""), document);
    assertTrue(document.contains("name=\"migration-threshold\" value=\"3\""), document);
  }

  @Test
  void errorWithoutNodeServiceNamesNextStep() throws IOException {
    Path config = directory.resolve("node.yaml");
    String error = MemberOptions.noService(config);
    assertTrue(error.startsWith("cannot connect to the node service"), error);
    assertTrue(error.contains("'rulemaker cluster init'") && error.contains("witness"), error);

    error = MemberOptions.noService(Files.createFile(config));
    assertTrue(error.contains("'systemctl enable --now rulemaker'"), error);
  }

  @Test
  void statusShowsMembersThatAreNotConnected() {
    cluster.links.add(
        new PeerLink("web2", 0, "127.0.1.1:7800", false, 1_795_000_000_000L, "refused"));
    assertTrue(ok("status").contains("Waiting for: web2 (127.0.1.1:7800): refused"));
  }

  @Test
  void waitReportsResourceThatFailedToStart() {
    cluster.carriesOut = true;
    cluster.failing.add("fresh_start_0@n1=5");
    cluster.failing.add("fresh_start_0@n2=5");
    cluster.failing.add("fresh_start_0@n3=5");
    int code = run("configure", "primitive", "fresh", "ocf:heartbeat:Dummy", "--wait");
    assertEquals(1, code, errors + output);
    assertTrue(errors.contains("fresh"), errors);
  }

  @Test
  void warnsAboutResourceWithoutMonitor() {
    ok("configure", "primitive", "nginx", "systemd:nginx");
    assertTrue(
        errors.contains("no monitor operation: failures of this resource will not be detected"),
        errors);
    assertTrue(ok("verify").contains("<primitive id=\"nginx\">: no monitor"));
  }

  @Test
  void statusWarnsThatUnmanagedResourceDoesNotDelayShutdown() {
    String dummy = "class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"";
    statusOf(STATE.formatted(1, 1, ""), STATE.formatted(2, 2, running("db", dummy, 0) + LEAVING));
    ok("resource", "unmanage", "db");
    String status = ok("status");
    assertTrue(status.contains("n2 is shutting down without stopping db"), status);
  }

  @Test
  void statusNamesResourceThatBlocksNodeShutdown() {
    String dummy = "class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"";
    statusOf(STATE.formatted(1, 1, ""), STATE.formatted(2, 2, running("db", dummy, 1) + LEAVING));
    String status = ok("status");
    assertTrue(status.contains("Shutdown of n2 is waiting for db"), status);
    assertTrue(status.contains("'rulemaker resource cleanup db n2'"), status);
  }

  @Test
  void doesNotReportDeletedCloneAsMultipleActive() {
    String dummy = "class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"";
    statusOf(
        STATE.formatted(1, 1, running("deleted", dummy, 0)),
        STATE.formatted(2, 2, running("deleted", dummy, 0)));
    String status = ok("status");
    assertTrue(status.contains("deleted"), status);
    assertFalse(status.contains("active on several nodes"), status);
  }

  @Test
  void statusSuggestsDisablingServiceFoundOnMultipleNodes() {
    String dummy = "class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"";
    statusOf(
        STATE.formatted(1, 1, running("db", dummy, 0)),
        STATE.formatted(2, 2, running("db", dummy, 0)));
    String status = ok("status");
    assertTrue(status.contains("db was active on several nodes [n1, n2]"), status);
    assertTrue(status.contains("systemctl disable"), status);
  }
}
