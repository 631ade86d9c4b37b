package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the commands of the cloud-init example on hosts whose names differ from their node names,
 * and then {@code cluster setup} with a wiped, an added and a removed host.
 */
@Tag("long")
class CloudInitLabTest {
  private static final Path EXAMPLE = Path.of("../docs/automation/cloud-init.yaml");
  private static final List<String> THREE = List.of("vm3", "vm2", "vm1");
  private static final List<String> FOUR = List.of("vm1", "vm2", "vm3", "vm4");

  private static final String SETUP =
      "echo %s | rulemaker cluster setup demo --secret-file - --now --json s1=10.0.0.1 s2=10.0.0.2 s3=10.0.0.3"
          .formatted(AutomationExamples.SECRET);

  private static final String SETUP_FOUR = SETUP + " s4=10.0.0.4";

  private PackagedHosts hosts;
  private Lab lab;

  @Test
  void createsClusterThatOnlyNewListedHostsCanJoin() throws Exception {
    Path file = BareHosts.packaged();
    lab = BareHosts.boot("cloudinit", AutomationExamples.hosts("vm", 4));
    try (PackagedHosts booted = new PackagedHosts(lab)) {
      hosts = booted;
      BareHosts.share(lab, file, "rulemaker.deb");

      onEach(THREE, writeFilesAndGetCommands());
      hosts.on("vm4", AutomationExamples.SERVICE_ANSWERS);
      hosts.on("vm2", "rulemaker fence check");
      assertEquals(0, changes(THREE, SETUP));

      wipedFirstHostNeedsInvitation();
      newHostJoins();
      removedHostStaysOut();
      assertEquals(List.of(), lab.fencedHosts());
    }
  }

  /** Does what the modules write_files and runcmd do, with the values that a user replaces. */
  private String writeFilesAndGetCommands() throws IOException, LabException {
    JsonNode example = new YAMLMapper().readTree(EXAMPLE.toFile());
    for (JsonNode file : example.required("write_files")) {
      String content =
          file.get("content").asText().replace("REPLACE-ME", AutomationExamples.SECRET);
      for (String host : THREE) {
        lab.write(
            host,
            file.get("path").asText(),
            file.path("permissions").asText("0644"),
            AutomationExamples.withLabFencing(content, "vm"));
      }
    }
    List<String> commands = new ArrayList<>();
    example.required("runcmd").forEach(command -> commands.add(command.textValue()));
    return String.join("\n", commands).replace("https://packages.example.com", "file:///shared");
  }

  private void wipedFirstHostNeedsInvitation() throws Exception {
    hosts.on("vm1", "systemctl stop rulemaker; rulemaker cluster destroy --yes");
    lab.network().partition(List.of("vm1"));
    assertStaysBlank("vm1", SETUP);
    lab.network().heal();

    FutureTask<String> invite =
        start("vm2", "rulemaker cluster invite s1 --new-key > /shared/codes");
    hosts.await("vm1", "grep Waiting /shared/codes");
    hosts.on("vm1", "$(sed -n 's/^On s1://p' /shared/codes)");
    invite.get();

    assertEquals(1, changes(THREE, SETUP), "the service of vm1 starts");
    awaitMembers(3);
  }

  private void newHostJoins() throws Exception {
    lab.runWithin(Duration.ofMinutes(5), "vm4", "dpkg", "--install", "/shared/rulemaker.deb");

    assertTrue(changes(FOUR, SETUP_FOUR) >= 2, "vm4 joins, and a member enrolls it");

    awaitMembers(4);
    assertEquals(0, changes(FOUR, SETUP_FOUR));
  }

  private void removedHostStaysOut() throws Exception {
    hosts.on("vm2", "rulemaker cluster remove s4");
    hosts.await("vm4", "! systemctl is-active rulemaker");
    assertEquals(ExitCodes.DENIED, lab.attempt("vm4", "sh", "-c", SETUP_FOUR).exitCode());
    hosts.on("vm4", "rulemaker cluster destroy --yes");

    // A member listens, because it waits for a fifth host.
    String five = SETUP_FOUR + " s5=10.0.0.5";
    FutureTask<String> member = start("vm2", five + " --timeout=25s 2>&1 || :");
    assertStaysBlank("vm4", five);

    assertTrue(member.get().contains("'s4' was removed"), member.get());
    assertEquals(0, changes(THREE, SETUP_FOUR));
    assertFalse(hosts.on("vm2", "rulemaker node list").matches("(?s).*s[45].*"));
  }

  /** The command gives up at once if it hears a running member, and otherwise times out. */
  private void assertStaysBlank(String host, String setup) throws LabException, IOException {
    JsonNode result =
        new ObjectMapper()
            .readTree(lab.attempt(host, "sh", "-c", setup + " --timeout=15s").output());
    int exitCode = result.required("exitCode").intValue();
    assertTrue(exitCode == ExitCodes.TIMEOUT || exitCode == ExitCodes.EXISTS, result::toString);
    assertTrue(
        result.required("error").textValue().contains("cannot enroll it again"), result::toString);
    hosts.on(host, "test ! -e /etc/rulemaker/node.yaml");
  }

  private void awaitMembers(int count) throws LabException {
    hosts.await(
        "vm2",
        "rulemaker status --simple && test $(rulemaker node list | grep -c '^s[0-9]') = " + count);
  }

  /** Runs a command on several hosts at once, and returns how many report a change. */
  private int changes(List<String> names, String command) throws Exception {
    int changes = 0;
    for (String output : onEach(names, command)) {
      changes += new ObjectMapper().readTree(output).required("changed").booleanValue() ? 1 : 0;
    }
    return changes;
  }

  private List<String> onEach(List<String> names, String script) throws Exception {
    List<String> outputs = new ArrayList<>();
    for (FutureTask<String> task : names.stream().map(host -> start(host, script)).toList()) {
      outputs.add(task.get());
    }
    return outputs;
  }

  private FutureTask<String> start(String host, String script) {
    FutureTask<String> task =
        new FutureTask<>(() -> lab.runWithin(Duration.ofMinutes(10), host, "sh", "-c", script));
    new Thread(task).start();
    return task;
  }
}
