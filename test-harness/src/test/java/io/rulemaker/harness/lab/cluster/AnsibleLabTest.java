package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LocalCommandRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the playbook of the package with real Ansible, against hosts without Rulemaker. */
@Tag("long")
class AnsibleLabTest {
  private static final Path ANSIBLE = Path.of("/usr/bin/ansible-playbook");
  private static final String EXAMPLE = "usr/share/doc/rulemaker/docs/automation/ansible";
  private static final String PASSWORD = "fence-password";

  /** Lab hosts have no sshd, so Ansible's ssh connection runs a program that enters the host. */
  private static final String HOST_VARIABLES =
      """
      ansible_user: root
      ansible_python_interpreter: /usr/bin/python3
      ansible_ssh_executable: %s
      ansible_ssh_transfer_method: piped
      ansible_pipelining: true
      vault_rulemaker_secret: %s
      vault_pve_password: %s
      """;

  @TempDir Path directory;

  @Test
  void buildsClusterAndThenChangesNothing() throws Exception {
    assumeTrue(Files.isExecutable(ANSIBLE), "ansible-core is not installed");
    Path file = BareHosts.packaged();
    try (PackagedHosts hosts =
        new PackagedHosts(BareHosts.boot("ansible", AutomationExamples.hosts("s", 3)))) {
      prepare(hosts.lab(), file);

      String first = play(hosts.lab(), 0);
      assertEquals(3, recaps(first, "changed=[1-9]\\d* +unreachable=0 +failed=0"), first);
      hosts.onAll(AutomationExamples.SERVICE_ANSWERS + "; rulemaker fence check");
      hosts.onAll("test $(cat /etc/rulemaker/secrets/pve) = " + PASSWORD);
      hosts.onAll("test ! -e /run/rulemaker-setup-secret; journalctl > /tmp/journal");
      hosts.onAll(
          "! grep -rF %s /tmp/journal /root/.ansible_async /etc/rulemaker /var/lib/rulemaker"
              .formatted(AutomationExamples.SECRET));

      String second = play(hosts.lab(), 0);
      assertEquals(3, recaps(second, "changed=0 +unreachable=0 +failed=0"), second);
      assertEquals(List.of(), hosts.lab().fencedHosts());

      failsOver(hosts);
      rejectsReinstalledHost(hosts);
    }
  }

  private static void failsOver(PackagedHosts hosts) throws LabException {
    String holder = hosts.on("s1", "rulemaker resource where vip").replaceFirst(".*(s\\d).*", "$1");
    String other = hosts.lab().plan().hostsExcept(holder).get(0);
    hosts.lab().powerOff(holder);
    hosts.await("the host is fenced", () -> hosts.lab().fencedHosts().contains(holder));
    hosts.await(other, AutomationExamples.SERVICE_ANSWERS);
    hosts.await(holder, "rulemaker status --simple");
  }

  private void rejectsReinstalledHost(PackagedHosts hosts) throws Exception {
    hosts.on("s1", "systemctl stop rulemaker; rulemaker cluster destroy --yes");

    String output = play(hosts.lab(), 2);

    assertTrue(output.contains("rulemaker cluster invite s1=10.0.0.1 --new-key"), output);
    assertEquals(2, recaps(output, "changed=0 +unreachable=0 +failed=0"), output);
    hosts.on("s1", "test ! -e /etc/rulemaker/node.yaml");
  }

  private void prepare(Lab lab, Path file) throws LabException, IOException {
    LocalCommandRunner.run("dpkg-deb", "--extract", file.toString(), directory.toString());
    Path example = directory.resolve(EXAMPLE);
    Files.copy(file, example.resolve("rulemaker.deb"));
    Path crm = example.resolve("cluster.crm");
    Files.writeString(crm, AutomationExamples.withLabFencing(Files.readString(crm), "s"));
    Path variables = Files.createDirectory(example.resolve("host_vars"));
    for (String host : lab.plan().hostNames()) {
      Files.writeString(
          variables.resolve(host + ".yml"),
          HOST_VARIABLES.formatted(ssh(host), AutomationExamples.SECRET, PASSWORD));
    }
  }

  private Path ssh(String host) {
    return directory.resolve("ssh-" + host);
  }

  /** Writes the programs that enter the hosts, which a reboot invalidates. */
  private void connect(Lab lab) throws LabException, IOException {
    for (String host : lab.plan().hostNames()) {
      String enter = String.join(" ", lab.inside(host, List.of("sh", "-c")));
      Files.writeString(ssh(host), "#!/bin/bash\nexec " + enter + " \"${@: -1}\"\n");
      Files.setPosixFilePermissions(ssh(host), PosixFilePermissions.fromString("rwx------"));
    }
  }

  /** Uses fewer forks than hosts, with which tasks that wait for each other would deadlock. */
  private String play(Lab lab, int exitCode) throws Exception {
    connect(lab);
    Path log = directory.resolve("log");
    ProcessBuilder builder =
        new ProcessBuilder(ANSIBLE.toString(), "-v", "--forks=2", "-i", "inventory.yml", "site.yml")
            .directory(directory.resolve(EXAMPLE).toFile())
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("HOME", directory.toString());
    builder.environment().put("LC_ALL", "C.UTF-8");
    Process process = builder.start();
    boolean exited = process.waitFor(15, TimeUnit.MINUTES);
    process.destroyForcibly();
    String output = Files.readString(log);
    assertTrue(exited, output);
    assertEquals(exitCode, process.exitValue(), output);
    assertFalse(output.contains(AutomationExamples.SECRET) || output.contains(PASSWORD), output);
    return output;
  }

  private static long recaps(String output, String pattern) {
    return output
        .lines()
        .filter(line -> line.matches("s\\d +: ok=\\d+ +" + pattern + ".*"))
        .count();
  }
}
