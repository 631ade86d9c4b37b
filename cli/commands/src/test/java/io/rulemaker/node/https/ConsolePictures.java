package io.rulemaker.node.https;

import io.rulemaker.analysis.history.IncidentFinder;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Generates the web console screenshots for the documentation. This is not a test and runs only
 * when selected explicitly: {@code -Dtest=ConsolePictures -Dpictures=DIRECTORY}.
 */
class ConsolePictures extends HttpsTest {
  /**
   * The name and URL fragment of each screenshot. Order matters: a dialog opens on top of the
   * previous entry's page.
   */
  private static final List<List<String>> PAGES =
      List.of(
          List.of("cluster", ""),
          List.of("why", "resource/vip"),
          List.of("action", "do/node/standby/n1"),
          List.of("failures", "failures"),
          List.of("timeline", "timeline"),
          List.of("incident", "incidents/ID"),
          List.of("policies", "policies"),
          List.of("recipes", "recipes"));

  @Test
  void generatesScreenshots() throws Exception {
    Path pictures =
        Files.createDirectories(Path.of(System.getProperty("pictures", "target/pictures")));
    cluster.carriesOut = true;
    cluster.begin(
        Path.of("src/test/resources/io/rulemaker/node/https/shop.crm"), List.of("n1", "n2", "n3"));
    cluster.account = outage();
    cluster.playLosses();
    try (Browser browser = new Browser(directory.resolve("profile"))) {
      String home = "https://localhost:" + address().getPort() + "/";
      browser.setViewport(1280, 800, false);
      browser.open(home, basic("alice", alicesToken));
      browser.await("document.querySelector('.node')");
      for (List<String> page : PAGES) {
        String id = cluster.account.incidents().get(0).id();
        browser.value("location.hash = '#/" + page.get(1).replace("ID", id) + "'");
        Thread.sleep(500);
        browser.await("!/Simulating|Loading/.test(document.body.innerText)");
        browser.value("document.querySelector('main details')?.setAttribute('open', '')");
        for (boolean dark : new boolean[] {false, true}) {
          browser.setViewport(1280, 800, dark);
          browser.screenshot(pictures.resolve(page.get(0) + (dark ? "-dark" : "") + ".png"));
        }
        browser.setViewport(390, 800, false);
        browser.screenshot(pictures.resolve(page.get(0) + "-phone.png"));
      }
    }
  }

  /** Returns the timeline and incidents of a host failure, produced by replaying a scenario. */
  private static Incidents outage() throws Exception {
    TimelineBuilder builder = new TimelineBuilder(1_000);
    long beginMs = 1_795_000_000_000L;
    Replay.run(
        ScenarioReader.read(Path.of("../../scenarios/apache-vip/power-off.yaml")),
        new ReplayListener() {
          @Override
          public void onMessage(long timeMs, Message message) {
            builder.take(beginMs + timeMs, message);
          }
        });
    Timeline timeline = builder.build();
    return new Incidents(timeline, IncidentFinder.in(timeline));
  }
}
