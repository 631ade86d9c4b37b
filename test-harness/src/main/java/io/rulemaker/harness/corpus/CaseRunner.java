package io.rulemaker.harness.corpus;

import io.rulemaker.analysis.report.ScoreFormatter;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationPrinter;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.transition.GraphXml;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Runs one case according to the regression procedure (SO-43), combining its two runs into one. */
record CaseRunner(Corpus corpus, Scheduler scheduler, long clockSeconds) {
  /** Runs a case. If it fails, the output contains the error and everything written before it. */
  CaseOutput run(CorpusCase corpusCase) {
    List<String> summary = new ArrayList<>();
    List<String> scores = new ArrayList<>();
    AtomicReference<String> graph = new AtomicReference<>("");
    Throwable error = null;
    try {
      simulate(corpusCase, summary, scores, graph);
    } catch (Exception | StackOverflowError | AssertionError e) {
      error = e;
    }
    Collections.sort(scores);
    return new CaseOutput(text(summary), graph.get(), text(scores), error);
  }

  private void simulate(
      CorpusCase corpusCase,
      List<String> summary,
      List<String> scores,
      AtomicReference<String> graph)
      throws Exception {
    SimulationRequest request =
        new SimulationRequest(SimulationRequest.Stage.SIMULATE, corpusCase.time());
    SimulationPrinter.Options options =
        new SimulationPrinter.Options(false, false, false, Set.of());
    SimulationPrinter text =
        new SimulationPrinter(summary::add, summary::add, options) {
          @Override
          public ScoreListener scheduling() {
            return new ScoreFormatter(true, false, scores::add);
          }

          @Override
          public void decided(Decision decision) {
            graph.set(
                GraphContent.withoutIgnored(CibWriter.write(GraphXml.write(decision.graph()))));
            super.decided(decision);
          }
        };
    new Simulation(scheduler, request, text, clockSeconds)
        .run(CibReader.read(corpus.input(corpusCase)));
  }

  private static String text(List<String> lines) {
    return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
  }
}
