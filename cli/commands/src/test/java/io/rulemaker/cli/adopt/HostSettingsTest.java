package io.rulemaker.cli.adopt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.rulemaker.agents.EnvironmentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the adoption of Pacemaker's environment file and unit drop-ins. */
class HostSettingsTest {
  @TempDir Path root;

  private void write(String name, String text) throws IOException {
    Path file = root.resolve("etc").resolve(name).normalize();
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"default", "sysconfig"})
  void copiesVariablesOfAgentsAndReportsTheRest(String directory) throws IOException {
    write(
        directory + "/pacemaker",
        "http_proxy='http://u:p$\"@proxy'\nTZ=UTC\nPCMK_node_start_state=standby\n# PCMK_debug=yes\n");
    write(directory + "/rulemaker", "TZ=CET");
    write("systemd/system/pacemaker.service.d/iscsi.conf", "");
    write("systemd/system/multi-user.target.wants/pacemaker.service", "");
    write("systemd/system.control/pacemaker.service.d/limit.conf", "");
    write("../usr/lib/systemd/system/corosync.service", "");
    write("../usr/lib/systemd/system/corosync.service.requires/vpn.service", "");
    HostSettings settings = new HostSettings(root.resolve("etc"));

    settings.carryOver();

    assertEquals(
        Map.of("TZ", "CET", "http_proxy", "http://u:p$\"@proxy"),
        EnvironmentFile.read(settings.etc(), "rulemaker"));
    assertLinesMatch(
        List.of(
            "PCMK_node_start_state=standby .*",
            "TZ has another value.*",
            ".*/iscsi.conf is not carried over.*",
            ".*/limit.conf is not carried over.*",
            ".*/vpn.service is not carried over.*"),
        settings.differences());
  }
}
