package io.rulemaker.harness.corpus;

import io.rulemaker.analysis.report.ScoreFormatter;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationPrinter;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.cib.CibReader;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.transition.GraphXml;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/**
 * Runs cases in parallel in one JVM. A case that hangs or fails does not affect the others.
 *
 * @param clockSeconds the time for cases that do not record one, in seconds since the Unix epoch
 */
public record CorpusRun(Corpus corpus, Scheduler scheduler, long clockSeconds) {
  private static final long CASE_TIMEOUT_MS = 60_000;

  /**
   * Runs the cases and compares their output with the expected output. Returns the results in the
   * order of the cases.
   */
  public List<CaseResult> run(List<CorpusCase> cases, int threads)
      throws InterruptedException, ExecutionException {
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      List<Future<CaseResult>> running =
          cases.stream().map(each -> pool.submit(() -> runAndCompare(each))).toList();
      List<CaseResult> results = new ArrayList<>();
      for (Future<CaseResult> each : running) {
        results.add(each.get());
      }
      return results;
    } finally {
      pool.shutdownNow();
    }
  }

  private CaseResult runAndCompare(CorpusCase corpusCase) throws IOException {
    long start = System.nanoTime();
    CaseOutput output = runWithTimeout(corpusCase);
    long milliseconds = (System.nanoTime() - start) / 1_000_000;
    OutputComparison verdict = OutputComparison.of(corpus.expected(corpusCase), output);
    return new CaseResult(corpusCase, output, verdict, milliseconds);
  }

  /** Runs a case in its own thread, which is abandoned if it times out. */
  private CaseOutput runWithTimeout(CorpusCase corpusCase) {
    CaseOutput[] output = new CaseOutput[1];
    DaemonThread thread =
        DaemonThread.begin(() -> output[0] = simulate(corpusCase), corpusCase.name());
    thread.await(CASE_TIMEOUT_MS);
    if (output[0] != null) {
      return output[0];
    }
    TimeoutException timeout = new TimeoutException("timed out after " + CASE_TIMEOUT_MS + " ms");
    timeout.setStackTrace(thread.getStackTrace());
    return new CaseOutput("", "", "", timeout);
  }

  /**
   * Simulates a case, producing the summary, graph and scores in a single run instead of the two
   * that SO-43 describes. If the simulation fails, the result contains the error and the output
   * written so far.
   */
  private CaseOutput simulate(CorpusCase corpusCase) {
    List<String> summary = new ArrayList<>();
    List<String> scores = new ArrayList<>();
    StringBuilder graph = new StringBuilder();
    SimulationPrinter.Options options =
        new SimulationPrinter.Options(
            /* quiet= */ false, /* scores= */ false, /* utilization= */ false, Set.of());
    SimulationPrinter printer =
        new SimulationPrinter(summary::add, summary::add, options) {
          @Override
          public ScoreListener scheduling() {
            return new ScoreFormatter(/* scores= */ true, /* utilization= */ false, scores::add);
          }

          @Override
          public void decided(Decision decision) {
            graph.append(GraphContent.withoutIgnored(GraphXml.text(decision.graph())));
            super.decided(decision);
          }
        };
    SimulationRequest request =
        new SimulationRequest(SimulationRequest.Stage.SIMULATE, corpusCase.time());
    Throwable error = null;
    try {
      new Simulation(scheduler.forSanitizedInput(), request, printer, clockSeconds)
          .run(CibReader.read(corpus.input(corpusCase)));
    } catch (Exception | StackOverflowError | AssertionError e) {
      error = e;
    }
    Collections.sort(scores);
    return new CaseOutput(text(summary), graph.toString(), text(scores), error);
  }

  private static String text(List<String> lines) {
    return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
  }
}
