package io.rulemaker.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.transition.ConcurrencyLimits;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests scheduling by a new leader that finds a promotion still pending from the previous leader.
 */
class PendingPromotionTest {
  private static final String CIB =
      """
      <cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1"><configuration>
        <crm_config><cluster_property_set id="options">
          <nvpair id="fencing" name="stonith-enabled" value="false"/>
        </cluster_property_set></crm_config>
        <nodes><node id="1" uname="n1"/></nodes>
        <resources>
          <clone id="mirror">
            <meta_attributes id="meta"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
            <primitive id="disk" class="ocf" provider="test" type="Disk"/>
          </clone>
          <primitive id="files" class="ocf" provider="test" type="Files"/>
        </resources>
        <constraints>
          <rsc_order id="order" first="mirror" first-action="promote" then="files" then-action="start"/>
        </constraints>
      </configuration><status>
        <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
          <transient_attributes id="1"><instance_attributes id="scores">
            <nvpair id="score" name="master-disk" value="10"/>
          </instance_attributes></transient_attributes>
          <lrm id="1"><lrm_resources>
            <lrm_resource id="disk" class="ocf" provider="test" type="Disk">
              <lrm_rsc_op id="disk_last_0" operation="promote" interval="0" rc-code="0" %s
                transition-key="2:1:0:old" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            </lrm_resource>
            <lrm_resource id="files" class="ocf" provider="test" type="Files">
              <lrm_rsc_op id="files_last_0" operation="stop" interval="0" rc-code="0"
                transition-key="1:1:0:old" call-id="1" op-status="0"/>
            </lrm_resource>
          </lrm_resources></lrm>
        </node_state>
      </status></cib>
      """;

  @Test
  void dependentsWaitForPendingPromotion() throws CibException {
    assertEquals(List.of("disk promote"), firstOperations("call-id='-1' op-status='-1'"));
  }

  @Test
  void dependentsStartAfterCompletedPromotion() throws CibException {
    assertEquals(List.of("files start"), firstOperations("call-id='2' op-status='0'"));
  }

  /** Returns the agent operations that start immediately, without waiting for another operation. */
  private static List<String> firstOperations(String promotion) throws CibException {
    ClusterSnapshot snapshot =
        new ClusterSnapshot(CibReader.parse(CIB.formatted(promotion), "test"), 1_700_000_000);
    TransitionRun run =
        new TransitionRun(
            new Scheduler(PolicySet.builtIn()).schedule(snapshot).graph(),
            new ConcurrencyLimits(0, 10, 10));
    List<String> operations = new ArrayList<>();
    for (List<GraphAction> started = run.begin(); !started.isEmpty(); started = run.begin()) {
      for (GraphAction action : started) {
        if (!action.isPseudo()) {
          operations.add(action.primitive().id() + " " + action.task());
        }
      }
    }
    return operations;
  }
}
