package io.rulemaker.node.decision;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.Element;
import io.rulemaker.common.thread.FixedPool;
import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.controller.report.RecentCauses.Explained;
import io.rulemaker.node.worker.CibUpdate;
import io.rulemaker.node.worker.Worker;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the causes of the leader's decisions after they are delivered, so that no action waits for
 * an explanation. Thread-safe.
 */
public final class CauseRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CauseRunner.class);
  private static final int MAX_DECISIONS = 8;
  private static final int MAX_SIMPLE_ACTIONS = 50;

  /** The largest cluster, measured as nodes times resources, for which decisions are explained. */
  static final int MAX_CLUSTER_SIZE = 20_000;

  /** The delay that lets the first actions, and any immediate follow-up decision, go first. */
  private static final long DELAY_MS = 300;

  private final Analyzers analyzers;
  private final Consumer<RecentCauses> results;
  private final FixedPool thread =
      new FixedPool(1, task -> ThreadPriority.computeThread(task, "causes"));
  private final Map<Long, Future<Explained>> decisions = new LinkedHashMap<>();

  /** The last result; accessed only by {@link #thread}. */
  private RecentCauses recent = RecentCauses.NONE;

  /** Selects the worker that explains a decision. */
  public interface Analyzers {
    /** A simple decision has few actions and no custom policies. */
    Analyzer select(int clusterSize, boolean simple);
  }

  public CauseRunner(Analyzers analyzers, Consumer<RecentCauses> results) {
    this.analyzers = analyzers;
    this.results = results;
  }

  /** Queues a decision, given its input with the {@code execution-date}. Returns at once. */
  public synchronized void onDecided(
      long decision, Element cib, List<PolicySource> policies, int actions) {
    if (thread.isShutdown()) {
      return;
    }
    decisions.remove(decision); // Each term numbers its decisions from 1.
    decisions.put(
        decision,
        thread.schedule(
            () -> explain(cib.copy(), policies, actions), DELAY_MS, TimeUnit.MILLISECONDS));
    if (decisions.size() > MAX_DECISIONS) {
      decisions.remove(decisions.keySet().iterator().next()).cancel(false);
    }
  }

  /** Returns the number of nodes times the number of top-level resources. */
  static int sizeOf(Element cib) {
    Element configuration = cib.child("configuration");
    return configuration.childrenOf("nodes", "node").size()
        * configuration.childrenOf("resources").size();
  }

  private Explained explain(Element cib, List<PolicySource> policies, int actions) {
    int size = sizeOf(cib);
    Explained explained = new Explained(0, 0, List.of());
    try {
      if (size <= MAX_CLUSTER_SIZE) {
        Analyzer analyzer =
            analyzers.select(size, policies.isEmpty() && actions <= MAX_SIMPLE_ACTIONS);
        explained =
            analyzer instanceof Worker worker
                ? worker.runOn(cib, changes -> new Explain(changes, policies))
                : analyzer.run(new Explain(new CibUpdate(cib, null), policies));
      }
    } catch (AdminException e) {
      if (!thread.isShutdown()) {
        LOG.warn(
            "Cannot find the causes of a decision; it is reported without them: {}",
            e.getMessage());
      }
    }
    recent = recent.and(explained);
    results.accept(recent);
    return explained;
  }

  /**
   * Waits for the causes of a decision. Returns none if it is too old, or another leader made it.
   */
  public List<Cause> of(Recording.Decided decided) {
    Future<Explained> result;
    synchronized (this) {
      result = decisions.get(decided.transition());
    }
    try {
      return result != null && result.get().digest() == Explained.digestOf(decided.summary())
          ? result.get().causes()
          : List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    } catch (CancellationException | ExecutionException e) {
      return List.of();
    }
  }

  @Override
  public synchronized void close() {
    thread.shutdownNow();
  }

  private record Explain(CibUpdate input, List<PolicySource> policies)
      implements Analysis<Explained> {
    /** The policies that this process used last. Loading them takes longer than a decision. */
    private static final AtomicReference<PolicySet> LOADED =
        new AtomicReference<>(PolicySet.builtIn());

    private PolicySet loaded() {
      return LOADED.updateAndGet(
          last -> last.sources().equals(policies) ? last : EffectivePolicies.of(policies));
    }

    @Override
    public Explained run() {
      Element cib = input.apply();
      long now = Long.parseLong(cib.get("execution-date", "0"));
      Explainer explainer =
          DecisionTask.takeExplainer(cib)
              .filter(any -> policies.isEmpty())
              .orElseGet(() -> Explainer.of(cib, loaded(), now));
      return new Explained(
          now,
          Explained.digestOf(explainer.decision().summary().lines()),
          ServiceLocations.causes(explainer));
    }
  }
}
