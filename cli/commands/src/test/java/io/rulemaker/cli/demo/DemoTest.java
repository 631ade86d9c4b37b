package io.rulemaker.cli.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.fixtures.Signals;
import io.rulemaker.node.https.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses the demo as its instructions suggest. */
@Tag("system")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class DemoTest {
  private static final String RULE = "web is placed by disk type";
  private static final String CTRL_C = "\003";

  @TempDir Path directory;

  @Test
  void failsOverInBrowserAndLeavesNothingAfterCtrlC() throws Exception {
    assumeTrue(Browser.isInstalled(), "chromium is not installed");
    try (Browser browser = new Browser(directory);
        TestDemo demo = new TestDemo("")) {
      String web = awaitStart(demo);
      String console = demo.await("https://\\S+");
      String token = demo.await("token +(\\S+)");
      assertPrivate(demo);
      browser.open(web, null);
      browser.await("document.body.innerText.includes('Served by n2')");

      demo.type("fail n2\n");
      demo.await("fencing of n2 succeeded");
      demo.await("decision +web: .*n3.*" + RULE);
      demo.await("promote db on n3");
      demo.await("start web on n3");
      browser.await("document.body.innerText.includes('Served by n3')");

      browser.open(console, null);
      browser.logIn("demo", token);
      browser.click("header nav a", "Incidents");
      browser.click(".incidents a", "n2 was lost");
      browser.await("document.querySelector('.events').innerText.includes('" + RULE + "')");

      demo.editPolicy("s/\"fast\",/\"slow\",/");
      demo.await("Loading policy.drl");
      demo.await("start web on n1");
      assertEquals("n1", servedBy(web));

      demo.type(CTRL_C);
      assertEquals(130, demo.awaitExit());
      assertEquals(List.of(), demo.temporaryFiles());
      assertEquals(List.of(), demo.processes("node.yaml"));
      demo.awaitThat("all processes exit", () -> demo.processes("").isEmpty());
    }
  }

  @Test
  void fencingKillsHungNodeAndNothingOutlivesSigkill() throws Exception {
    try (TestDemo demo = new TestDemo("")) {
      String web = awaitStart(demo);

      // Its web server keeps the port until the fence agent kills it.
      Signals.send("STOP", demo.processes("/n2/node.yaml").get(0).pid());
      demo.await("start web on n3");
      assertEquals("n3", servedBy(web));
      assertEquals(List.of(), demo.processes("/n2/node.yaml"));

      // A policy that is still loading must not delay the boot or the events.
      demo.editPolicy("s/200/300/");
      String load = "Main\0policy\0load\0";
      demo.awaitThat("the policy is loading", () -> !demo.processes(load).isEmpty());
      Signals.send("STOP", demo.processes(load).get(0).pid());
      demo.type("start n2\n");
      demo.await("promote db on n2");

      // A stopped worker cannot notice that its service has exited.
      Signals.send("STOP", demo.processes("\0decisions\0").get(0).pid());
      demo.kill();
      demo.awaitThat("all processes exit", () -> demo.processes("").isEmpty());
      assertEquals(List.of(), demo.temporaryFiles());
    }
  }

  @Test
  void loadsPolicyThatWasSavedWhileAllNodesWereOff() throws Exception {
    try (TestDemo demo = new TestDemo("")) {
      String web = awaitStart(demo);
      demo.type("fail n1 n2 n3\n");
      demo.await("All nodes are off");
      demo.editPolicy("s/\"fast\",/\"slow\",/");
      demo.await("will be loaded when");

      demo.type("start n1 n2 n3\n");

      demo.await("start web on n1");
      assertEquals("n1", servedBy(web));
      demo.type("\n");
      demo.editPolicy("d");
      demo.await("Loading policy.drl");
    }
  }

  @Test
  void endsWhenItsOutputIsClosed() throws Exception {
    try (TestDemo demo = new TestDemo("--json | true")) {
      demo.awaitThat("the nodes start", () -> !demo.processes("node.yaml").isEmpty());

      demo.awaitExit();

      assertEquals(List.of(), demo.processes("node.yaml"));
      assertEquals(List.of(), demo.temporaryFiles());
    }
  }

  @Test
  @Tag("long")
  void failsOverOnKafka() throws Exception {
    try (LocalBroker broker = new LocalBroker(directory, ChildJvm.testClassPath());
        TestDemo demo = new TestDemo("--bootstrap " + broker.address())) {
      String web = awaitStart(demo);
      assertEquals("n2", servedBy(web));
      assertNotEquals("", TestDemo.run("find", directory.toString(), "-name", "rulemaker.demo.*"));

      demo.type("fail n2\n");
      demo.await("start web on n3");
      assertEquals("n3", servedBy(web));

      demo.type("quit\n");
      assertEquals(0, demo.awaitExit());
      assertEquals(List.of(), demo.temporaryFiles());
    }
  }

  /** Reports the cost of the start, which depends on the load, and returns the service's URL. */
  private static String awaitStart(TestDemo demo) throws Exception {
    long startNanos = System.nanoTime();
    demo.await("demo> ");
    Duration cpu =
        demo.processes("").stream()
            .flatMap(each -> each.info().totalCpuDuration().stream())
            .reduce(Duration.ZERO, Duration::plus);
    System.out.printf(
        "The demo started in %d s; its running processes have used %d s of CPU time%n",
        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos), cpu.toSeconds());
    return demo.await("http://\\S+");
  }

  private static String servedBy(String url) throws IOException {
    return URI.create(url).toURL().openConnection().getHeaderField("Served-By");
  }

  private static void assertPrivate(TestDemo demo) throws IOException {
    Path files = demo.temporaryFiles().get(0);
    assertNotEquals("root", Files.getOwner(files).getName());
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(files)));
    List<String> owners =
        demo.processes("").stream().map(each -> "pid=" + each.pid() + ",").toList();
    List<String> sockets =
        TestDemo.run("ss", "-Hltunp")
            .lines()
            .filter(line -> owners.stream().anyMatch(line::contains))
            .toList();
    assertFalse(sockets.isEmpty());
    sockets.forEach(socket -> assertTrue(socket.contains("127.0.0."), socket));
  }
}
