package io.rulemaker.node.decision;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.agents.process.Deadline;
import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.guard.OscillationDetector;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Planner;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.node.worker.CibUpdate;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Cluster;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;

/**
 * Computes one decision in the worker process, which keeps the CIB and the scheduler's caches from
 * one decision to the next.
 *
 * @param changes the changes to the CIB since the previous task in the same process
 * @param now the time of the decision, in epoch seconds
 * @param cancelAfterMs when to stop the custom rules, so that the failure names the running rule
 */
record DecisionTask(CibUpdate changes, long now, List<PolicySource> policies, long cancelAfterMs)
    implements Analysis<DecisionTask.Outcome> {

  /**
   * Either a plan, or the reason why there is none.
   *
   * @param file the policy file that caused the failure; null if there is none or it is unknown
   * @param compilerUnavailable whether the policy compiler failed
   */
  record Outcome(TransitionPlan plan, String failure, String file, boolean compilerUnavailable) {}

  @Override
  public Outcome run() {
    try {
      return new Outcome(ProcessState.INSTANCE.decide(this), null, null, false);
    } catch (PolicyException e) {
      return new Outcome(
          null, e.problems().get(0), e.fileAmong(policies), e.isCompilerUnavailable());
    } catch (PolicyFailure e) {
      return new Outcome(null, e.getMessage(), e.file(), false);
    }
  }

  /** Returns the reasons of this process's last decision once, if it had exactly this input. */
  static Optional<Explainer> takeExplainer(Element cib) {
    ProcessState state = ProcessState.INSTANCE;
    Optional<Explainer> last = Optional.ofNullable(state.explainable);
    state.explainable = null;
    return last.filter(
        it -> it.decision().cluster().cib == cib && cib.revision() == state.explainableRevision);
  }

  /** The state that a worker process keeps between decisions. */
  private static final class ProcessState {
    static final ProcessState INSTANCE = new ProcessState();

    /** The cluster size (nodes times resources) at which {@link #adaptHeap} lets the heap grow. */
    private static final long LARGE_CLUSTER = 900;

    private final NodeTimers timers = new NodeTimers(1, "timer");
    private List<PolicySource> sources;
    private Planner planner;
    private OscillationDetector detector;
    private Deadline deadline;
    private boolean roomyHeap;
    private Explainer explainable;
    private int explainableRevision;

    TransitionPlan decide(DecisionTask task) throws PolicyException {
      explainable = null;
      ClusterSnapshot snapshot = new ClusterSnapshot(task.changes.apply(), task.now);
      if (!task.policies.equals(sources)) {
        open(task.policies);
      }
      sources = null; // A planner is not reused after a failure.
      deadline = new Deadline(timers, task.cancelAfterMs, () -> {});
      try {
        Explainer explainer =
            recordsReasons(task, snapshot) ? Explainer.of(planner, snapshot) : null;
        Decision decision = explainer == null ? planner.decide(snapshot) : explainer.decision();
        detector.check(snapshot, decision);
        TransitionPlan plan = TransitionPlan.of(decision);
        adaptHeap(decision.cluster());
        sources = task.policies;
        explainable = explainer;
        explainableRevision = snapshot.cib().revision();
        return plan;
      } finally {
        deadline.close();
      }
    }

    /** Recording the reasons costs much less than deciding again, unless the cluster is large. */
    private static boolean recordsReasons(DecisionTask task, ClusterSnapshot snapshot) {
      return task.policies.isEmpty()
          && CauseRunner.sizeOf(snapshot.cib()) <= CauseRunner.MAX_CLUSTER_SIZE;
    }

    /**
     * Lets the heap grow once the cluster is large. The worker starts with a small heap to save
     * memory, but that would cause a full garbage collection during every large decision.
     */
    private void adaptHeap(Cluster cluster) {
      if (!roomyHeap
          && (long) cluster.nodes.size() * cluster.resourcesById.size() >= LARGE_CLUSTER) {
        roomyHeap = true;
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        jvm.setVMOption("MaxHeapFreeRatio", "90");
        jvm.setVMOption("MinHeapFreeRatio", "80");
      }
    }

    private void open(List<PolicySource> policies) throws PolicyException {
      PolicySet all = PolicySet.of(policies).withCancellation(() -> deadline.hasExpired());
      planner = new Planner(all);
      detector = new OscillationDetector(all);
    }
  }
}
