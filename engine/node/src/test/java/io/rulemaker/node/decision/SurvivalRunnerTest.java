package io.rulemaker.node.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.analysis.ResilienceAnalysis;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.report.SurvivalVerdict;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when the survival verdict is recomputed, with manual timers and a scripted analysis. */
class SurvivalRunnerTest {
  private static final SurvivalVerdict YES = SurvivalVerdict.yes("");
  private static final SurvivalVerdict NO = SurvivalVerdict.no("web is not running");

  private static final String CIB =
      """
          <cib epoch="5" have-quorum="1" execution-date="1795000000"><configuration/><status>
            <node_state id="1" uname="n1" join="member" expected="member"/>
            <node_state id="2" uname="n2" join="down" expected="down"/>
          </status></cib>
          """;

  private final Queue<Runnable> timers = new ArrayDeque<>();
  private final List<ResilienceSummary> published = new ArrayList<>();
  private final List<PolicySource> policies = new ArrayList<>();
  private Element cib;
  private int analyses;
  private String leader = "n1";
  private boolean settled = true;
  private boolean onMemberLoop;
  private int analysesOnMemberLoop;

  /** The result of the next analysis; null if it fails. */
  private SurvivalVerdict next = YES;

  private final SurvivalRunner runner =
      new SurvivalRunner(
          this::analyze,
          (delayMs, task) -> {
            timers.add(task);
            return () -> timers.remove(task);
          },
          () -> RuntimeFacts.UNKNOWN,
          (command, callback) -> {
            onMemberLoop = true;
            callback.accept(
                new Reply.State(
                    "n1", leader, 1, true, List.of(), settled, cib.copy(), List.of(), List.of()));
            onMemberLoop = false;
          },
          () -> policies,
          found ->
              published.add(
                  (ResilienceSummary) ((MemberInput.Analyzed) found).findings().survival()));

  @BeforeEach
  void readCib() throws CibException {
    cib = CibReader.parse(CIB, "test");
  }

  private CompletableFuture<ResilienceSummary> analyze(ResilienceAnalysis analysis) {
    analyses++;
    analysesOnMemberLoop += onMemberLoop ? 1 : 0;
    if (next == null) {
      return CompletableFuture.failedFuture(new IllegalStateException("out of memory"));
    }
    String basis = ResilienceSummary.basisOf(analysis.cib());
    return CompletableFuture.completedFuture(
        new ResilienceSummary("0.5", basis, next, analysis.facts(), 1, 0, List.of(), List.of()));
  }

  private void decide() {
    runner.onDecided(new MemberOutput.SaveInput(1, "pe-input", 0, cib.copy()));
    runTimers();
  }

  /** Runs a limited number of timers, because the runner polls while the cluster is busy. */
  private void runTimers() {
    for (int i = 0; i < 20 && !timers.isEmpty(); i++) {
      timers.remove().run();
    }
  }

  private SurvivalVerdict verdict() {
    return published.get(published.size() - 1).asOf(cib, true).verdict();
  }

  /** Returns whether a change to the cluster, and the decision after it, cause an analysis. */
  private boolean isAnalyzedAgainAfter(Runnable change) {
    next = YES;
    decide();
    int before = analyses;
    published.clear();
    change.run();
    decide();
    assertEquals(YES, verdict(), "the verdict is published in either case");
    return analyses > before;
  }

  private void configure(String xml) throws CibException {
    cib.child("configuration")
        .add(CibReader.parse("<cib>" + xml + "</cib>", "test").children().get(0).copy());
  }

  private Runnable setAttribute(String name, String value) {
    return () -> NodeState.of(cib, "n1").setAttribute(name, value);
  }

  @Test
  void reusesTheAnalysisIfNothingThatItReadsHasChanged() {
    assertFalse(isAnalyzedAgainAfter(() -> cib.set("num_updates", "9")));
    assertFalse(isAnalyzedAgainAfter(() -> cib.set("execution-date", "1795000900")));
    assertFalse(isAnalyzedAgainAfter(setAttribute("load", "1")));
    assertFalse(isAnalyzedAgainAfter(setAttribute("load", "2")));
  }

  @Test
  void analyzesAgainAfterAChangeOfTheStatus() {
    assertTrue(isAnalyzedAgainAfter(setAttribute("master-db", "5")));
    assertTrue(isAnalyzedAgainAfter(setAttribute("#health-disk", "red")));
    assertTrue(isAnalyzedAgainAfter(() -> NodeState.of(cib, "n1").xml().add("lrm", "1")));
  }

  @Test
  void analyzesAgainAfterAChangeOfWhatARuleReads() throws CibException {
    configure("<rule><expression attribute='load'/><date_expression/></rule>");
    assertTrue(isAnalyzedAgainAfter(setAttribute("load", "1")));
    assertTrue(isAnalyzedAgainAfter(() -> cib.set("execution-date", "1795000900")));
  }

  private Element runWeb(String agent, String meta) throws CibException {
    configure(
        """
        <resources><primitive id="web" class="ocf" type="%s">
          <instance_attributes id="i"><nvpair id="p" name="device" value="1"/></instance_attributes>
          <meta_attributes id="m"><nvpair id="o" name="%s" value="3"/></meta_attributes>
        </primitive></resources>
        """
            .formatted(agent, meta));
    Element history = NodeState.of(cib, "n1").xml().add("lrm", "1").add("lrm_resource", "web");
    return history.add("lrm_rsc_op", "web_last_0").set("call-id", "1").set("exec-time", "20");
  }

  private Runnable restartWithNewParameter(Element start) {
    return () -> {
      cib.set("epoch", "6").descendants("nvpair").get(0).set("value", "2");
      start.set("call-id", "3").set("op-digest", "new").set("exec-time", "90");
    };
  }

  private Runnable recoverFrom(Element start, int exitCode) {
    return () -> {
      start
          .parent()
          .getOrCreateChild("lrm_rsc_op", "web_last_failure_0")
          .set("operation", "monitor")
          .set("interval", "10000")
          .set("rc-code", "" + exitCode);
      setAttribute("fail-count-web#monitor_10000", "" + exitCode).run();
    };
  }

  @Test
  void reusesTheAnalysisAfterARestartThatLeavesNoTrace() throws CibException {
    Element start = runWeb("apache", "priority");
    assertFalse(isAnalyzedAgainAfter(restartWithNewParameter(start)));
    assertEquals("0.6", published.get(0).version());
    assertFalse(isAnalyzedAgainAfter(recoverFrom(start, 7)));

    assertTrue(isAnalyzedAgainAfter(recoverFrom(start, 5)));
    assertTrue(isAnalyzedAgainAfter(() -> start.set("exec-time", "9000")));
  }

  @Test
  void reusesTheAnalysisAfterAFailureThatAToolHasReported() throws CibException {
    Element start = runWeb("apache", "priority");
    Runnable reported =
        () -> {
          recoverFrom(start, 1).run();
          start.parent().children().get(1).set("operation", "asyncmon").set("interval", "0");
        };

    assertFalse(isAnalyzedAgainAfter(reported));
  }

  @Test
  void analyzesAgainAfterARestartThatCanChangeAForecast() throws CibException {
    Element start = runWeb("Filesystem", "migration-threshold");
    assertTrue(isAnalyzedAgainAfter(restartWithNewParameter(start)));
    assertTrue(isAnalyzedAgainAfter(recoverFrom(start, 7)));
  }

  @Test
  void assumesThatACustomPolicyReadsEverything() {
    assertTrue(isAnalyzedAgainAfter(() -> policies.add(new PolicySource("mine.drl", ""))));
    assertTrue(isAnalyzedAgainAfter(setAttribute("load", "1")));
    assertTrue(isAnalyzedAgainAfter(() -> cib.set("execution-date", "1795000900")));
  }

  @Test
  void repeatsAnAnalysisThatFailed() {
    next = null;
    decide();
    next = YES;
    decide();
    assertEquals(YES, verdict());
  }

  @Test
  void analyzesOnceDuringATransitionAndOnceAfterIt() {
    settled = false;
    decide();
    settled = true;
    NodeState.of(cib, "n1").xml().add("lrm", "1"); // The transition has recorded its results.
    next = NO;
    runTimers();
    assertEquals(List.of(YES, NO), published.stream().map(ResilienceSummary::verdict).toList());
    assertEquals(0, timers.size());
  }

  @Test
  void publishesWhyAnAnalysisFailed() {
    decide();
    next = null;
    cib.set("epoch", "6").child("configuration").add(new Element("resources"));
    decide();
    assertEquals(SurvivalVerdict.unknown("the analysis failed: out of memory"), verdict());
  }

  @Test
  void keepsTheVerdictWhenANodeThatIsDownEntersStandby() {
    decide();
    NodeState.of(cib, "n2").setAttribute("standby", "on");
    assertEquals(YES, verdict());
  }

  @Test
  void discardsTheVerdictWhenALostNodeHasBeenFenced() {
    Element lost = NodeState.of(cib, "n2").xml().set("expected", "member");
    next = SurvivalVerdict.no("n2 is waiting to be fenced");
    decide();
    lost.set("expected", "down");
    assertEquals(SurvivalVerdict.unknown("the latest change is still being analyzed"), verdict());
  }

  @Test
  void doesNoWorkOnTheMemberLoop() {
    decide();
    assertEquals(YES, verdict());
    assertEquals(0, analysesOnMemberLoop);
  }

  @Test
  void stopsPollingWhenAnotherNodeLeads() {
    settled = false;
    decide();
    leader = "n2";
    runTimers();
    assertEquals(0, timers.size());
  }
}
