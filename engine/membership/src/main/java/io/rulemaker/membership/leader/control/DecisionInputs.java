package io.rulemaker.membership.leader.control;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Severity;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Saves the input of each decision for operators, in the pe-input, pe-warn or pe-error series,
 * depending on the outcome (L-12). The time is stored in the CIB, so that replaying the input
 * yields the same decision.
 */
public final class DecisionInputs {
  private static final String INPUT = "pe-input";
  private static final String WARNING = "pe-warn";
  private static final String ERROR = "pe-error";

  // The default numbers of inputs that a series keeps.
  private static final int KEPT_INPUTS = 4000;
  private static final int KEPT_PROBLEMS = 5000;

  private final Outbox out;
  private final Deque<MemberOutput.SaveInput> queued = new ArrayDeque<>();
  private Set<String> notes = Set.of();
  private @Nullable Element input;

  DecisionInputs(Outbox out) {
    this.out = out;
  }

  /** Records the input of a decision that is about to be made. */
  void deciding(ClusterSnapshot snapshot) {
    input = snapshot.cib().copy().set("execution-date", Long.toString(snapshot.now()));
  }

  /**
   * Queues the input of a completed decision until {@link #save} is called. A queue is needed
   * because one controller step may make several decisions.
   *
   * @return the configuration problems and hints that are new since the previous decision
   */
  List<String> decided(TransitionPlan decision) {
    List<Problem> problems = decision.problems();
    String series = series(problems, decision);
    String limit = decision.properties().get(series + "-series-max");
    int kept = Integers.parse(limit, series.equals(INPUT) ? KEPT_INPUTS : KEPT_PROBLEMS);
    queued.add(new MemberOutput.SaveInput(0, series, kept, requireNonNull(input)));
    input = null;
    Set<String> before = notes;
    notes = new LinkedHashSet<>(problems.stream().map(Problem::toString).toList());
    notes.addAll(decision.hints());
    return notes.stream().filter(note -> !before.contains(note)).toList();
  }

  /** Returns whether the last decision reported a configuration problem or hint. */
  boolean reports(String note) {
    return notes.contains(note);
  }

  /** Stores the oldest queued input under the number now assigned to its decision. */
  public void save(long decision) {
    MemberOutput.SaveInput next = queued.remove();
    out.add(new MemberOutput.SaveInput(decision, next.series(), next.limit(), next.cib()));
  }

  private static String series(List<Problem> problems, TransitionPlan decision) {
    if (problems.stream().anyMatch(problem -> problem.severity() == Severity.ERROR)) {
      return ERROR;
    }
    boolean fences =
        decision.graph().actions().stream().anyMatch(action -> action.is(Task.STONITH));
    return problems.isEmpty() && !fences ? INPUT : WARNING;
  }
}
