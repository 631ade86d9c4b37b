package io.rulemaker.harness.corpus;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.scheduler.Scheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs cases in parallel in one JVM. A case that hangs or fails does not affect the others. */
public final class CorpusRun {
  private static final long CASE_TIMEOUT_MS = 60_000;

  private final Corpus corpus;
  private final CaseRunner runner;

  /**
   * Creates a run over a corpus.
   *
   * @param clockSeconds the time for cases that do not record one, in seconds since the Unix epoch
   */
  public CorpusRun(Corpus corpus, Scheduler scheduler, long clockSeconds) {
    this.corpus = corpus;
    this.runner = new CaseRunner(corpus, scheduler, clockSeconds);
  }

  /**
   * Runs the cases and compares their output with the expected output. The results are in the order
   * of the cases.
   */
  public List<CaseResult> run(List<CorpusCase> cases, int threads)
      throws IOException, InterruptedException {
    CaseResult[] results = new CaseResult[cases.size()];
    AtomicInteger next = new AtomicInteger();
    List<IOException> failures = new ArrayList<>();
    List<Thread> workers = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      Thread worker = new Thread(() -> work(cases, results, next, failures), "corpus-" + (i + 1));
      worker.start();
      workers.add(worker);
    }
    for (Thread worker : workers) {
      worker.join();
    }
    if (!failures.isEmpty()) {
      throw failures.get(0);
    }
    return List.of(results);
  }

  private void work(
      List<CorpusCase> cases,
      CaseResult[] results,
      AtomicInteger next,
      List<IOException> failures) {
    try {
      for (int i = next.getAndIncrement(); i < cases.size(); i = next.getAndIncrement()) {
        results[i] = runAndCompare(cases.get(i));
      }
    } catch (IOException e) {
      synchronized (failures) {
        failures.add(e);
      }
      next.set(cases.size());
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
        DaemonThread.begin(() -> output[0] = runner.run(corpusCase), corpusCase.name());
    thread.await(CASE_TIMEOUT_MS);
    if (output[0] != null) {
      return output[0];
    }
    TimeoutException timeout = new TimeoutException("timed out after " + CASE_TIMEOUT_MS + " ms");
    timeout.setStackTrace(thread.getStackTrace());
    return new CaseOutput("", "", "", timeout);
  }
}
