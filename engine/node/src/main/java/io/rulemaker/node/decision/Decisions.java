package io.rulemaker.node.decision;

import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.runtime.AttributePublisher;
import io.rulemaker.node.runtime.CurrentConfiguration;
import io.rulemaker.node.runtime.MemberLoop;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.node.worker.ClientAnalyzer;
import io.rulemaker.node.worker.Worker;
import io.rulemaker.node.worker.WorkerKind;
import io.rulemaker.node.worker.WorkerLimits;
import io.rulemaker.rules.PolicySource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Computes the member's decisions, saves their inputs, and analyzes the cluster in the background.
 */
public final class Decisions implements AutoCloseable {
  private static final long PRELOAD_INTERVAL_MS = 5_000;
  private static final long MIN_REQUEST_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(30);
  private static final long BACKGROUND_TIMEOUT_MS = TimeUnit.MINUTES.toMillis(10);

  /** The largest cluster, as nodes times resources, that the decision worker itself explains. */
  private static final int SMALL_CLUSTER = 500;

  private final MemberLoop loop;

  private final CurrentConfiguration current;
  private final PolicyWatcher policies;
  private final DecisionRunner runner;
  private final InputSeries inputs;
  private final SurvivalRunner survival;
  private final ClientAnalyzer requests;
  private final Worker background;
  private final CauseRunner causes;
  private List<PolicySource> decidedWith = List.of();
  private List<PolicySource> preloaded;

  /** A dedicated thread for compiling policies, so that the member's timers are not delayed. */
  private final NodeTimers compilations = new NodeTimers(1, "policies");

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
    this.current = current;
    this.policies = new PolicyWatcher(config.policies(), current.policySources());
    long timeoutMs = config.decisionTimeoutMs();
    this.runner = new DecisionRunner(WorkerLimits.withTimeout(timeoutMs), timers, loop::offer);
    WorkerLimits request = WorkerLimits.withTimeout(Math.max(timeoutMs, MIN_REQUEST_TIMEOUT_MS));
    this.requests = new ClientAnalyzer(request, timers);
    this.background =
        new Worker(WorkerKind.BACKGROUND, WorkerLimits.withTimeout(BACKGROUND_TIMEOUT_MS), timers);
    this.causes =
        new CauseRunner(
            this::explainer,
            recent ->
                loop.offer(new MemberInput.Analyzed(new Reply.Findings(null, recent, false))));
    this.survival =
        new SurvivalRunner(
            background::submit, timers, timings, loop, this::userPolicies, loop::offer);
    this.inputs = new InputSeries(config.data().resolve("pengine"));
  }

  /**
   * Starts and warms up the worker process for decisions, and starts watching the policy files.
   *
   * @throws CommandFailure if this node cannot compute decisions, and so must not become leader
   */
  public void start() throws CommandFailure {

    inputs.start();
    compilations.after(0, ThreadPriority::setCompute);

    preloaded = userPolicies();
    String problem = runner.warmUp(preloaded).join();
    if (problem != null) {
      throw new CommandFailure(
          ExitCodes.INTERNAL, "This node cannot compute decisions: " + problem);
    }
    policies.start(compilations, loop::offer);
    compilations.every(PRELOAD_INTERVAL_MS, this::preload);
  }

  /** Keeps an attribute set to the reason why this node cannot compute decisions. */
  public void reportObstacle(NodeTimers timers, AttributePublisher publisher) {
    runner.reportObstacleTo(obstacle -> publisher.set(obstacle.orElse(null)));
    publisher.start(timers);
  }

  /**
   * Loads changed policies into the worker process while this node is not the leader, so that its
   * first decision as leader is fast.
   */
  private void preload() {
    List<PolicySource> active = userPolicies();
    if (!loop.leads() && !active.equals(preloaded)) {
      preloaded = active;
      runner.warmUp(active);
    }
  }

  /** Executes a member output that concerns decisions. Returns false for any other output. */
  public boolean handle(MemberOutput output) {
    if (output instanceof MemberOutput.Decide request) {
      decidedWith = request.policies();
      runner.begin(request);
    } else if (output instanceof MemberOutput.CheckPolicies request) {
      compilations.after(0, () -> check(request));
    } else if (output instanceof MemberOutput.SaveInput input) {
      inputs.save(input);
      survival.onDecided(input);
      causes.onDecided(input.decision(), input.cib(), decidedWith, runner.lastActionCount());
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

  /** Returns the policies that this node can use and that the cluster has not disabled. */
  public List<PolicySource> userPolicies() {
    return policies.active(current.policies());
  }

  /** Returns the analyzer for the analyses that clients request. */
  public Analyzer requests() {
    return requests;
  }

  /** Returns the worker for the trial runs of configuration changes. */
  public Worker trialRuns() {
    return requests.requests();
  }

  public CauseRunner causes() {
    return causes;
  }

  /**
   * Selects the worker that explains a decision. A small cluster takes milliseconds, and a few
   * actions take about as long as the decision, which does not justify another process. Outgoing
   * events must not wait for a background analysis.
   */
  private Analyzer explainer(int clusterSize, boolean simple) {
    if (clusterSize <= SMALL_CLUSTER || simple) {
      return runner.worker();
    }
    return current.integrations().isEmpty() ? background : requests.requests();
  }

  @Override
  public void close() {
    inputs.close();
    causes.close();
    compilations.close();
    requests.close();
    background.close();
    runner.close();
  }
}
