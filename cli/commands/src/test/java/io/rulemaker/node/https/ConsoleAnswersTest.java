package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.controller.report.Incidents;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in a browser that forecasts, previews and typed commands agree with the command line. */
@Timeout(180)
@Tag("system")
class ConsoleAnswersTest extends CommandsHttpsTest {
  private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(Browser.isInstalled(), "chromium is not installed");
    browser = new Browser(sharedDirectory.resolve("profile"));
  }

  @AfterAll
  static void end() throws Exception {
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void begin() {
    cluster.carriesOut = true;
  }

  @AfterEach
  void assertNoScriptErrors() throws Exception {
    browser.value("sessionStorage.clear(); location = 'about:blank'");
    browser.errors.removeIf(error -> error.contains("\"source\":\"network\""));
    List<String> errors = List.copyOf(browser.errors);
    browser.errors.clear();
    assertEquals(List.of(), errors);
  }

  private void open(String route) throws Exception {
    browser.open(
        "https://localhost:" + address().getPort() + "/#/" + route, basic("alice", alicesToken));
    browser.await("document.querySelector('.live:not(.off)')");
  }

  private void configure(String statements) throws Exception {
    String text = "node n1\nnode n2\nnode n3\nproperty stonith-enabled=false\n" + statements;
    cluster.begin(Files.writeString(directory.resolve("test.crm"), text), cluster.members);
  }

  private void define(String resource) throws Exception {
    String json = "{\"statement\": [\"primitive\", \"%s\", \"lsb:x\"]}".formatted(resource);
    assertEquals(
        200, post("/api/v1/configuration/define", basic("alice", alicesToken), json).statusCode());
  }

  @Test
  void failuresPageReplacesAnOutdatedForecastAndShowsProgress() throws Exception {
    configure("");
    cluster.playLosses();
    define("shop");
    open("");
    browser.awaitText(".chip", "shop");
    browser.value(
        "new MutationObserver(() => window.progress ||= !!document.querySelector('progress'))"
            + ".observe(document.body, {childList: true, subtree: true})");

    browser.click("header nav a", "Failures");

    browser.awaitText(".map thead", "shop");
    assertTrue(browser.value("window.progress").asBoolean());
    define("mail");
    browser.awaitText(".map thead", "mail");
  }

  @Test
  void recipeFormNamesEachProblemBesideItsField() throws Exception {
    cluster.onThisMachine = true;
    open("recipes");
    browser.click("summary", "A system service");
    browser.fill("details[open] [name=ip]", "10.0.0.77");
    browser.fill("details[open] [name=service]", "systemd:not-installed");
    browser.fill("details[open] [name=name]", "web");

    browser.press("Enter", 13);

    browser.awaitText("label:has([name=service][aria-invalid=true])", "not installed on n1");
    browser.awaitText("label:has([name=name][aria-invalid=true])", "already in use");
    assertEquals("service", browser.value("document.activeElement.name").asText());
    browser.fill("details[open] [name=name]", "shop");
    browser.press("Enter", 13);
    browser.click("details[open] button", "Preview anyway");
    browser.awaitText("dialog .problem.warn", "not installed on n1");
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void previewOfATypedResourceReportsItsMissingAgent() throws Exception {
    cluster.onThisMachine = true;
    open("");

    browser.type("configure primitive shop systemd:absent");

    browser.awaitText("dialog .problem.warn", "'systemd:absent' of resource 'shop' is not");
  }

  @Test
  void tryingAPolicyReportsAMisspelledResource() throws Exception {
    open("policies");
    browser.await("document.querySelector('.rule textarea')");
    String example = browser.value("document.querySelector('.rule textarea').value").asText();
    browser.fill(".rule textarea", example.replace("== \"web\"", "== \"wbe\""));

    browser.click(".rule button", "Try");

    browser.awaitText(".rule .problem.warn", "wbe");
  }

  @Test
  void commandFieldHasTheSyntaxOfTheShell() throws Exception {
    open("");
    Map<String, String> outputs =
        Map.of(
            "help", "Usage: rulemaker",
            "status", "Online: [ n1 n2",
            "node drain n1", "rulemaker node standby NODE",
            "resource stop 'db", "closing quotation mark");
    for (Map.Entry<String, String> each : outputs.entrySet()) {
      browser.type(each.getKey());
      browser.awaitText("dialog", each.getValue());
      browser.press("Escape", 27);
      browser.await("!document.querySelector('dialog > div')");
    }

    browser.type("resource meta db description=\"two words\"");
    browser.click("dialog button", "Apply");

    browser.await("document.querySelector('.toast')");
    assertTrue(cluster.text().contains("value=\"two words\""), cluster.text());
  }

  @Test
  void typedDryRunCannotBeApplied() throws Exception {
    open("");

    browser.type("resource stop web --dry-run");

    browser.awaitText("dialog .stops", "apache");
    assertTrue(browser.value("document.querySelector('dialog .main').disabled").asBoolean());
    String json = "{\"line\": \"resource stop web --dry-run\"}";
    assertEquals(200, post("/api/v1/command", basic("alice", alicesToken), json).statusCode());
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"group g a b", "primitive c lsb:c\ngroup g a c b", "colocation c inf: b a"})
  void explanationOfAFollowerShowsTheScoresThatItsSentenceCompares(String tie) throws Exception {
    configure(
        """
        primitive a lsb:a
        primitive b lsb:b
        location first a 12: n1
        location second a 5: n2
        """
            + tie);

    open("resource/b");

    browser.await("document.querySelector('.why')");
    String sentence = browser.value("document.querySelector('dialog p').innerText").asText();
    assertTrue(sentence.contains("12 is higher than 5"), sentence);
    assertEquals(
        "12,5,0",
        browser
            .value(
                "[...document.querySelectorAll('.why[aria-label=a] .sum')].map(e => e.innerText)"
                    + ".join()")
            .asText());
  }

  @Test
  void incidentsPageFollowsTheHistoryWhileTheStatusIsUnchanged() throws Exception {
    Incidents loss = cluster.account;
    cluster.account = new Incidents(loss.timeline(), List.of(), 0, List.of("n3 did not respond."));
    open("incidents");
    browser.awaitText("main .problem.warn", "n3 did not respond.");
    assertFalse(browser.value("!!document.querySelector('main .problem.ok')").asBoolean());

    cluster.account = loss;

    browser.awaitText(".incidents", "n3 was lost");
  }
}
