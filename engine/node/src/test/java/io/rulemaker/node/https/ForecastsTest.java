package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.analysis.CurrentResilience;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.analysis.survive.Progress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests when the HTTPS server computes a failure analysis of its own. */
@Timeout(120)
class ForecastsTest implements Analyzer {
  private final FakeCluster cluster = new FakeCluster();
  private final Forecasts forecasts = new Forecasts();
  private final AtomicInteger runs = new AtomicInteger();
  private final CompletableFuture<Void> begun = new CompletableFuture<>();
  private final CompletableFuture<Void> proceed = new CompletableFuture<>();
  private AdminException failure;

  @Override
  public <R> R run(Analysis<R> analysis) {
    return analysis.run();
  }

  @Override
  public <R> R runReporting(Analysis<R> analysis, Progress progress) {
    runs.incrementAndGet();
    if (failure != null) {
      throw failure;
    }
    progress.advanced(2, 7);
    begun.complete(null);
    proceed.join();
    return run(analysis);
  }

  private CurrentResilience now() {
    return new CurrentResilience(cluster.state(), this);
  }

  @Test
  void usesTheLeadersAnalysisWhileItIsCurrent() throws Exception {
    cluster.playLosses();

    assertNotNull(forecasts.poll(now()).report());
    assertEquals(0, runs.get());
  }

  @Test
  void clientsShareOneReplacementOfAnOutdatedAnalysis() throws Exception {
    cluster.playLosses();
    cluster.cib.set("epoch", "6");

    assertNull(forecasts.poll(now()).report());
    begun.get();
    assertEquals(new Forecasts.Status(2, 7, null), forecasts.poll(now()));
    proceed.complete(null);

    assertEquals("0.6", forecasts.await(now()).version());
    assertEquals("0.6", forecasts.poll(now()).report().version());
    assertEquals(1, runs.get());
  }

  @Test
  void changeDuringTheAnalysisGetsAnotherOne() throws Exception {
    assertNull(forecasts.poll(now()).report());
    begun.get();
    cluster.cib.set("epoch", "6");
    proceed.complete(null);

    assertEquals("0.6", forecasts.await(now()).version());
  }

  @Test
  void doesNotRepeatAnAnalysisThatExceededItsTimeLimit() {
    failure = AdminException.Kind.TIMEOUT.exception("too slow");

    assertThrows(AdminException.class, () -> forecasts.await(now()));
    assertThrows(AdminException.class, () -> forecasts.poll(now()));
    assertEquals(1, runs.get());
  }
}
