package io.rulemaker.node.decision;

import io.rulemaker.admin.analysis.ResilienceAnalysis;
import io.rulemaker.cib.CibVersion;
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

  /**
   * How long the configuration, membership and attributes must be unchanged before the analysis
   * starts.
   */
  private static final long DEBOUNCE_MS = 3_000;

  private final Worker worker;
  private final TaskTimer timers;
  private final Supplier<RuntimeFacts> runtimeFacts;
  private final MemberClient member;
  private final Supplier<List<PolicySource>> activePolicies;
  private final Consumer<MemberInput> results;

  /** The fingerprint of the most recent input that triggered an analysis. */
  private String lastFingerprint = "";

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
    String now = inputFingerprint(input.cib());
    if (!now.equals(lastFingerprint)) {
      lastFingerprint = now;
      pendingInput = input.cib();
      int change = ++changes;
      timers.after(DEBOUNCE_MS, () -> begin(change));
    }
  }

  /** Returns a fingerprint of the configuration version, membership and transient attributes. */
  private static String inputFingerprint(Element cib) {
    StringBuilder text = new StringBuilder(CibVersion.of(cib).configuration());
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      text.append(state.get("uname")).append(state.get("crmd")).append(state.get("in_ccm"));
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
    Element cib = pendingInput;
    pendingInput = null;
    member.ask(
        new Command.Query(),
        reply -> {
          long fencingMs =
              reply instanceof Reply.State state ? Reply.Fencing.averageMs(state.fencings()) : 0;
          analyze(cib, runtimeFacts.get().with(fencingMs));
        });
  }

  private void analyze(Element cib, RuntimeFacts facts) {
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
    begin(changes);
  }
}
