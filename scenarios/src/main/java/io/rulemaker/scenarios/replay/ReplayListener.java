package io.rulemaker.scenarios.replay;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.rules.Derivation;
import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scheduler.ClusterSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Receives the progress of a replay. Times are in ms since the start of the replay. */
public interface ReplayListener {
  /** Ignores everything, which makes a replay faster. */
  ReplayListener SILENT =
      new ReplayListener() {
        @Override
        public boolean showsDetails() {
          return false;
        }
      };

  /** Returns whether to explain each decision, and to call {@link #converged}. Both are slow. */
  default boolean showsDetails() {
    return true;
  }

  /** Called once, before the cluster starts. */
  default void begins(Scenario scenario) {}

  /**
   * Called when a step begins.
   *
   * @param number the 1-based step number; 0 for the cluster start
   * @param title the step's title, possibly empty
   */
  default void step(long timeMs, int number, String title) {}

  /** Called when an event is applied to the cluster. */
  default void happened(long timeMs, String what) {}

  /** Called when the controller receives or sends a message. */
  default void onMessage(long timeMs, Message message) {}

  /**
   * Called when the cluster resumes from a recorded state. {@code places} maps each service, or
   * each instance of a unique clone, to the nodes on which it runs.
   */
  default void resumes(Map<String, Set<String>> places) {}

  /**
   * Called with the input of a decision, which is valid only during the call.
   *
   * @param number the 1-based number of the decision in the replay. If the leader discards the
   *     decision, the next one has the same number.
   */
  default void deciding(int number, ClusterSnapshot input) {}

  /**
   * Called when the cluster has made a decision.
   *
   * @param partition names the deciding leader and its members; empty if the network is intact
   */
  default void decided(long timeMs, String partition, Effect.Decided decided, List<Cause> why) {}

  /** Called with the nodes that cannot reach a majority of the running nodes, when those change. */
  default void isolated(long timeMs, List<String> nodes) {}

  /** Called when an action has completed. */
  default void acted(long timeMs, CompletedAction action) {}

  /** Called when a transition has ended. */
  default void ended(long timeMs, Effect.TransitionEnded ending) {}

  /** Called with a notice for the operator. */
  default void note(long timeMs, String text) {}

  /** Called when the cluster has converged, with the actual locations of resources. */
  default void converged(long timeMs, List<ResourceLocation> placements) {}

  /** Called after a step for each service that policies keep down, apparently on purpose. */
  default void intendedOutage(String service) {}

  /** Called when an expectation has been checked, or an invariant is violated. */
  default void checked(Check check) {}

  /** Called at the end with the custom rules that drew a conclusion in any decision. */
  default void fired(Set<Derivation> rules) {}

  /** Called when the scenario has finished. */
  default void over(ReplayResult result) {}
}
