package io.rulemaker.analysis.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HiddenFailureTest {
  private static final long BEFORE_EXPIRY_SECONDS = 1_030;
  private static final long AFTER_EXPIRY_SECONDS = 1_100;

  /** The monitor of db failed at 1000 s, and the failure expires 60 s later. */
  private static final String CIB =
      """
      <cib validate-with="pacemaker-4.0" have-quorum="1">
        <configuration>
          <crm_config/>
          <nodes><node id="1" uname="n1"/></nodes>
          <resources>
            <primitive id="db" class="ocf" provider="heartbeat" type="Dummy">
              <meta_attributes id="m"><nvpair id="t" name="failure-timeout" value="60s"/></meta_attributes>
              <operations><op id="o" name="monitor" interval="10s"/></operations>
            </primitive>
          </resources>
          <constraints/>
        </configuration>
        <status>
          <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
            <lrm id="1"><lrm_resources>
              <lrm_resource id="db" class="ocf" provider="heartbeat" type="Dummy">
                <lrm_rsc_op id="db_last_0" operation="start" interval="0" call-id="%d" rc-code="0"
                    op-status="0" last-rc-change="1000" transition-key="1:1:0:n1"/>
                <lrm_rsc_op id="db_last_failure_0" operation="monitor" interval="10000" call-id="2"
                    rc-code="%d" op-status="0" last-rc-change="1000" transition-key="2:1:0:n1"/>
              </lrm_resource>
            </lrm_resources></lrm>
          </node_state>
        </status>
      </cib>
      """;

  private int startCallId = 1;

  @Test
  void findsExpiredFailureThatWasNotRecovered() throws CibException {
    assertEquals(
        Set.of(new HiddenFailure("db", "n1")), find(ExitCode.NOT_RUNNING, AFTER_EXPIRY_SECONDS));
  }

  @Test
  void omitsFailureThatSchedulerStillSees() throws CibException {
    assertEquals(Set.of(), find(ExitCode.NOT_RUNNING, BEFORE_EXPIRY_SECONDS));
  }

  @Test
  void omitsFailureThatWasFollowedByRestart() throws CibException {
    startCallId = 4;

    assertEquals(Set.of(), find(ExitCode.NOT_RUNNING, AFTER_EXPIRY_SECONDS));
  }

  @Test
  void omitsDegradedResource() throws CibException {
    assertEquals(Set.of(), find(ExitCode.DEGRADED, AFTER_EXPIRY_SECONDS));
  }

  private Set<HiddenFailure> find(int monitorExitCode, long nowSeconds) throws CibException {
    Element cib = CibReader.parse(CIB.formatted(startCallId, monitorExitCode), "the test");
    return HiddenFailure.in(
        new Scheduler(PolicySet.builtIn()).observe(new ClusterSnapshot(cib, nowSeconds)));
  }
}
