package io.rulemaker.node.decision;

import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.integration.Reasons;
import io.rulemaker.node.runtime.CurrentConfiguration;
import io.rulemaker.node.runtime.LowPriorityProcesses;
import io.rulemaker.node.runtime.MemberLoop;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Computes the member's decisions, saves their inputs, and analyzes the saved inputs in the
 * background.
 */
public final class Decisions implements AutoCloseable {
  private final MemberLoop loop;
  private final NodeTimers timers;
  private final CurrentConfiguration current;
  private final PolicyWatcher policies;
  private final DecisionRunner runner;
  private final InputSeries inputs;
  private final LowPriorityProcesses processes = new LowPriorityProcesses();
  private volatile PolicySet lastCompiled = PolicySet.builtIn();
  private final Reasons reasons = new Reasons(this::activePolicies);

  /**
   * Loads the policies. {@code timings} supplies the failure detection and fencing times for the
   * fault tolerance analysis.
   */
  public Decisions(
      NodeConfig config,
      MemberLoop loop,
      NodeTimers timers,
      CurrentConfiguration current,
      Supplier<RuntimeFacts> timings) {
    this.loop = loop;
    this.timers = timers;
    this.current = current;
    this.policies = new PolicyWatcher(config.policies(), current.policySources());
    this.runner =
        new DecisionRunner(this::compile, config.decisionTimeoutMs(), timers, loop::offer);
    ShadowRunner shadow = new ShadowRunner(processes, this::userPolicies, loop::offer);
    SurvivalRunner survival =
        new SurvivalRunner(processes, timers, timings, loop, this::userPolicies, loop::offer);
    BiConsumer<MemberOutput.SaveInput, Path> onSaved = shadow::onSaved;
    this.inputs =
        new InputSeries(config.data().resolve("pengine"), onSaved.andThen(survival::onSaved));
  }

  /** Warms up the scheduler, and starts watching the policy files. */
  public void start() {
    WarmUp.run(activePolicies());
    policies.start(timers, loop::offer);
  }

  /** Executes a member output that concerns decisions. Returns false for any other output. */
  public boolean handle(MemberOutput output) {
    if (output instanceof MemberOutput.Decide request) {
      runner.begin(request);
    } else if (output instanceof MemberOutput.CheckPolicies request) {
      timers.after(0, () -> check(request));
    } else if (output instanceof MemberOutput.SaveInput input) {
      inputs.save(input);
      if (!current.integrations().isEmpty()) {
        reasons.addInput(input.decision(), input.cib());
      }
    } else {
      return false;
    }
    return true;
  }

  private void check(MemberOutput.CheckPolicies request) {
    String problem = policies.problem(request.policies());
    loop.offer(new MemberInput.PoliciesChecked(request.requestId(), problem));
  }

  /** Reloads the policies if the current configuration has changed them. */
  public void onConfigurationChanged() {
    policies.setConfigured(current.policySources());
  }

  /** Returns the built-in policies combined with {@link #userPolicies}. */
  public PolicySet activePolicies() {
    try {
      return compile(userPolicies());
    } catch (PolicyException e) {
      return PolicySet.builtIn(); // The watcher reports the problem.
    }
  }

  private PolicySet compile(List<PolicySource> sources) throws PolicyException {
    PolicySet set = lastCompiled;
    if (!set.sources().equals(sources)) {
      set = PolicySet.of(sources);
      lastCompiled = set;
    }
    return set;
  }

  /** Returns the policies that this node can use and that the cluster has not disabled. */
  public List<PolicySource> userPolicies() {
    return policies.active(current.policies());
  }

  public Reasons reasons() {
    return reasons;
  }

  @Override
  public void close() {
    inputs.close();
    processes.close();
    runner.close();
  }
}
