package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cli.ChildCommand;
import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that the CIB saved by one handover does not affect the next one. */
class HandBackTest extends LiveConnectionTest {
  @TempDir Path directory;
  private String config;
  private Path pacemakerCib;

  @BeforeEach
  void adopted() throws IOException {
    config = "--config=" + directory.resolve("node.yaml");
    String data = "--data=" + directory.resolve("data");
    ok(
        "cluster",
        "init",
        "demo",
        "n1=10.0.0.1",
        "n2=10.0.0.2",
        "--node=n1",
        "--force",
        data,
        config);
    pacemakerCib = Files.writeString(directory.resolve("pacemaker.xml"), cluster.text());
  }

  private String[] adopt(String... options) {
    return Stream.concat(
            Stream.of("cluster", "adopt", config, "--pacemaker=true"), Stream.of(options))
        .toArray(String[]::new);
  }

  private boolean isFrozen() {
    return section("crm_config").contains("name=\"maintenance-mode\" value=\"true\"");
  }

  @Test
  void reentersMaintenanceModeIfPreviousHandBackWasFinishedElsewhere() throws IOException {
    ok(adopt("--back", "--switch", "--rulemaker=true"));
    ChildCommand.script(directory.resolve("crm_attribute"), "true");
    ChildCommand.script(directory.resolve("crm_resource"), "true");
    Path cib = Files.writeString(directory.resolve("cib.xml"), FakeCluster.DOCUMENT);
    ChildCommand takeover =
        ChildCommand.run(
            Map.of("PATH", directory + ":" + System.getenv("PATH")),
            adopt("--switch", "--rulemaker=true", "--cib=" + cib));
    assertEquals(ExitCodes.OK, takeover.exitCode(), takeover.output());
    cluster.cib = FakeCluster.read(FakeCluster.DOCUMENT); // Another host finishes the takeover.

    ok(adopt("--back", "--switch", "--rulemaker=true"));

    assertTrue(isFrozen());
  }

  @Test
  void reentersMaintenanceModeAfterAbandonedHandBack() {
    refused(ExitCodes.UNAVAILABLE, adopt("--back", "--switch", "--rulemaker=false"));
    ok(adopt("--finish", "--force"));
    assertFalse(isFrozen());

    ok(adopt("--back", "--switch", "--rulemaker=true"));

    assertTrue(isFrozen());
  }

  @Test
  void discardsCibOfPreviousTakeover() {
    ok(adopt("--back", "--switch", "--rulemaker=true"));
    assertFalse(Files.exists(pacemakerCib));
  }
}
