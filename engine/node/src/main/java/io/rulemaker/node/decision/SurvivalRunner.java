package io.rulemaker.node.decision;

import io.rulemaker.admin.analysis.ResilienceAnalysis;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.node.worker.Worker;
import io.rulemaker.rules.PolicySource;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recomputes which failures the cluster can survive whenever the result may have changed. It works
 * from scheduler inputs, so it runs only on the leader. Thread-safe.
 */
public final class SurvivalRunner {
  private static final Logger LOG = LoggerFactory.getLogger(SurvivalRunner.class);

  /** How long the configuration and membership must be unchanged before the analysis starts. */
  private static final long DEBOUNCE_MS = 3_000;

  private final Worker worker;
  private final TaskTimer timers;
  private final Supplier<RuntimeFacts> runtimeFacts;
  private final MemberClient member;
  private final Supplier<List<PolicySource>> activePolicies;
  private final Consumer<MemberInput> results;

  /** The fingerprint of the most recent input that triggered an analysis. */
  private String lastFingerprint = "";

  private String lastBasis = "";
  private String analyzedFingerprint = "";
  private Element pendingInput;
  private int changes;
  private boolean busy;

  /**
   * Creates a runner. The fencing duration in {@code runtimeFacts} is used until an actual duration
   * has been measured.
   */
  public SurvivalRunner(
      Worker worker,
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

  /**
   * Schedules an analysis of a saved scheduler input if the configuration, membership or transient
   * attributes have changed.
   */
  public synchronized void onSaved(MemberOutput.SaveInput input) {
    String basis = ResilienceSummary.basisOf(input.cib());
    String now = fingerprint(input.cib());
    if (now.equals(lastFingerprint)) {
      return;
    }
    // An attribute that changes constantly must not postpone the analysis forever.
    if (pendingInput == null || !basis.equals(lastBasis)) {
      postpone();
    }
    lastFingerprint = now;
    lastBasis = basis;
    pendingInput = input.cib();
  }

  private void postpone() {
    int change = ++changes;
    timers.after(DEBOUNCE_MS, () -> begin(change));
  }

  /** Returns a fingerprint of the configuration version, quorum, membership and attributes. */
  private static String fingerprint(Element cib) {
    StringBuilder text = new StringBuilder(ResilienceSummary.basisOf(cib) + cib.get("have-quorum"));
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      text.append(state.get("uname")).append(state.get("crmd")).append(state.get("in_ccm"));
      text.append(state.get("expected"));
      Element attributes = state.getOrCreateChild("transient_attributes");
      attributes.walk(each -> text.append(each.get("name")).append(each.get("value")));
    }
    return text.toString();
  }

  private synchronized void begin(int change) {
    if (change != changes || busy || pendingInput == null) {
      return;
    }
    busy = true;
    Element input = pendingInput;
    pendingInput = null;
    member.ask(new Command.Query(), reply -> analyze(input, reply));
  }

  /**
   * Analyzes the current state. A transition changes that state without producing another input, so
   * the state is examined again until the cluster is idle.
   */
  private synchronized void analyze(Element input, Reply reply) {
    if (!(reply instanceof Reply.State state)) {
      busy = false;
      return;
    }
    if (!state.settled() && pendingInput == null) {
      pendingInput = input;
      postpone();
    }
    Element cib = state.cib().copy().set("execution-date", input.get("execution-date"));
    String fingerprint = fingerprint(cib);
    if (!state.settled() && fingerprint.equals(analyzedFingerprint)) {
      busy = false;
      return;
    }
    analyzedFingerprint = fingerprint;
    RuntimeFacts facts = runtimeFacts.get().with(Reply.Fencing.averageMs(state.fencings()));
    worker
        .submit(new ResilienceAnalysis(cib, activePolicies.get(), facts))
        .whenComplete(this::finish);
  }

  private synchronized void finish(ResilienceSummary summary, Throwable failure) {
    busy = false;
    if (failure == null) {
      results.accept(new MemberInput.SurvivalFound(summary));
    } else {
      LOG.warn(
          "Cannot analyze the fault tolerance of the cluster; retrying after the next"
              + " change: {}",
          failure.getMessage());
    }
    if (pendingInput != null) {
      postpone();
    }
  }
}
