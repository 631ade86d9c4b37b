package io.rulemaker.node.decision;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.admin.analysis.FailureSimulationProcess;
import io.rulemaker.admin.analysis.ShadowDecision;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.runtime.LowPriorityProcesses;
import io.rulemaker.rules.PolicySource;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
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
   * Debounce delay, in ms: decisions that follow each other within this time count as one change.
   */
  private static final long QUIET_MS = 3_000;

  private final LowPriorityProcesses processes;
  private final TaskTimer timers;
  private final Supplier<RuntimeFacts> runtimeFacts;
  private final BiConsumer<Command, Consumer<Reply>> member;
  private final Supplier<List<PolicySource>> activePolicies;
  private final Consumer<MemberInput> answers;

  /** The {@code essence} of the most recent input that triggered an analysis. */
  private String known = "";

  private Path waiting;
  private int changes;
  private boolean busy;

  /**
   * Creates the runner.
   *
   * @param runtimeFacts supplies the timings to assume until a fencing duration has been measured
   * @param member sends a command to the member, with a callback for the reply
   * @param activePolicies supplies the active user policies
   * @param answers receives the results
   */
  public SurvivalRunner(
      LowPriorityProcesses processes,
      TaskTimer timers,
      Supplier<RuntimeFacts> runtimeFacts,
      BiConsumer<Command, Consumer<Reply>> member,
      Supplier<List<PolicySource>> activePolicies,
      Consumer<MemberInput> answers) {
    this.processes = processes;
    this.timers = timers;
    this.runtimeFacts = runtimeFacts;
    this.member = member;
    this.activePolicies = activePolicies;
    this.answers = answers;
  }

  /** Schedules an analysis of a saved scheduler input if the relevant state has changed. */
  public synchronized void decided(MemberOutput.SaveInput input, Path file) {
    String now = inputFingerprint(input.cib());
    if (!now.equals(known)) {
      known = now;
      waiting = file;
      int change = ++changes;
      timers.after(QUIET_MS, () -> begin(change));
    }
  }

  /**
   * Returns a fingerprint of the analysis inputs: configuration version, membership and transient
   * node attributes.
   */
  private static String inputFingerprint(Element cib) {
    StringBuilder inputFingerprint = new StringBuilder(CibVersion.of(cib).configuration());
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      inputFingerprint
          .append(state.get("uname"))
          .append(state.get("crmd"))
          .append(state.get("in_ccm"));
      state
          .getOrCreateChild("transient_attributes")
          .walk(each -> inputFingerprint.append(each.get("name")).append(each.get("value")));
    }
    return inputFingerprint.toString();
  }

  private synchronized void begin(int change) {
    if (change != changes || busy || waiting == null) {
      return;
    }
    busy = true;
    String file = waiting.toString();
    waiting = null;
    member.accept(
        new Command.Query(),
        reply -> {
          long fencingMs =
              reply instanceof Reply.State state ? Reply.Fencing.averageMs(state.fencings()) : 0;
          play(file, runtimeFacts.get().with(fencingMs));
        });
  }

  private void play(String file, RuntimeFacts known) {
    try {
      processes.run(
          FailureSimulationProcess.class,
          List.of(file, new ObjectMapper().writeValueAsString(known)),
          ShadowDecision.input(activePolicies.get()),
          this::ended);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize the timing settings as JSON", e);
    }
  }

  private synchronized void ended(ProcessOutcome outcome) {
    busy = false;
    try {
      if (outcome.succeeded()) {
        answers.accept(
            new MemberInput.SurvivalFound(
                new ObjectMapper().readValue(outcome.output(), ResilienceSummary.class)));
      } else {
        LOG.warn(
            "Failure tolerance analysis failed: {} {}", outcome.ending(), outcome.errors().strip());
      }
    } catch (JsonProcessingException e) {
      LOG.warn(
          "Cannot parse the result of the failure tolerance analysis: {}", e.getOriginalMessage());
    }
    begin(changes);
  }
}
