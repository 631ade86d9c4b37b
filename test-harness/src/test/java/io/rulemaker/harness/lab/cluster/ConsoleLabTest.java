package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.node.https.Browser;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operates a cluster with real agents from Chromium, which runs in the client's network. */
@Tag("long")
class ConsoleLabTest {
  private static final List<LabHost> HOSTS = WebCluster.hosts(3);
  private static final String FORM = "details[open] ";

  @TempDir private Path profile;
  private LiveCluster cluster;
  private Browser browser;
  private String token;

  @BeforeEach
  void start() throws Exception {
    cluster = LiveCluster.startWithLongTimeout("console", HOSTS, "chromium", "apache2", "curl");
    cluster.load(
        "web1",
        """
        primitive power stonith:fence_lab
        property stonith-enabled=true stonith-action=off
        """);
    cluster.command("web1", "cluster", "console", "enable");
    token =
        cluster
            .json("web1", "cluster", "user", "add", "alice", "--role", "operator", "--json")
            .path("token")
            .asText();
    browser = new Browser(profile, cluster.lab().inside(Lab.CLIENT, List.of()));
  }

  @AfterEach
  void stop() throws Exception {
    try (LiveCluster lab = cluster;
        Browser chromium = browser) {
      if (lab != null && chromium != null) {
        chromium.errors.removeIf(error -> error.contains("\"source\":\"network\""));
        assertEquals(List.of(), chromium.errors);
      }
    }
  }

  private void open(LabHost host, String route) throws Exception {
    String url = "https://" + host.address() + ":7801/";
    cluster.await(host.name() + " serves the console", () -> isServed(url));
    browser.open(url + "#/" + route, null);
    logIn();
  }

  private boolean isServed(String url) throws LabException {
    return cluster.lab().attempt(Lab.CLIENT, "curl", "-skm2", url).output().contains("Rulemaker");
  }

  private void logIn() throws Exception {
    browser.logIn("alice", token);
    browser.await("document.querySelector('.live:not(.off)')");
  }

  private void apply() throws Exception {
    browser.click("dialog button", "Apply");
    browser.await("!document.querySelector('dialog').open");
  }

  @Test
  void recipeCreatesAWebSiteThatClientsReach() throws Exception {
    open(HOSTS.get(0), "recipes");
    browser.click("summary", "Apache");
    browser.fill(FORM + "[name=ip]", cluster.address());
    browser.fill(FORM + "[name=config]", "/etc/httpd/conf/httpd.conf");
    browser.fill(FORM + "[name=program]", "/usr/sbin/not-installed");
    browser.click(FORM + "button", "Preview");
    browser.awaitText("label:has([name=program])", "not installed on web1, web2, web3.");
    cluster.lab().script("web1", "cp /usr/sbin/apache2 /usr/sbin/not-installed");
    browser.click(FORM + "button", "Preview");
    browser.awaitText("label:has([name=program])", "not installed on web2, web3.");

    browser.fill(FORM + "[name=program]", "/usr/sbin/apache2");
    browser.click(FORM + "button", "Preview");
    browser.awaitText("dialog .starts", "web-server starts on");
    String promised = browser.value("document.querySelector('dialog .starts').innerText").asText();
    String host = promised.substring(promised.lastIndexOf(' ') + 1);
    apply();

    String url = "http://" + cluster.address() + "/";
    cluster.await("the site is served", () -> cluster.page(url).equals("hello " + host));
    browser.click("header nav a", "Cluster");
    browser.awaitText(".chip.ok", "web-server");
    browser.click("header nav a", "Failures");
    browser.awaitText(".map thead", "web-server");
  }

  @Test
  void operatorContinuesOnAnotherMemberAfterTheServingHostLosesPower() throws Exception {
    cluster.load(
        "web1",
        """
        primitive app ocf:heartbeat:Dummy op monitor interval=10s
        location app-on-web1 app 100: web1
        """);
    open(HOSTS.get(0), "resource/app");
    browser.click("dialog .command", "Stop");
    browser.awaitText("dialog .stops", "app stops on web1");

    cluster.lab().powerOff("web1");

    browser.awaitText(".banner", "web1 is not responding");
    assertTrue(browser.value("document.querySelector('dialog .main').disabled").asBoolean());
    browser.click("dialog .banner a", "web2");
    logIn();
    assertEquals(
        HOSTS.get(1).address() + "#/resource/app",
        browser.value("location.hostname + location.hash").asText());
    cluster.await("app has failed over", () -> isRunningElsewhere("app"));
    browser.click("dialog .command", "Stop");
    browser.await("/app stops on web[23]/.test(document.querySelector('dialog').innerText)");
    apply();
    cluster.await("app is stopped", () -> cluster.nodesOn("web2", "app").isEmpty());

    String incident = cluster.json("web2", "incident", "list", "--json").at("/0/id").asText();
    assertFalse(incident.isEmpty());
    cluster.lab().powerOn("web1");
    open(HOSTS.get(0), "incidents");
    browser.click(".incidents a[href$='" + incident.replace(":", "%3A") + "']", "web1");
    browser.awaitText(".outages", "app");
  }

  private boolean isRunningElsewhere(String resource) throws LabException {
    Set<String> nodes = cluster.nodesOn("web2", resource);
    return !nodes.isEmpty() && !nodes.contains("web1");
  }
}
