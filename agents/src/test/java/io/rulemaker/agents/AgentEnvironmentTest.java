package io.rulemaker.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which variables of the host reach an agent. */
class AgentEnvironmentTest {
  @TempDir Path etc;

  @Test
  void commandReadsEnvironmentFileAndIgnoresItsShell() throws IOException {
    Files.writeString(
        Files.createDirectory(etc.resolve("default")).resolve("rulemaker"),
        "#a=1\nno_proxy=\"a, \\\nb\"\nPATH=/opt/bin\n");
    Map<String, String> environment = AgentEnvironment.ofHost(Map.of("CIB_file", "x"), etc);
    assertEquals("a, b", environment.get("no_proxy"));
    assertTrue(environment.get("PATH").matches("/opt/bin:.*:/usr/bin:.*"));
    assertNull(environment.get("a"));
    assertNull(environment.get("CIB_file"));
    assertEquals(
        environment, AgentEnvironment.ofHost(Map.of("NOTIFY_SOCKET", "s", "PATH", "/bin"), etc));
  }

  @Test
  void servicePassesOnVariablesOfItsUnitExceptItsOwn() {
    Map<String, String> expected = AgentEnvironment.ofHost(Map.of(), etc);
    expected.put("http_proxy", "p");
    assertEquals(
        expected,
        AgentEnvironment.ofHost(
            Map.of(
                "NOTIFY_SOCKET",
                "s",
                "WATCHDOG_USEC",
                "1",
                "RULEMAKER_LOG",
                "journal",
                "http_proxy",
                "p"),
            etc));
  }

  @Test
  void agentsGetTheLocaleOfTheUnit() {
    Map<String, String> own =
        Map.of("NOTIFY_SOCKET", "s", "LC_ALL", "C.UTF-8", "RULEMAKER_LC_ALL", "C");

    assertEquals("C", AgentEnvironment.ofHost(own, etc).get("LC_ALL"));
  }
}
