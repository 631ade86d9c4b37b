package io.rulemaker.node.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.node.worker.Worker;
import io.rulemaker.node.worker.WorkerKind;
import io.rulemaker.node.worker.WorkerLimits;
import io.rulemaker.rules.PolicySource;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Tests failure simulations, which run in a child process. */
class SurvivalWorkerTest {
  private static final String CIB =
      """
        <cib validate-with="pacemaker-4.0" epoch="5" have-quorum="1" dc-uuid="1" execution-date="1795000000">
          <configuration>
            <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/>
            </cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
            <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources>
            <constraints/>
          </configuration>
          <status>
            <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
            <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
          </status>
        </cib>
        """;

  private static final String RUNNING =
      CIB.replace(
          "id=\"1\" uname=\"n1\" in_ccm=\"true\" crmd=\"online\" join=\"member\""
              + " expected=\"member\"/>",
          """
        id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>
        <lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="web_last_0"
          operation_key="web_start_0" operation="start" transition-key="1:1:0:e" transition-magic="0:0;1:1:0:e"
          call-id="2" rc-code="0" op-status="0" interval="0" on_node="n1"/></lrm_resource>
        </lrm_resources></lrm></node_state>""");

  private static final String BAN =
      """
      package site;
      import io.rulemaker.rules.fact.ConfiguredResource;
      import io.rulemaker.rules.place.NodeBan;
      rule "not there" when ConfiguredResource( $r : id )
      then insertLogical( new NodeBan( $r, "%s", "full" ) ); end
      """;

  private static final NodeTimers TIMERS = new NodeTimers(1, "timer");

  /** A normal-priority worker, because a background worker would starve on a busy machine. */
  private static final Worker WORKER =
      new Worker(WorkerKind.REQUESTS, new WorkerLimits(128, 300_000), TIMERS);

  @AfterAll
  static void stopWorker() {
    WORKER.close();
    TIMERS.close();
  }

  private final BlockingQueue<MemberInput> answers = new LinkedBlockingQueue<>();

  @Test
  void reportsFailureToleranceUnderActivePolicies() throws Exception {
    List<PolicySource> active = List.of(new PolicySource("site.drl", BAN.formatted("n2")));
    TaskTimer immediately =
        (delayMs, work) -> {
          new Thread(work).start();
          return () -> {};
        };
    Element cib = CibReader.parse(RUNNING, "test");
    SurvivalRunner runner =
        new SurvivalRunner(
            WORKER::submit,
            immediately,
            () -> RuntimeFacts.UNKNOWN,
            (command, answer) ->
                answer.accept(
                    new Reply.State(
                        "n1",
                        "n1",
                        1,
                        true,
                        List.of("n1", "n2"),
                        true,
                        cib.copy(),
                        List.of(),
                        List.of())),
            () -> active,
            answers::add);
    runner.onDecided(new MemberOutput.SaveInput(1, "pe-input", -1, cib.copy()));
    MemberInput.Analyzed reported = (MemberInput.Analyzed) answers.poll(8, TimeUnit.MINUTES);
    ResilienceSummary summary = (ResilienceSummary) reported.findings().survival();
    assertEquals("0.5", summary.version());
    assertEquals(
        List.of("web"),
        summary.forecasts().get(0).stopped().stream().toList(),
        "the policy bans web from n2");
  }
}
