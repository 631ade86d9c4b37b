package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests editing a copy of the configuration with {@code -f FILE}, and applying files. */
class ConfigurationFilesTest extends LiveConnectionTest {
  private static final String VALID_CIB =
      """
        <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
          <configuration>
            <crm_config/>
            <nodes><node id="1" uname="n1"/></nodes>
            <resources>
              <primitive id="f" class="stonith" type="fence_dummy"/>
              <primitive id="a" class="ocf" provider="heartbeat" type="Dummy">
                <operations><op id="a-m" name="monitor" interval="10s"/></operations>
              </primitive>
            </resources>
            <constraints/>
          </configuration>
          <status/>
        </cib>
        """;

  /** Replacing the configuration with one of its parts would delete all the others. */
  @Test
  void replaceRejectsPartOfConfiguration(@TempDir Path directory) throws IOException {
    Path policy = Files.writeString(directory.resolve("a.drl"), "package site;");
    String resources = "<resources><primitive id='a' class='lsb' type='a'/></resources>";
    for (String part : List.of(resources, "<constraints/>", policy.toString())) {
      assertTrue(
          refused(65, "configure", "replace", "--force", part).contains("a whole configuration"));
    }
    assertTrue(cluster.receivedCommands.isEmpty());
  }

  /**
   * Inline XML may contain passwords, so it must appear neither in the output nor in the history.
   */
  @Test
  void doesNotEchoInlineXml(@TempDir Path directory) throws IOException {
    ok(
        "configure",
        "load",
        "<primitive id=\"a\" class=\"lsb\" type=\"a\" description=\"secret\"/>");
    assertFalse(
        (output + errors + onlyCommand(Command.ChangeConfiguration.class).what())
            .contains("secret"));
    Path file = Files.writeString(directory.resolve("cib.xml"), FakeCluster.DOCUMENT);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
    ok("-f", file.toString(), "property", "set", "a=b");
    assertEquals("rw-rw----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void explainsThatFirstResourceCannotStartWithoutFenceDevice() {
    cluster.cib = FakeCluster.read(VALID_CIB.replaceAll("<primitive id=\"f\".*", ""));
    ok("configure", "primitive", "web", "ocf:heartbeat:apache", "op", "monitor", "interval=20s");
    assertTrue(section("resources").contains("id=\"web\""));
    String outputText = ok("explain", "--live", "web");
    assertTrue(
        outputText.contains("fencing is enabled but no fence device is configured"), outputText);
    assertTrue(!outputText.contains("is-managed"), outputText);
  }

  @Test
  void offlineEditsAreSentAsSingleChange(@TempDir Path directory) {
    String file = directory.resolve("cib.xml").toString();
    ok("configure", "save", "xml", file);
    ok("-f", file, "configure", "primitive", "a", "ocf:heartbeat:Dummy");
    ok("-f", file, "configure", "colocation", "a-with-db", "inf:", "a", "db");
    assertTrue(cluster.receivedCommands.isEmpty(), "the running cluster was changed");
    assertTrue(ok("-f", file, "status").contains("a\t(ocf:heartbeat:Dummy):\t Stopped"));
    ok("configure", "replace", file);
    assertEquals(1, cluster.receivedCommands.size());
    assertTrue(section("constraints").contains("a-with-db"));
  }

  @Test
  void replaceAcceptsOutdatedCib(@TempDir Path directory) throws IOException {
    String old = Files.writeString(directory.resolve("old.xml"), cluster.text()).toString();
    ok("property", "set", "batch-limit=3");
    assertTrue(section("crm_config").contains("batch-limit"));
    ok("configure", "replace", old);
    assertFalse(section("crm_config").contains("batch-limit"));
  }

  @Test
  void rejectsCleanupOfNodeInFileWithoutStatus(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("plain.xml");
    Element cib = cluster.cib.copy();
    cib.removeChildren(child -> child.is("status"));
    Files.writeString(file, CibWriter.write(cib));

    refused(65, "-f", file.toString(), "resource", "cleanup", "vip", "n1");
  }

  @Test
  void rejectsNegativeTimeoutBeforeChangingAnything() {
    refused(64, "resource", "stop", "vip", "--wait", "--timeout", "-1");
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void deletesObjectThatIsNamedTwice() {
    ok("configure", "primitive", "twice", "ocf:heartbeat:Dummy");
    ok("configure", "delete", "twice", "twice");
    assertFalse(section("resources").contains("twice"));
  }
}
