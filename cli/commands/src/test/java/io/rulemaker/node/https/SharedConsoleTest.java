package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the console with two operators in two browsers, with many tabs, and across reloads. */
@Timeout(180)
@Tag("system")
class SharedConsoleTest extends CommandsHttpsTest {
  private static final String BOBS_TOKEN = User.newToken();
  private static final User BOB = User.make("bob", UserRole.OPERATOR, BOBS_TOKEN);

  private static Browser first;
  private static Browser second;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(Browser.isInstalled(), "chromium is not installed");
    first = new Browser(sharedDirectory.resolve("first"));
    second = new Browser(sharedDirectory.resolve("second"));
  }

  @AfterAll
  static void end() throws Exception {
    if (second != null) {
      first.close();
      second.close();
    }
  }

  @BeforeEach
  void logIn() throws Exception {
    cluster.carriesOut = true;
    setUsers(alice, BOB);
    logIn(first, "alice", alicesToken);
  }

  private void logIn(Browser browser, String user, String token) throws Exception {
    browser.open("https://localhost:" + address().getPort() + "/", null);
    browser.logIn(user, token);
    browser.await("document.querySelector('.node')");
  }

  @AfterEach
  void assertNoScriptErrors() throws Exception {
    for (Browser browser : List.of(first, second)) {
      browser.value("location = 'about:blank'");
      browser.errors.removeIf(error -> error.contains("\"source\":\"network\""));
      List<String> errors = List.copyOf(browser.errors);
      browser.errors.clear();
      assertEquals(List.of(), errors);
    }
  }

  private static void apply(Browser browser, String command) throws Exception {
    browser.type(command);
    browser.click("dialog button", "Apply");
    browser.await("!document.querySelector('dialog').open");
  }

  private static void reload(Browser browser) throws Exception {
    browser.value("window.old = true; location.reload()");
    browser.await("!window.old && document.querySelector('.live:not(.off)')");
  }

  @Test
  void asksAgainIfAColleagueHasChangedTheEffect() throws Exception {
    logIn(second, "bob", BOBS_TOKEN);
    first.type("node standby n1");
    first.await("document.querySelector('dialog .steps .moves')");
    apply(second, "node standby n2 n3");
    String before = cluster.text();

    first.click("dialog button", "Apply");

    first.await("document.querySelector('dialog').innerText.includes('confirm again')");
    first.await("document.querySelector('dialog .steps .stops')");
    assertEquals(before, cluster.text());
    first.click("dialog button", "Apply");
    first.await("document.querySelector('.toast')?.innerText.includes('n1')");
  }

  @Test
  void undoKeepsTheChangesOfAColleague() throws Exception {
    logIn(second, "bob", BOBS_TOKEN);
    apply(first, "property set batch-limit=7");
    apply(second, "property set migration-limit=3");
    apply(second, "property set node-action-limit=4");

    first.click(".toast .command", "Undo");
    first.click("dialog button", "Apply");
    first.await("document.querySelector('.toast').innerText.includes('Reverted')");

    Map<String, String> properties = Cibs.properties(cluster.cib);
    assertFalse(properties.containsKey("batch-limit"));
    assertEquals(
        "3 4", properties.get("migration-limit") + " " + properties.get("node-action-limit"));
  }

  @Test
  void removedUserSeesTheLoginPage() throws Exception {
    logIn(second, "bob", BOBS_TOKEN);

    setUsers(alice);
    apply(first, "property set batch-limit=7");

    second.await("document.querySelector('.login')");
    assertTrue(first.value("!!document.querySelector('.node')").asBoolean());
  }

  @Test
  void twentyTabsShareOneStreamThatOutlivesItsTab() throws Exception {
    first.value("window.tabs = []");
    for (int i = 0; i < 19; i++) {
      first.call(
          "Runtime.evaluate", Map.of("expression", "tabs.push(open('/'))", "userGesture", true));
    }
    try {
      first.await("tabs.every(tab => tab.document.title.includes('demo'))");

      // A reload ends the stream of this tab, and would forget the others.
      first.value("tabs[0].others = tabs.slice(1); tabs[0].name = 'keeper'; location.reload()");
      first.await("!window.tabs && document.title.includes('demo')");
      first.value("window.tabs = (keeper => [keeper, ...keeper.others])(open('', 'keeper')); 0");
      setUsers(BOB);

      first.await("tabs.every(tab => tab.document.title.includes('Rulemaker'))");
    } finally {
      first.value("tabs.forEach(tab => tab.close())");
      first.call("Page.bringToFront", Map.of());
    }
  }

  @Test
  void openPagesAndDialogsFollowTheCluster() throws Exception {
    Incidents loss = cluster.account;
    cluster.account = new Incidents(loss.timeline(), List.of());
    logIn(second, "bob", BOBS_TOKEN);
    first.click(".group > a", "web");
    first.await("document.querySelector('.why .chosen b')?.innerText === 'n1'");
    second.click("header nav a", "Incidents");
    second.await("document.querySelector('main .problem.ok')");

    cluster.account = loss;
    cluster.losePower("n1");
    cluster.members(List.of("n2", "n3"));

    first.await("document.querySelector('.why .chosen b')?.innerText === 'n2'");
    second.await("document.querySelector('.incidents')?.innerText.includes('n3 was lost')");
  }

  @Test
  void commandsStayOutOfTheUrlAndTheHistory() throws Exception {
    int entries = first.value("history.length").asInt();

    first.type("resource param db password=hunter2");
    first.await("document.querySelector('dialog .steps li')");

    assertEquals(entries, first.value("history.length").asInt());
    assertFalse(
        first.value("location.href + document.body.textContent").asText().contains("hunter2"));
    reload(first);
    assertFalse(first.value("document.querySelector('dialog').open").asBoolean());
    for (String link : List.of("#/do/resource/stop/db", "#/resource/100%", "#/constructor")) {
      first.value("location.hash = '" + link + "'");
      first.await("location.hash === '#/' && document.querySelector('.node')");
    }
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void draftsSurviveAReloadAndTheEditingOfAnotherPolicy() throws Exception {
    first.click("header nav a", "Policies");
    first.click(".rule button", "Load");
    first.click("dialog button", "Apply");
    first.await("!document.querySelector('dialog').open");
    for (String field : List.of("input", "textarea")) {
      first.value("document.querySelector('.rule " + field + "').select()");
      first.call("Input.insertText", Map.of("text", "draft.drl"));
    }
    cluster.policies = ConfiguredPolicies.of(cluster.cib);

    reload(first);
    first.await("document.querySelector('.rule textarea').value === 'draft.drl'");
    first.click(".policy button", "Edit");
    first.await("document.querySelector('.rule textarea').value.includes('web prefers n1')");
    first.click(".rule button", "draft.drl");

    first.await("document.querySelector('.rule textarea').value === 'draft.drl'");
  }

  @Test
  void loadingDraftWarnsOfColleaguesChangeToThePolicy() throws Exception {
    logIn(second, "bob", BOBS_TOKEN);
    for (Browser browser : List.of(first, second)) {
      browser.click("header nav a", "Policies");
      browser.await("document.querySelector('.rule textarea')");
    }
    second.value("document.querySelector('.rule textarea').focus()");
    second.call("Input.insertText", Map.of("text", "// mine\n"));
    second.click(".rule button", "Load");
    second.click("dialog button", "Apply");
    second.await("!document.querySelector('dialog').open");
    cluster.policies = ConfiguredPolicies.of(cluster.cib);

    first.awaitText(".rule .problem", "site.drl has changed");
    first.click(".rule button", "Load");

    first.awaitText("dialog .problem", "discards that change");
    second.awaitText(".policy h2", "site.drl");
    assertTrue(second.value("!document.querySelector('.rule .problem')").asBoolean());
  }

  @Test
  void draftOfAnotherUserIsDiscarded() throws Exception {
    first.value(
        "sessionStorage.setItem('drafts', JSON.stringify({user: 'former', policies: [{name: 'x.drl', text: 'private'}]}))");
    reload(first);
    first.click("header nav a", "Policies");

    first.await("document.querySelector('.rule textarea')?.value.includes('web prefers n1')");
  }

  @Test
  void recipeKeepsItsValuesButNotThePassword() throws Exception {
    first.click("header nav a", "New service");
    first.await("document.querySelector('input[type=password]')");
    String form = "document.querySelector('form:has(input[type=password])')";
    first.value(form + ".parentNode.open = true");
    for (String type : List.of("text", "password")) {
      first.value("[..." + form + ".elements].find(e => e.type === '" + type + "').focus()");
      first.call("Input.insertText", Map.of("text", "my-" + type));
    }

    reload(first);

    first.await("[...document.querySelectorAll('input')].some(e => e.value === 'my-text')");
    assertTrue(first.value(form + ".parentNode.open").asBoolean());
    assertFalse(first.value("JSON.stringify(sessionStorage)").asText().contains("my-password"));
  }

  @Test
  void focusStaysInTheDialogWhenItsContentIsReplaced() throws Exception {
    first.click(".node h2 a", "n1");
    for (String label : List.of("Standby", "Cancel")) {
      String button =
          "[...document.querySelectorAll('dialog button')].find(e => e.innerText === '%s')"
              .formatted(label);
      first.await(button);
      first.value(button + ".focus(); " + button + ".click()");
      first.await("!" + button);
      assertTrue(first.value("!!document.activeElement.closest('dialog')").asBoolean(), label);
    }
  }

  @Test
  void previewOpensRightAfterTheDialogHasClosed() throws Exception {
    first.value(
        """
        new MutationObserver((changes, observer) => {
          if (!document.querySelector('dialog').open) {
            observer.disconnect();
            document.querySelector('.toast .command').click();
            dispatchEvent(new Event('hashchange')); // A busy browser reports the new URL only now.
          }
        }).observe(document.querySelector('dialog'), {attributeFilter: ['open']})""");
    first.type("property set batch-limit=7");
    first.click("dialog button", "Apply");
    first.awaitText("dialog code", "configure undo");
  }
}
