package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.cli.console.Console;
import io.rulemaker.node.https.Browser;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the page of {@code replay --html} in a real browser. */
@Tag("system")
@Timeout(120)
class ReplayPageTest {
  @TempDir static Path directory;
  private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(Browser.isInstalled(), "chromium is not installed");
    browser = new Browser(directory.resolve("profile"));
  }

  @AfterAll
  static void end() throws Exception {
    if (browser != null) {
      browser.close();
    }
  }

  @AfterEach
  void assertNoBrowserErrors() {
    assertEquals(List.of(), browser.errors);
  }

  /** Replays a scenario, checks the exit code, and opens the resulting page. */
  private static void openReplay(Path scenario, int exitCode) throws Exception {
    Path page = directory.resolve(scenario.getFileName() + ".html");
    StringWriter output = new StringWriter();
    Console console = new Console(new PrintWriter(output), new PrintWriter(output));
    String[] command = {"replay", "--html", page.toString(), scenario.toString()};
    assertEquals(exitCode, Main.run(command, console), output.toString());
    browser.open(page.toUri().toString(), null);
  }

  @Test
  void rendersReplayAsStandalonePage() throws Exception {
    openReplay(Path.of("../../scenarios/apache-vip/power-off.yaml"), 0);
    browser.await("document.querySelector('.lanes .gap')?.innerText === '8.0 s'");
  }

  @Test
  void labelsPermanentOutageWithoutDuration() throws Exception {
    String scenario =
        """
        cluster: |
          node 1: n1
          node 2: n2
          node 3: n3
          primitive ipmi stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
          primitive web ocf:heartbeat:Dummy
          location not-n2 web -inf: n2
          location not-n3 web -inf: n3
        steps:
          - node-lost: n1
            expect: {fenced: [n1]}
        """;
    openReplay(Files.writeString(directory.resolve("permanent.yaml"), scenario), 0);
    browser.await("document.querySelector('.lanes .gap')?.innerText === 'still down'");
  }

  @Test
  void replayPageShowsStepsOfScenarioUntilNodeRejoins() throws Exception {
    String scenario =
        """
        cluster: |
          node 1: n1
          node 2: n2
          primitive ipmi stonith:fence_dummy params pcmk_host_list="n1 n2"
          primitive web ocf:heartbeat:Dummy
          location home web 50: n1
        steps:
          - step: n1 loses power
            node-lost: n1
          - node-joined: n1
            expect: {running: {web: n2}}
        """;
    openReplay(Files.writeString(directory.resolve("rejoin.yaml"), scenario), 1);
    browser.await("document.querySelector('.verdict.bad')?.innerText.includes('web runs on n1')");
    browser.await("document.querySelector('.steps').innerText.includes('Step 1: n1 loses power')");
    browser.await("document.querySelector('details[open]').innerText.includes('constraint home')");
    browser.await("document.querySelectorAll('.node:not(.away)').length === 2");
  }

  @Test
  void marksIsolatedNodeAndLabelsPartitionsAndDates() throws Exception {
    String scenario =
        """
        cluster: |
          node 1: n1
          node 2: n2
          node 3: n3
          primitive ipmi stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
          primitive web ocf:heartbeat:Dummy
          location home web 50: n1
        start: 2026-03-02T07:55Z
        steps:
          - node-lost: n3
          - node-joined: n3
          - fencing-fails: n1
            cut: n1
        """;
    openReplay(Files.writeString(directory.resolve("cut.yaml"), scenario), 0);
    browser.await(
        "document.querySelector('.moment output')?.innerText.startsWith('2026-03-02 07:5')");
    browser.await("document.querySelectorAll('.node small.warn').length === 1");
    browser.await(
        "document.querySelector('.node small.warn').parentNode.innerText.startsWith('n1')");
    browser.await(
        "document.querySelector('.events').innerText.includes('partition n1 (leader n1): ')");
    browser.await(
        "[...document.querySelectorAll('.events .news')].some(e => e.innerText.includes('n3 succeeded'))");
  }

  @Test
  void showsAllNodesOfCloneAndEachInstanceOnce() throws Exception {
    String scenario =
        """
        cluster: |
          node 1: n1
          node 2: n2
          node 3: n3
          property stonith-enabled=false
          primitive db ocf:pacemaker:Stateful
          clone db-clone db meta promotable=true
          location primary db-clone role=Promoted 100: n2
        steps:
          - wait: 10s
        """;
    openReplay(Files.writeString(directory.resolve("clone.yaml"), scenario), 0);
    browser.await("[...document.querySelectorAll('.stay')].some(e => e.title === 'n1, n2, n3')");
    browser.await(
        "[...document.querySelectorAll('.chip')].map(e => e.innerText).join() === 'db,db (promoted),db'");
  }
}
