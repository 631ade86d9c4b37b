package io.rulemaker.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that the demo adds, without node services. */
class DemoScriptTest {
  private static final String ALL_OFF = "All nodes are off. Power them on with 'start n1 n2 n3'.\n";

  @TempDir Path demo;

  @BeforeEach
  void install() throws IOException {
    for (String name : new String[] {"rulemaker", "power"}) {
      try (InputStream template = DemoFiles.class.getResourceAsStream(name)) {
        String script = new String(template.readAllBytes(), UTF_8);
        Files.writeString(
            demo.resolve(name),
            script.replace("@DEMO@", demo.toString()).replace("@LAUNCHER@", demo + "/launcher"));
      }
    }
    Files.writeString(demo.resolve("launcher"), "#!/bin/sh\n[ $1 = replay ] || exit 102\n");
    shell("chmod +x rulemaker power launcher; mkdir n1 n2 n3; echo instructions > help.txt");
  }

  @Test
  void switchesEveryNamedNodeAndReportsItsState() throws IOException {
    Process n2 = boot("n2");
    try {

      assertEquals("n2 is already on.\nn3 is powered on.\n", shell("./rulemaker start n2 n3"));
      assertTrue(Files.exists(demo.resolve("n3/power-on")));

      String output = shell("./rulemaker fail n1 n2");
      assertTrue(
          output.startsWith("n1 is already off.\nn2 has lost power.\nThe other nodes"), output);
      assertEquals(137, n2.onExit().join().exitValue());
    } finally {
      n2.destroyForcibly();
    }
  }

  @Test
  void suggestsStartWhenLastNodeFails() throws IOException {
    Process n2 = boot("n2");
    try {
      assertEquals("n2 has lost power.\n" + ALL_OFF, shell("./rulemaker fail n2"));
    } finally {
      n2.destroyForcibly();
    }
  }

  @Test
  void suggestsStartIfCommandNeedsNodeAndAllAreOff() throws IOException {
    assertEquals(ALL_OFF + "102\n", shell("./rulemaker status; echo $?"));
    assertEquals("0\n", shell("./rulemaker replay outage; echo $?"));
  }

  @Test
  void namesTheNodesForWhichColdStartWaits() throws IOException {
    String output = shell("./rulemaker start n1 n3");
    assertTrue(output.endsWith("To end the wait, run 'start n2'.\n"), output);
    assertEquals("n2 is powered on.\n", shell("./rulemaker start n2"));
  }

  @Test
  void rejectsMissingNode() throws IOException {
    assertEquals(
        "Invalid node '': expected n1, n2 or n3.\n64\n", shell("./rulemaker fail; echo $?"));
  }

  @Test
  void editsThePolicyOrTheNamedFile() throws IOException {
    assertEquals(demo + "/policy.drl\n", shell("VISUAL=echo ./rulemaker edit"));
    assertEquals("scenario.yaml\n", shell("VISUAL=echo ./rulemaker edit scenario.yaml"));
  }

  @Test
  void printsInstructionsInsteadOfNestingDemos() throws IOException {
    assertEquals("instructions\n", shell("./rulemaker demo"));
    assertEquals("instructions\n", shell("./rulemaker help fail"));
  }

  /** Starts a process that belongs to a node, and waits until it runs. */
  private Process boot(String node) throws IOException {
    ProcessBuilder service = new ProcessBuilder("cat");
    service.environment().put("HA_SBIN_DIR", demo + "/" + node + "/data/tools");
    Process process = service.start();
    process.getOutputStream().write('x');
    process.getOutputStream().flush();
    assertEquals('x', process.getInputStream().read());
    return process;
  }

  private String shell(String script) throws IOException {
    return TestDemo.run("sh", "-c", "cd " + demo + "; " + script);
  }
}
