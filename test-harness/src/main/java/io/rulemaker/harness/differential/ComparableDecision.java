package io.rulemaker.harness.differential;

import io.rulemaker.cib.CibException;
import io.rulemaker.harness.corpus.Difference;
import io.rulemaker.harness.corpus.GraphContent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A decision in a normalized form, for comparing two schedulers.
 *
 * @param actions the keys of all actions in the graph
 * @param edges the direct dependencies between keys
 * @param scores the score lines
 */
record ComparableDecision(List<String> actions, List<String> edges, List<String> scores) {

  /** Builds a decision from the XML of a graph and the score lines. */
  static ComparableDecision of(String graph, List<String> scoreLines) throws CibException {
    GraphContent content = GraphContent.of(graph);
    return new ComparableDecision(
        content.actions(),
        content.edges(),
        scoreLines.stream().map(line -> line.strip().replaceAll("\\s+", " ")).toList());
  }

  /**
   * Returns one line for each action, edge or score that occurs only in this decision ({@code +})
   * or only in the other ({@code -}), such as {@code action + rsc_op:db_start_0@node1}.
   */
  List<String> differencesFrom(ComparableDecision other) {
    List<String> lines = new ArrayList<>();
    add("action", other.actions, actions, lines);
    add("edge", other.edges, edges, lines);
    add("score", other.scores, scores, lines);
    return lines;
  }

  private static void add(String what, List<String> theirs, List<String> ours, List<String> into) {
    Difference.surplus(theirs, ours)
        .forEach(
            (line, count) ->
                into.addAll(
                    Collections.nCopies(
                        Math.abs(count), what + (count < 0 ? " - " : " + ") + line)));
  }
}
