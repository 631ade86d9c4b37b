package io.rulemaker.node.decision;

import io.rulemaker.admin.analysis.ResilienceAnalysis;
import io.rulemaker.admin.common.ForecastInputs;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.rules.PolicySource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recomputes which failures the cluster can survive after a decision, unless the {@link
 * ForecastInputs} are unchanged. It runs only on the leader. Thread-safe.
 */
public final class SurvivalRunner {
  private static final Logger LOG = LoggerFactory.getLogger(SurvivalRunner.class);

  /** How long the configuration and membership must be unchanged before the analysis starts. */
  private static final long DEBOUNCE_MS = 3_000;

  private final Function<ResilienceAnalysis, CompletableFuture<ResilienceSummary>> worker;
  private final TaskTimer timers;
  private final Supplier<RuntimeFacts> runtimeFacts;
  private final MemberClient member;
  private final Supplier<List<PolicySource>> activePolicies;
  private final Consumer<MemberInput> results;

  /** The digest of the cluster state on which the latest decision was based. */
  private String lastBasis = "";

  /** The digest of the last analyzed state; empty if a decision has been made since. */
  private String analyzedBasis = "";

  private record Result(ForecastInputs inputs, ResilienceSummary summary) {}

  /** The last analysis; null if there is none, or if it failed. */
  private volatile Result lastResult;

  private Element pendingInput;
  private int changes;
  private boolean busy;

  /**
   * Creates a runner. The fencing duration in {@code runtimeFacts} is used until an actual duration
   * has been measured.
   */
  public SurvivalRunner(
      Function<ResilienceAnalysis, CompletableFuture<ResilienceSummary>> worker,
      TaskTimer timers,
      Supplier<RuntimeFacts> runtimeFacts,
      MemberClient member,
      Supplier<List<PolicySource>> activePolicies,
      Consumer<MemberInput> results) {
    this.worker = worker;
    this.timers = timers;
    this.runtimeFacts = runtimeFacts;
    this.member = member;
    this.activePolicies = activePolicies;
    this.results = results;
  }

  /** Schedules an analysis. Returns at once, so that it can be called on the member loop. */
  public void onDecided(MemberOutput.SaveInput input) {
    timers.after(0, () -> schedule(input.cib()));
  }

  private synchronized void schedule(Element input) {
    String basis = ResilienceSummary.basisOf(input);
    // An attribute that changes constantly must not postpone the analysis forever.
    if (pendingInput == null || !basis.equals(lastBasis)) {
      postpone();
    }
    lastBasis = basis;
    analyzedBasis = "";
    pendingInput = input;
  }

  private void postpone() {
    int change = ++changes;
    timers.after(DEBOUNCE_MS, () -> begin(change));
  }

  private synchronized void begin(int change) {
    if (change != changes || busy || pendingInput == null) {
      return;
    }
    busy = true;
    Element input = pendingInput;
    pendingInput = null;
    // The reply arrives on the member loop, which must not be delayed.
    member.ask(new Command.Query(), reply -> timers.after(0, () -> analyze(input, reply)));
  }

  /**
   * Analyzes the current state. A transition changes that state without another decision, so the
   * state is examined again until the cluster is idle.
   */
  private synchronized void analyze(Element input, Reply reply) {
    if (!(reply instanceof Reply.State state) || !state.node().equals(state.leader())) {
      finish();
      return;
    }
    if (!state.settled() && pendingInput == null) {
      pendingInput = input;
    }
    String basis = ResilienceSummary.basisOf(state.cib());
    if (!state.settled() && basis.equals(analyzedBasis)) {
      finish();
      return;
    }
    analyzedBasis = basis;
    Element cib = state.cib().set("execution-date", input.get("execution-date"));
    RuntimeFacts facts = runtimeFacts.get().with(Reply.Fencing.averageMs(state.fencings()));
    List<PolicySource> policies = activePolicies.get();
    ForecastInputs inputs =
        new ForecastInputs(cib.copy(), List.copyOf(policies), facts, state.settled());
    if (lastResult != null && inputs.isEquivalentTo(lastResult.inputs())) {
      publish(
          lastResult
              .summary()
              .describing(cib)); // Another leader may have replaced it in the meantime.
      return;
    }
    worker
        .apply(new ResilienceAnalysis(cib, policies, facts))
        .whenComplete(
            (summary, failure) -> {
              lastResult = failure == null ? new Result(inputs, summary) : null;
              publish(failure == null ? summary : failed(cib, facts, failure));
            });
  }

  private void publish(ResilienceSummary summary) {
    results.accept(new MemberInput.Analyzed(new Reply.Findings(summary)));
    finish();
  }

  private static ResilienceSummary failed(Element cib, RuntimeFacts facts, Throwable failure) {
    String reason = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    LOG.warn(
        "Cannot analyze the fault tolerance of the cluster; retrying after the next decision: {}",
        reason);
    return ResilienceSummary.unknown(cib, facts, "the analysis failed: " + reason);
  }

  private synchronized void finish() {
    busy = false;
    if (pendingInput != null) {
      postpone();
    }
  }
}
