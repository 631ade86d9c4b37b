package io.rulemaker.scenarios.recording;

import io.rulemaker.analysis.survive.DecisionDifference;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Planner;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.Recording.Ending;
import io.rulemaker.controller.Recording.SegmentBegun;
import io.rulemaker.controller.Recording.StepTaken;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.scheduler.transition.GraphXml;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Recomputes the decisions of a recording. Each decision is recomputed from the recorded state, and
 * the replay then continues with the recorded decision. A difference is therefore reported only
 * where it arises and does not affect later decisions.
 */
public final class RecordingReplay {
  private final List<PolicySource> files;
  private final Listener listener;
  private final Deque<Recording.Decided> recorded = new ArrayDeque<>();
  private List<PolicySource> active;
  private Planner planner;
  private Controller controller;
  private long atMs;
  private int segments;
  private int decisions;
  private int differences;
  private int steps;
  private int timingDifferences;

  /** Receives the progress of a replay. */
  public interface Listener {
    /** Called at the start of a segment, which contains the steps of one leader. */
    void segment(SegmentBegun beginning);

    /**
     * Called after a decision has been recomputed. {@code atMs} is the time of the recorded
     * decision, in ms since 1970.
     */
    void decided(long atMs, Recording.Decided then, DecisionDifference difference);
  }

  /**
   * The result of a replay.
   *
   * @param timingDifferences how often this release would have decided where the leader did not, or
   *     the reverse; 0 if the leader ran this release and only built-in control rules
   */
  public record Result(
      int segments, int steps, int decisions, int differences, int timingDifferences) {
    /** Returns whether all recomputed decisions matched the recording. */
    public boolean same() {
      return differences == 0;
    }
  }

  /**
   * Creates a replay that recomputes the decisions with the recorded policies. The given ones are
   * added, and replace those of the same names.
   */
  public RecordingReplay(PolicySet policies, Listener listener) {
    this.files = policies.sources();
    this.listener = listener;
  }

  /**
   * Recomputes all decisions.
   *
   * @throws ScenarioException if the recording is corrupt
   */
  public Result run(RecordingReader reader) throws ScenarioException {
    Recording next;
    while ((next = reader.next()) != null) {
      try {
        if (next instanceof SegmentBegun beginning) {
          begin(beginning);
        } else if (next instanceof StepTaken step && controller != null) {
          take(step);
        }
      } catch (RuntimeException | StackOverflowError e) {
        String why = String.valueOf(e).lines().findFirst().orElse("");
        throw reader.corrupt("cannot recompute this step: " + why, e);
      }
    }
    return new Result(segments, steps, decisions, differences, timingDifferences);
  }

  private void begin(SegmentBegun beginning) {
    segments++;
    atMs = beginning.atMs();
    listener.segment(beginning);
    active = null;
    Decision before = null;
    if (beginning.causes().isEmpty() && beginning.transitions() > 0) {
      long seconds = Math.floorDiv(atMs, 1000L);
      before = schedule(new ClusterSnapshot(beginning.cib().copy(), seconds));
    }
    // The policies under test apply only to scheduling decisions. The controller itself always uses
    // the built-in policies.
    controller = Controller.resume(this::decide, PolicySet.builtIn(), beginning, before);
  }

  private void take(StepTaken step) {
    steps++;
    atMs = step.atMs();
    if (step.disabledPolicies() != null) {
      PolicyRecord.of(step.disabledPolicies()).writeTo(controller.cib());
    }
    controller.step(step.events(), atMs);
    recorded.addAll(step.decisions());
    int attempts = recorded.size() + (step.ending() == Ending.COMPLETED ? 0 : 1);
    for (int i = 0; i < attempts; i++) {
      timingDifferences += controller.isDecisionDue() ? 0 : 1;
      controller.repeatDecision(atMs);
    }
    timingDifferences += controller.isDecisionDue() ? 1 : 0;
    if (step.ending() == Ending.DECISION_FAILED) {
      controller.undecided();
    }
  }

  private Decision schedule(ClusterSnapshot snapshot) {
    PolicyRecord.of(snapshot.cib()).withoutReplaced(files).writeTo(snapshot.cib());
    List<PolicySource> sources =
        PolicySource.replace(ConfiguredPolicies.enabled(snapshot.cib()), files);
    if (!sources.equals(active)) {
      try {
        planner = new Planner(PolicySet.of(sources));
      } catch (PolicyException e) {
        throw new IllegalArgumentException(e.problems().get(0), e);
      }
      active = sources;
    }
    return planner.decide(snapshot);
  }

  private Decision decide(ClusterSnapshot snapshot) {
    Recording.Decided then = recorded.poll();
    if (then == null) {
      return null; // The decision stays pending, as it did in the cluster.
    }
    Decision now = schedule(snapshot);
    decisions++;
    DecisionDifference difference = DecisionDifference.between(then, now);
    differences += difference.none() ? 0 : 1;
    listener.decided(atMs, then, difference);
    return new Decision(now.cluster(), GraphXml.read(then.graph()), now.summary());
  }
}
