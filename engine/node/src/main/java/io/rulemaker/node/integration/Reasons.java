package io.rulemaker.node.integration;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Recording.Decided;
import io.rulemaker.rules.PolicySource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Explains the leader's decisions by rerunning the scheduler while the caller waits. Keeps the
 * inputs of the most recent decisions unless they are too large. Thread-safe.
 */
public final class Reasons {
  private static final Logger LOG = LoggerFactory.getLogger(Reasons.class);
  private static final int MAX_INPUTS = 8;

  /** The largest cluster, measured as nodes times resources, for which decisions are explained. */
  private static final int MAX_CLUSTER_SIZE = 20_000;

  private final Analyzer analyzer;
  private final Supplier<List<PolicySource>> policies;
  private final Map<Long, Element> inputs = new LinkedHashMap<>();

  public Reasons(Analyzer analyzer, Supplier<List<PolicySource>> policies) {
    this.analyzer = analyzer;
    this.policies = policies;
  }

  /** Stores the input of a decision, whose {@code execution-date} is the time of the decision. */
  public synchronized void addInput(long decision, Element cib) {
    Element configuration = cib.getOrCreateChild("configuration");
    int nodes = configuration.getOrCreateChild("nodes").children().size();
    if (nodes * configuration.getOrCreateChild("resources").children().size() <= MAX_CLUSTER_SIZE) {
      inputs.put(decision, cib);
      if (inputs.size() > MAX_INPUTS) {
        inputs.remove(inputs.keySet().iterator().next());
      }
    }
  }

  /**
   * Returns one explanatory sentence for each effect of a decision.
   *
   * @return an empty list if the decision's input is unavailable (for example, a previous leader
   *     made the decision), or if rerunning the scheduler fails or gives a different result
   */
  List<String> of(Decided decided) {
    Element cib;
    synchronized (this) {
      cib = inputs.get(decided.transition());
    }
    if (cib == null) {
      return List.of();
    }
    try {
      return analyzer.run(new Explain(cib.copy(), policies.get(), decided.summary()));
    } catch (AdminException e) {
      LOG.warn(
          "Cannot explain decision {}; notifying the integrations without an explanation: {}",
          decided.transition(),
          e.getMessage());
      return List.of();
    }
  }

  private record Explain(Element cib, List<PolicySource> policies, List<String> summary)
      implements Analysis<List<String>> {
    @Override
    public List<String> run() {
      long now = Long.parseLong(cib.get("execution-date", "0"));
      Explainer explainer = Explainer.of(cib, EffectivePolicies.of(policies), now);
      if (!explainer.decision().summary().lines().equals(summary)) {
        return List.of();
      }
      return explainer.describeEffects();
    }
  }
}
