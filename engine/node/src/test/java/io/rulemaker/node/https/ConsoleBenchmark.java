package io.rulemaker.node.https;

import java.util.Arrays;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * Prints how long Chromium takes to render the web console. This is not a test and runs only when
 * selected explicitly: {@code -Dtest=ConsoleBenchmark}. It requires an otherwise idle machine.
 */
class ConsoleBenchmark extends HttpsTest {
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
    ConsoleTest.beginLargeCluster(this);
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

  private static void printMedian(String what, Callable<Long> measurementMs) throws Exception {
    long[] ms = new long[RUNS];
    for (int i = 0; i < RUNS; i++) {
      ms[i] = measurementMs.call();
    }
    Arrays.sort(ms);
    System.out.printf("%s: %d ms (median of %d)%n", what, ms[RUNS / 2], RUNS);
  }

  /** Returns the time in milliseconds from opening the console until a condition is true. */
  private long openMs(Browser browser, String condition) throws Exception {
    browser.value("location = 'about:blank'");
    long begin = System.nanoTime();
    browser.open("https://localhost:" + address().getPort() + "/", basic("alice", alicesToken));
    browser.await(condition);
    return (System.nanoTime() - begin) / 1_000_000;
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
