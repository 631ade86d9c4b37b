package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.text.ClusterReader.Status;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests importing a script of pcs commands with the installed pcs. */
class PcsScriptTest extends LiveConnectionTest {
  @TempDir Path directory;

  private Path script(String text) throws IOException {
    return Files.writeString(directory.resolve("cluster.pcs"), text);
  }

  private static void assumePcs() {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(entry -> Files.isExecutable(Path.of(entry, "pcs"))),
        "pcs is not installed");
  }

  private AdminException failureWithoutPcs(String text) throws IOException {
    PcsScript script = new PcsScript(script(text), directory.resolve("missing").toString());
    return assertThrows(AdminException.class, () -> script.run(Status.NONE, warning -> {}));
  }

  @Test
  @Tag("system")
  void placesResourceAsScriptSpecifies() throws IOException {
    assumePcs();
    String text =
        """
        # The database needs its node.
        pcs cluster setup demo n1 n2
        pcs cluster start --all
        crm_attribute -n stonith-enabled -v false
        pcs node attribute n2 duty=db
        [root@n1 ~]# pcs resource create db ocf:pacemaker:Dummy \\
            fake="two words"
        pcs constraint location db rule score=-INFINITY duty ne db
        """;
    ok("explain", "-x", script(text).toString(), "db");
    assertTrue(output.contains("will be started on n2"), output);
  }

  @Test
  @Tag("system")
  void reportsLineAndMessageOfFailedCommand() throws IOException {
    assumePcs();
    refused(65, "verify", "-x", script("\npcs resource meta typo priority=1\n").toString());
    assertTrue(errors.contains("line 2: pcs failed") && errors.contains("typo"), errors);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "demo n1 n2",
        "--start --name demo n1 n2",
        "--name=demo n1 n2",
        "demo n1 addr=10.0.0.1 n2 addr=10.0.0.2 transport knet"
      })
  void takesNodesFromClusterSetup(String arguments) throws IOException {
    ok("-f", script("pcs cluster setup " + arguments).toString(), "node", "list", "--names");
    assertEquals("n1\nn2\n", output);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pcs cluster destroy",
        "pcs stonith fence n1",
        "pcs resource debug-start db",
        "pcs property set a=b -f other.xml",
        "pcs resource create web nginx httpd=/bin/sh --agent-validation",
        "pcs resource update web httpd=/bin/sh --agent-val",
        "pcs property set a=b --corosync_conf=/etc/passwd",
        "crm_attribute -n a -v b --output-to=/etc/passwd",
        "'pcs property /../../bin/sh' file",
        "touch file"
      })
  void rejectsScriptWithSideEffectsBeforeRunningAnyCommand(String command) throws IOException {
    AdminException failure = failureWithoutPcs("pcs property set a=b\n" + command);
    assertTrue(failure.getMessage().contains("line 2: expected a pcs"), failure.getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stonith create power poweroff",
        "stonith create --group fence_x power poweroff",
        "stonith create -1 fence_x poweroff",
        "resource create power stonith:poweroff --force",
        "resource create power ocf:heartbeat:../../../../sbin/poweroff",
        "resource create power ocf:..:poweroff"
      })
  void rejectsProgramsThatAreNotAgents(String command) throws IOException {
    AdminException failure = failureWithoutPcs("pcs " + command);
    assertTrue(failure.getMessage().contains("line 1: invalid agent"), failure.getMessage());
  }

  @Test
  void reportsMissingPcs() throws IOException {
    AdminException failure = failureWithoutPcs("pcs property set a=secret");
    assertEquals(69, failure.kind().exitCode());
    assertTrue(failure.getMessage().contains("cannot run pcs. Install it"), failure.getMessage());
    assertFalse(failure.getMessage().contains("secret"), failure.getMessage());
  }
}
