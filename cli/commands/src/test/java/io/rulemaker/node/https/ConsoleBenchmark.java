package io.rulemaker.node.https;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.analysis.history.IncidentFinder;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.Timeline;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Prints how long Chromium takes to render the web console. This is not a test and runs only when
 * selected explicitly: {@code -Dtest=ConsoleBenchmark}. It requires an otherwise idle machine.
 */
class ConsoleBenchmark extends CommandsHttpsTest {
  private static final int RUNS = 5;

  @Test
  void measuresSmallCluster() throws Exception {
    cluster.carriesOut = true;
    try (Browser browser = new Browser(directory.resolve("profile"))) {
      printMedian("First page", () -> openMs(browser, "document.querySelector('.node')"));
    }
  }

  @Test
  void measuresLargeCluster() throws Exception {
    cluster.carriesOut = true;
    ConsoleTest.beginLargeCluster(this, 64);
    String complete = "document.querySelectorAll('.chip').length === 1000";
    String search =
        "const f = document.querySelector('header input'); f.value = 'r77';"
            + " f.dispatchEvent(new Event('input', {bubbles: true}))";
    try (Browser browser = new Browser(directory.resolve("profile"))) {
      printMedian("First page, 64 nodes with 1000 resources", () -> openMs(browser, complete));
      printMedian(
          "Search",
          () -> {
            openMs(browser, complete);
            return drawnAfterMs(browser, search);
          });
      printMedian(
          "Explanation",
          () -> {
            openMs(browser, complete);
            return drawnAfterMs(browser, "document.querySelector('.chip').click()");
          });
    }
  }

  /** Measures each page with 1,000 resources on 16 nodes. */
  @Test
  void measuresEveryPage() throws Exception {
    cluster.carriesOut = true;
    ConsoleTest.beginLargeCluster(this, 16);
    cluster.account = lossOfANode();
    cluster.playLosses();
    Map<String, String> pages = new LinkedHashMap<>();
    pages.put("", ".chip");
    pages.put("failures", ".map");
    pages.put("incidents", ".incidents a");
    pages.put("incidents/" + cluster.account.incidents().get(0).id(), ".report");
    pages.put("timeline", ".lanes");
    pages.put("policies", ".rule");
    pages.put("recipes", "main details");
    try (Browser browser = new Browser(directory.resolve("profile"))) {
      for (Map.Entry<String, String> page : pages.entrySet()) {
        String shown = "document.querySelector('" + page.getValue() + "')";
        printMedian("#/" + page.getKey(), () -> openMs(browser, page.getKey(), shown));
      }
    }
  }

  /** Measures the dialogs of that cluster, and how soon a failover is shown. */
  @Test
  void measuresDialogsAndFailover() throws Exception {
    cluster.carriesOut = true;
    ConsoleTest.beginLargeCluster(this, 16);
    try (Browser browser = new Browser(directory.resolve("profile"))) {
      String actions = "document.querySelector('dialog .command')";
      for (String dialog : List.of("node/n2", "resource/r77")) {
        printMedian("#/" + dialog, () -> openMs(browser, dialog, actions));
      }
      openMs(browser, "document.querySelector('.chip')");
      Iterator<String> victims = List.copyOf(cluster.members).listIterator(1);
      printMedian("Failover", () -> failoverMs(browser, victims.next()));
    }
  }

  private static Incidents lossOfANode() {
    TimelineBuilder builder = new TimelineBuilder(1_000);
    long atMs = System.currentTimeMillis() - 120_000;
    Map<String, Set<String>> services = new HashMap<>();
    IntStream.rangeClosed(1, 1000).forEach(i -> services.put("r" + i, Set.of("n" + (i % 16 + 1))));
    builder.runs(atMs, services);
    builder.take(
        atMs + 60_000,
        new Event.MembershipChanged("n1", List.of(), List.of("n3"), List.of(), true));
    Timeline timeline = builder.build();
    return new Incidents(timeline, IncidentFinder.in(timeline));
  }

  /** Returns the time from when the member reports a failover until the page has drawn it. */
  private long failoverMs(Browser browser, String node) throws Exception {
    FakeCluster after = new FakeCluster();
    after.cib = cluster.cib.copy();
    after.losePower(node);
    cluster.cib = after.cib;
    cluster.members(cluster.members.stream().filter(each -> !each.equals(node)).toList());
    long begin = System.nanoTime();
    browser.await(
        "document.querySelector('.node.away:not(:has(.chip)) [href$=\"/" + node + "\"]')");
    return (System.nanoTime() - begin) / 1_000_000 + drawnAfterMs(browser, "");
  }

  private static void printMedian(String what, Callable<Long> measurementMs) throws Exception {
    long[] ms = new long[RUNS];
    for (int i = 0; i < RUNS; i++) {
      ms[i] = measurementMs.call();
    }
    Arrays.sort(ms);
    System.out.printf(
        "%s: %d ms (median of %d; at most %d ms)%n", what, ms[RUNS / 2], RUNS, ms[RUNS - 1]);
  }

  /** Returns the time in milliseconds from opening the console until a condition is true. */
  private long openMs(Browser browser, String condition) throws Exception {
    return openMs(browser, "", condition);
  }

  private long openMs(Browser browser, String route, String condition) throws Exception {
    browser.value("location = 'about:blank'");
    long begin = System.nanoTime();
    browser.open(
        "https://localhost:" + address().getPort() + "/#/" + route, basic("alice", alicesToken));
    browser.await(condition);
    return (System.nanoTime() - begin) / 1_000_000 + drawnAfterMs(browser, "");
  }

  /** Returns the time in milliseconds that the page takes to render the result of a script. */
  private static long drawnAfterMs(Browser browser, String script) throws Exception {
    return browser
        .value(
            "new Promise(done => { const begin = performance.now(); "
                + script
                + "; requestAnimationFrame(() => requestAnimationFrame("
                + "() => done(Math.round(performance.now() - begin)))) })")
        .asLong();
  }
}
