package io.rulemaker.node.https;

import io.rulemaker.cli.demo.TestDemo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the documentation's screenshots of the console, from the demo. This is not a test and runs
 * only when selected explicitly: {@code -Dtest=ConsolePictures -Dpictures=DIRECTORY}. The failure
 * analysis needs an idle CPU.
 */
class ConsolePictures {
  private final Path pictures = Path.of(System.getProperty("pictures", "target/pictures"));

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void generatesScreenshots(@TempDir Path profile) throws Exception {
    Files.createDirectories(pictures);
    try (Browser browser = new Browser(profile);
        TestDemo demo = new TestDemo("")) {
      demo.await("demo> ");
      browser.open(demo.await("https://\\S+"), null);
      capture(browser, "login", "", ".login", 560);
      browser.logIn("demo", demo.await("token +(\\S+)"));
      browser.await("document.querySelector('.node')");
      capture(browser, "recipes", "recipes", "main details", 800);
      capture(browser, "policies", "policies", "article.policy", 760);
      capture(browser, "failures", "failures", ".map", 720);
      capture(browser, "healthy", "", ".node", 400);
      capture(browser, "why", "resource/web", ".why", 720);
      capture(browser, "node", "node/n2", "dialog dl", 560);
      browser.click("dialog .command", "Standby");
      capture(browser, "action", "node/n2", ".steps", 560);

      demo.type("fail n2\n");
      demo.await("start web on n3");
      capture(browser, "incidents", "incidents", ".incidents a", 300);
      String incident = browser.value("document.querySelector('.incidents a').hash").asText();
      capture(browser, "incident", incident.substring(2), ".report", 940);

      demo.editPolicy("s/\"fast\",/\"slow\",/; s/200,/-1000000,/");
      demo.await("was loaded");
      demo.type("node standby n3\n");
      demo.await("OUTAGE");
      capture(browser, "timeline", "timeline", ".lanes", 1200);
      capture(browser, "cluster", "", ".outage li", 480);
      capture(browser, "outage", "resource/web", ".why", 720);
    }
  }

  /** Opens a route, waits for an element, and saves the light, dark and phone views. */
  private void capture(Browser browser, String name, String route, String selector, int height)
      throws Exception {
    browser.value("location.hash = '#/" + route + "'");
    while (!browser.value("!!document.querySelector('" + selector + "')").asBoolean()) {
      Thread.sleep(500);
    }
    browser.value("document.querySelector('main details')?.setAttribute('open', '')");
    for (boolean dark : new boolean[] {false, true}) {
      browser.setViewport(1280, height, dark);
      browser.screenshot(pictures.resolve(name + (dark ? "-dark" : "") + ".png"));
    }
    browser.setViewport(375, 800, false);
    browser.screenshot(pictures.resolve(name + "-phone.png"));
  }
}
