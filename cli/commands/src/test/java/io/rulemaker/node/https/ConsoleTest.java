package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.rules.PolicySet;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the web console in a real browser. */
@Timeout(180)
@Tag("system")
class ConsoleTest extends CommandsHttpsTest {
  private static final int TAB = 9;
  private static final int ENTER = 13;

  private static Browser browser;

  /** While this is incomplete, the server sends nothing and keeps its connections open. */
  private volatile CompletableFuture<Void> responsive = CompletableFuture.completedFuture(null);

  @Override
  MemberAccess members() {
    return user ->
        (command, answer) -> {
          responsive.join();
          answer.accept(cluster.ask(command));
        };
  }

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
    browser.errors.clear();
  }

  @AfterEach
  void assertNoBrowserErrors() throws Exception {
    assertEquals(List.of(), browser.errors);
    // Leave the page so that it does not log errors when this test's server shuts down.
    browser.value("location = 'about:blank'");
  }

  private void open(String user, String token) throws Exception {
    browser.open("https://localhost:" + address().getPort() + "/", basic(user, token));
    browser.await("document.querySelector('.node')");
  }

  /** Returns the text of a node's card, including the resources that run on it. */
  private String node(String name) throws Exception {
    String card =
        "[...document.querySelectorAll('.node')].find(e => e.querySelector('h2').innerText"
            + ".startsWith('%s')).innerText";
    return browser.value(card.formatted(name)).asText();
  }

  @Test
  void showsFailoverAndReasonAfterHostLosesPower() throws Exception {
    open("alice", alicesToken);
    browser.await("document.querySelector('.node').innerText.includes('apache')");
    cluster.losePower("n1");
    cluster.members(List.of("n2", "n3"));
    browser.await("document.querySelectorAll('.node.away')[0]?.innerText.includes('n1')");
    browser.await("document.querySelectorAll('.node')[1].innerText.includes('apache')");
    browser.click(".group > a", "web");
    browser.await("document.querySelector('.why .score.chosen b').innerText.includes('n2')");
    browser.await("document.querySelector('.why').innerText.includes('offline')");
    assertTrue(cluster.receivedCommands.isEmpty(), cluster.receivedCommands.toString());
  }

  @Test
  void showsUnknownStateAndOtherConsolesWhileServerIsSilent() throws Exception {
    Members.first(cluster.members, Map.of("n2", List.of("10.0.0.2:7800")), false)
        .writeTo(cluster.cib);
    open("vera", verasToken);
    responsive = new CompletableFuture<>();
    try {
      browser.await("document.querySelector('.banner')?.innerText.includes('n1 is not respond')");
      assertEquals(
          "https://10.0.0.2:PORT/,https://n3:PORT/".replace("PORT", "" + address().getPort()),
          browser.value("[...document.querySelectorAll('.banner a')].join()").asText());
      assertTrue(node("n2").contains("unknown"), node("n2"));
      assertFalse(browser.value("!!document.querySelector('.problems')").asBoolean());
    } finally {
      responsive.complete(null);
    }
    browser.await("!document.querySelector('.banner, .node.away:has(.chip)')");
  }

  @Test
  void showsResourcesOfLostNodeAsUnknownUntilItIsFenced() throws Exception {
    cluster.members(List.of("n1", "n3"));
    open("vera", verasToken);
    browser.await("document.querySelector('.node.away .chip.unknown')?.innerText.includes('st')");
    browser.await("document.querySelector('.node:not(.away) .chip.ok')?.innerText === 'vip'");
  }

  @Test
  void explainsWhyFailureAnalysisIsWithheld() throws Exception {
    cluster.findings = new Reply.Findings(null, null, /* withheld= */ true);
    open("vera", verasToken);

    browser.click("header nav a", "Failures");

    browser.await("document.body.innerText.includes('requires read access')");
    browser.errors.removeIf(error -> error.contains("status of 403"));
  }

  @Test
  void failuresPageDoesNotWaitForBackgroundAnalysis() throws Exception {
    open("vera", verasToken);

    browser.click("header nav a", "Failures");

    browser.await("document.querySelector('.map')");
  }

  @Test
  void explainsPromotedRoleAndSwitchesItOver() throws Exception {
    String text =
        """
        node 1: n1 attributes master-db=5
        node 2: n2 attributes master-db=5
        node 3: n3 attributes master-db=5
        primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted
        clone db-clone db meta promotable=true
        location primary-on-n2 db-clone role=Promoted 500: n2
        location never-on-n3 db-clone role=Promoted -inf: n3
        property stonith-enabled=false
        """;
    cluster.begin(Files.writeString(directory.resolve("db.crm"), text), List.of("n1", "n2", "n3"));
    open("alice", alicesToken);
    browser.click(".chip", "db");
    browser.await("document.querySelector('.why .chosen')?.innerText.includes('primary-on-n2')");
    assertEquals("Switch over to n1", texts(".why .command"));

    browser.click(".why .command", "Switch over to n1");
    browser.click("dialog button", "Apply");

    browser.await("document.querySelector('.node').innerText.includes('promoted')");
    assertFalse(node("n2").contains("promoted"), node("n2"));
  }

  @Test
  void keepsPolicyDraftWhenPageChanges() throws Exception {
    open("alice", alicesToken);
    browser.click("header nav a", "Policies");
    browser.await("document.querySelector('.rule textarea')");
    browser.value("document.querySelector('.rule textarea').select()");
    browser.call("Input.insertText", Map.of("text", "// my draft"));

    browser.click("header nav a", "Cluster");
    browser.await("document.querySelector('.node')");
    browser.click("header nav a", "Policies");

    browser.await("document.querySelector('.rule textarea')?.value === '// my draft'");
  }

  @Test
  void nodeDialogShowsAttributesAndUndoMessageFitsPhone() throws Exception {
    browser.setViewport(375, 800, false);
    try {
      open("alice", alicesToken);
      browser.type("node attribute n1 rack=a password=hunter2");
      browser.click("dialog button", "Apply");
      browser.await("document.querySelector('.toast p')?.offsetWidth > 150");

      browser.click(".node h2 a", "n1");

      browser.await("/rack\\s+a/.test(document.querySelector('dl.permanent')?.innerText)");
      assertFalse(texts("dialog").contains("hunter2"), texts("dialog"));
    } finally {
      browser.setViewport(1280, 800, false);
    }
  }

  @Test
  void logsInAndOut() throws Exception {
    browser.open("https://localhost:" + address().getPort() + "/", null);
    browser.logIn("vera", "wrong");
    browser.await("document.querySelector('.login .bad')?.innerText.includes('invalid token')");
    browser.logIn("vera", verasToken);
    browser.await("document.querySelector('.node')");
    assertEquals("", browser.value("document.cookie").asText("unreadable"));
    browser.click("header button", "Log out");
    browser.await("document.querySelector('.login')");
    browser.errors.removeIf(error -> error.contains("status of 401"));
  }

  @Test
  void showsAgentOutputBesideFailureToOperatorsOnly() throws Exception {
    TimelineBuilder builder = new TimelineBuilder(1_000);
    AgentId agent = new AgentId("ocf", "heartbeat", "Dummy");
    builder.take(
        1_795_000_000_000L,
        new Event.OperationFinished(
            new TransitionKey(1, 7, 0, "n1"),
            "n2",
            new OperationRequest("db", agent, "start", 0, "n2", Map.of(), Map.of(), 20_000, 0),
            new OperationResult(1, ExecutionStatus.DONE, "", "password=hunter2\nbad block 7", 20)));
    cluster.account = new Incidents(builder.build(), List.of());
    open("alice", alicesToken);
    browser.await("document.querySelector('.output pre')?.innerText.endsWith('**\\nbad block 7')");
    String viewed = get("/api/v1/timeline").body();
    assertTrue(viewed.contains("db: start on n2") && !viewed.contains("bad block"), viewed);
  }

  @Test
  void rendersEveryPage() throws Exception {
    cluster.playLosses();
    open("vera", verasToken);
    browser.click("header nav a", "Failures");
    browser.click(".map tbody a", "node n1 loses power");
    browser.await("document.querySelector('dialog dl').innerText.includes('apache')");
    browser.press("Escape", 27);
    browser.await("location.hash === '#/failures'");
    browser.click("header nav a", "Incidents");
    browser.click(".incidents a", "n3 was lost");
    browser.await("document.querySelector('.outages').innerText.includes('apache')");
    browser.click("header nav a", "Timeline");
    browser.await("document.querySelector('.lanes .fence')");
    browser.await(
        "[...document.querySelectorAll('.lane em')].some(e => e.innerText === 'start vip · 1.1 s')");
    browser.await("document.querySelector('.node').innerText.includes('apache')");
    browser.value(
        "(s => { s.value = s.min; s.dispatchEvent(new Event('input', {bubbles: true})) })"
            + "(document.querySelector('input[type=range]'))");
    browser.await("document.querySelectorAll('.nodes .node')[2].innerText.includes('apache')");
    browser.click("header nav a", "Policies");
    browser.await("document.querySelector('main').innerText.includes('built-in')");
    assertEquals(0, browser.value("document.querySelectorAll('form').length").asInt());
  }

  @Test
  void comparesRuleWithActivePoliciesBeforeLoadingIt() throws Exception {
    open("alice", alicesToken);
    browser.click("header nav a", "Policies");
    browser.click(".rule button", "Try");
    browser.await(
        "document.querySelector('.rule pre').innerText.includes('of 1 decisions differ')");
    browser.click(".rule button", "Load");
    browser.click("dialog button", "Apply");
    browser.await("document.querySelector('.toast')?.innerText.includes('Loaded site.drl')");
    assertTrue(cluster.text().contains("site.drl"), cluster.text());
  }

  @Test
  void previewsTypedCommand() throws Exception {
    open("alice", alicesToken);
    browser.type("resource meta db priority=5");
    browser.await(
        "document.querySelector('dialog').textContent.includes('meta attributes of db: priority=5')");
  }

  /**
   * Dry-runs a command through the web console's command translator. Returns the error message, or
   * an empty string on success.
   */
  private String dryRunError(String command) throws Exception {
    String script =
        "import('/console/commands.js').then(module => module.execute({words: '%s'.split(' ')}))"
            + ".then(result => result.dryRun ? '' : 'not a dry run', error => error.message)";
    return browser.value(script.formatted(command)).asText("no result");
  }

  /** Covers every command that a button or a suggested remedy can issue. */
  @Test
  void translatesCommandsToValidRequests() throws Exception {
    cluster.members(List.of("n1", "n2"));
    open("alice", alicesToken);
    String commands =
        """
        resource start db web, resource stop db, resource manage db, resource unmanage db, \
        resource meta ms target-role=Unpromoted, resource restart vip, resource cleanup, \
        resource refresh db n2, resource ban web, resource clear web, \
        resource param vip ip=10.0.0.9, resource param --utilization db cpu=1, node online n1 n2, \
        node maintenance n1, node ready n1, configure delete n3, node attribute n1 rack=, \
        node attribute --utilization n1 cpu=4, fence node n2, fence confirm n3 --force, \
        ticket grant T, ticket revoke T, ticket standby T, ticket activate T, \
        property set maintenance-mode=true, property unset cluster-name, configure delete db, \
        configure monitor db 11s, configure colocation db-with-web inf: db web""";
    for (String command : commands.split(", ")) {
      assertEquals("", dryRunError(command), command);
    }
    for (String command : List.of("configure show", "node standby n1 --wait", "fence node n1 n2")) {
      assertTrue(dryRunError(command).startsWith("The console does not support"), command);
    }
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void disablesApplyButtonWhenPreviewIsRejected() throws Exception {
    open("alice", alicesToken);
    browser.type("resource stop missing");
    browser.await("document.querySelector('dialog .problem.bad')?.innerText.includes('missing')");
    assertTrue(browser.value("document.querySelector('dialog .main').disabled").asBoolean());
    browser.errors.removeIf(complaint -> complaint.contains("status of 404"));
  }

  @Test
  void operatorCanUndoResourceMove() throws Exception {
    open("alice", alicesToken);
    assertTrue(node("n1").contains("apache"), node("n1"));
    browser.click(".group > a", "web");
    browser.click("dialog .command", "n2");
    browser.await("document.querySelector('dialog .steps li')");
    assertTrue(cluster.receivedCommands.isEmpty(), "the preview changed the cluster");
    browser.click("dialog button", "Apply");
    browser.await("document.querySelectorAll('.node')[1].innerText.includes('apache')");
    assertFalse(node("n1").contains("apache"), node("n1"));
    browser.click(".toast .command", "Undo");
    browser.click("dialog button", "Apply");
    browser.await("!document.querySelector('dialog').open");
    assertFalse(cluster.text().contains("cli-prefer-web"), cluster.text());
  }

  @Test
  void nodeDialogShowsImpactOfNodeFailure() throws Exception {
    cluster.playLosses();
    open("alice", alicesToken);
    browser.click(".node h2 a", "n1");
    browser.await("/loses power:[^]*vip/.test(document.querySelector('dialog').innerText)");
  }

  private void configure(String statements) throws Exception {
    String text =
        "node n1\nnode n2\nnode n3\nproperty stonith-enabled=false\nprimitive a lsb:a\nprimitive b lsb:b\n";
    cluster.begin(
        Files.writeString(directory.resolve("test.crm"), text + statements.replace("; ", "\n")),
        cluster.members);
  }

  private String texts(String selector) throws Exception {
    return browser
        .value(
            "[...document.querySelectorAll('%s')].map(e => e.innerText.trim()).join(', ')"
                .formatted(selector))
        .asText();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          location l a -inf: n2                           | Stop, Restart, Probe again, Unmanage, Move to n3
          colocation c inf: a b; location l b -inf: n3    | Stop, Restart, Probe again, Unmanage, Move to n2
          group g b a; location l b -inf: n3              | Stop, Restart, Probe again, Unmanage, Move to n2
          location l a rule -inf: defined #uname          | Stop, Probe again, Unmanage
          location cli-prefer-a a role=Started inf: n3    | Stop, Restart, Probe again, Clear moves and bans, Unmanage, Move to n1, Move to n2
          rsc_defaults target-role=Stopped                | Start, Probe again, Unmanage
          rsc_defaults is-managed=false                   | Probe again, Manage
          property maintenance-mode=true                  | Probe again
          """)
  void offersOnlyResourceActionsThatWork(String statements, String buttons) throws Exception {
    configure(statements);
    open("alice", alicesToken);

    browser.value("location.hash = '#/resource/a'");
    browser.await("document.querySelector('dialog .why')");

    assertEquals(buttons, texts("dialog .command"));
  }

  @Test
  void offersOnlyFenceConfirmationWithoutQuorum() throws Exception {
    cluster.members(List.of("n1"));
    cluster.quorate = false;
    open("alice", alicesToken);

    browser.click(".node h2 a", "n2");
    browser.await("document.querySelector('dialog h1')");

    assertEquals("Confirm that it is powered off", texts(".command"));
  }

  @Test
  void leadsWithOutageAndItsCause() throws Exception {
    configure("location nowhere a rule -inf: defined #uname");
    List<Cause> causes =
        ServiceLocations.causes(Explainer.of(cluster.cib, PolicySet.builtIn(), Cibs.nowSeconds()));
    cluster.findings =
        new Reply.Findings(
            null,
            RecentCauses.NONE.and(new RecentCauses.Explained(0, 0, causes)),
            /* withheld= */ false);
    open("vera", verasToken);

    assertEquals("a is down", texts(".problems > :first-child b"));
    assertTrue(texts(".outage li").contains("nowhere"), texts("main"));
    browser.click("header nav a", "Policies");
    browser.await("document.querySelector('main > a:first-child').innerText.includes('a is down')");
  }

  @Test
  void listsEachEventOfIncidentOnce() throws Exception {
    open("vera", verasToken);

    browser.click("header nav a", "Incidents");
    browser.click(".incidents a", "n3 was lost");
    browser.await("document.querySelector('.events')");

    assertEquals(
        "n3 was lost, Decision\nFence (off) n3 'peer is gone', fencing of n3 succeeded",
        texts(".events li > div"));
  }

  @Test
  void offersNoActionsToViewer() throws Exception {
    open("vera", verasToken);
    browser.click(".chip", "vip");
    browser.await("document.querySelector('dialog').innerText.includes('IPaddr2')");
    assertEquals(0, browser.value("document.querySelectorAll('.command').length").asInt());
  }

  /** Presses Tab until the element with the given text has the focus, then presses Enter. */
  private void choose(String words) throws Exception {
    for (int i = 0; i < 60; i++) {
      browser.press("Tab", TAB);
      if (browser.value("document.activeElement.innerText ?? ''").asText().equals(words)) {
        browser.press("Enter", ENTER);
        return;
      }
    }
    throw new AssertionError("not reachable by keyboard: '" + words + "'");
  }

  @Test
  void supportsKeyboardOnlyOperation() throws Exception {
    open("alice", alicesToken);
    choose("vip");
    browser.await("document.querySelector('dialog').open");
    browser.press("Escape", 27);
    browser.await("!document.querySelector('dialog').open");
    choose("n1");
    choose("Standby");
    browser.await("document.querySelector('dialog .steps li')");
    choose("Apply");
    browser.await("document.querySelectorAll('.node')[1].innerText.includes('apache')");
    choose("Undo");
    browser.await("document.querySelector('dialog .steps li')");
    choose("Apply");
    browser.awaitText(".toast", "Reverted");
  }

  @Test
  void createsServiceAndLoadsPolicyWithKeyboardOnly() throws Exception {
    open("alice", alicesToken);
    choose("New service");
    browser.await("document.querySelector('summary')");
    choose("web Apache at a virtual address");
    for (String value : List.of("10.0.0.77", "", "", "", "", "shop")) {
      browser.press("Tab", TAB);
      browser.call("Input.insertText", Map.of("text", value));
    }
    browser.press("Enter", ENTER);
    browser.await("document.querySelector('dialog .steps li')");
    choose("Apply");
    browser.awaitText(".toast", "Configured shop");

    choose("Policies");
    browser.await("document.querySelector('.rule')");
    choose("Load …");
    browser.await("document.querySelector('dialog .steps li')");
    choose("Apply");
    browser.awaitText(".toast", "Loaded site.drl");
  }

  @Test
  void pagesFitPhoneWidth() throws Exception {
    cluster.playLosses();
    browser.setViewport(375, 800, false);
    try {
      open("alice", alicesToken);
      for (String page : List.of("", "failures", "incidents", "timeline", "policies", "recipes")) {
        browser.value("location.hash = '#/" + page + "'");
        browser.await("!/Simulating|Loading/.test(document.body.innerText)");
        int width = browser.value("document.documentElement.scrollWidth").asInt();
        assertTrue(width <= 375, "page '" + page + "' is " + width + " px wide");
      }
    } finally {
      browser.setViewport(1280, 800, false);
    }
  }

  @Test
  void createsServiceFromRecipeForm() throws Exception {
    open("alice", alicesToken);
    browser.click("header nav a", "New service");
    browser.click("summary", "address");
    browser.value("document.querySelector('details[open] input[name=name]').focus()");
    browser.call("Input.insertText", Map.of("text", "other"));
    browser.value("document.querySelector('details[open] input[name=ip]').focus()");
    browser.call("Input.insertText", Map.of("text", "10.0.0.77"));
    browser.press("Enter", ENTER);
    browser.await("document.querySelector('dialog .steps li')");
    assertFalse(cluster.text().contains("10.0.0.77"), "the preview changed the cluster");
    assertFalse(
        browser.value("location.href").asText().contains("10.0.0.77"), "values may be secret");
    browser.click("dialog button", "Apply");
    browser.await("document.querySelector('.toast')?.innerText.includes('Configured')");
    assertTrue(cluster.text().contains("10.0.0.77"), cluster.text());
  }

  @Test
  void operatorCanLoadRule() throws Exception {
    open("alice", alicesToken);
    browser.click("header nav a", "Policies");
    browser.click(".rule button", "Load");
    browser.click("dialog button", "Apply");
    browser.await("document.querySelector('.toast')?.innerText.includes('Loaded site.drl')");
    assertTrue(cluster.text().contains("web prefers n1"), cluster.text());
  }

  @Test
  void keepButtonConfirmsPendingChange() throws Exception {
    new UnconfirmedChange("0.4", "0.5", 1_795_000_600_000L).writeTo(cluster.cib);
    open("alice", alicesToken);
    browser.click(".problem .command", "Keep the change");
    browser.click("dialog button", "Apply");
    browser.await("!document.querySelector('dialog').open");
    assertEquals(List.of(new Command.ConfirmChange()), cluster.receivedCommands);
  }

  /** Configures a cluster with 1000 resources. */
  static void beginLargeCluster(HttpsTest test, int nodeCount) throws Exception {
    StringBuilder text = new StringBuilder("property stonith-enabled=false\n");
    List<String> nodes = IntStream.rangeClosed(1, nodeCount).mapToObj(i -> "n" + i).toList();
    nodes.forEach(node -> text.append("node ").append(node).append('\n'));
    for (int i = 1; i <= 1000; i++) {
      text.append("primitive r%d ocf:heartbeat:Dummy op monitor interval=10s\n".formatted(i));
      text.append("location l%d r%d 100: n%d\n".formatted(i, i, i % nodeCount + 1));
    }
    test.cluster.begin(Files.writeString(test.directory.resolve("large.crm"), text), nodes);
    test.cluster.members(nodes);
  }

  @Test
  @Tag("long")
  void showsEveryResourceOfLargeCluster() throws Exception {
    beginLargeCluster(this, 64);
    open("alice", alicesToken);
    browser.await("document.querySelectorAll('.chip').length === 1000");
    browser.click(".chip", "r77");
    browser.awaitText("dialog .command", "Move to");
  }

  @Test
  void translatesPageWhenLanguageIsSelected() throws Exception {
    open("alice", alicesToken);
    browser.value(
        "(s => { s.value = 'ja'; s.dispatchEvent(new Event('change', {bubbles: true})) })"
            + "(document.querySelector('header select'))");
    browser.await("document.body.innerText.includes('リーダー')");
    browser.await("document.documentElement.lang === 'ja'");
  }

  @Test
  void translatesStatesAndTheReasonOfAVerdict() throws Exception {
    open("alice", alicesToken);
    String texts =
        """
        import('/console/messages.js').then(({setLanguage, translated}) => {
          setLanguage('ja');
          window.texts = ['standby (with active resources)', 'unclean (offline)', 'start',
            'stop is not running', 'no service is running', 'anything else'].map(translated).join('|');
          location.hash = '#/node/n1';
        })""";
    try {
      browser.value(texts);
      browser.awaitText("dialog h1 small", "オンライン");
      assertEquals(
          "スタンバイ (リソース稼働中)|要フェンス (オフライン)|起動中|stop が停止中|稼働中のサービスなし|anything else",
          browser.value("texts").asText());
    } finally {
      browser.value("localStorage.clear()");
    }
  }
}
