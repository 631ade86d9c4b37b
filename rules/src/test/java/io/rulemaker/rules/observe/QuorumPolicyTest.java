package io.rulemaker.rules.observe;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests how the effective no-quorum policy is determined (specification CF-26, Q-2, ST-9). */
class QuorumPolicyTest extends PolicyTest {
  QuorumPolicyTest() {
    super(Phase.OBSERVE);
  }

  @Test
  void usesConfiguredPolicy() {
    given(new QuorumSetting("freeze", false, true, true, false))
        .derives(new QuorumPosture("freeze"));
  }

  @Test
  void freezesInsteadOfIgnoringQuorumOnlyWithFencingAndThirdNode() {
    given(new QuorumSetting("ignore", false, true, true, true))
        .derives(new QuorumPosture("freeze"));
    given(new QuorumSetting("ignore", false, false, true, true))
        .derives(new QuorumPosture("ignore"));
    given(new QuorumSetting("ignore", false, true, true, false))
        .derives(new QuorumPosture("ignore"));
  }

  @Test
  void keepsFencePolicyWhileQuorate() {
    given(new QuorumSetting("suicide", true, true, false, false))
        .derives(new QuorumPosture("fence"));
  }

  @Test
  void fallsBackToStopPolicyIfClusterNeverHadQuorum() {
    given(new QuorumSetting("fence", false, true, false, false)).derives(new QuorumPosture("stop"));
  }

  @Test
  void keepsFencePolicyAfterQuorumLoss() {
    given(new QuorumSetting("fence", false, true, true, false)).derives(new QuorumPosture("fence"));
  }

  @Test
  void fallsBackToStopPolicyWhenFencingIsDisabled() {
    given(new QuorumSetting("fence", true, false, true, false)).derives(new QuorumPosture("stop"));
  }

  @Test
  void fencesOnlineNodesOnlyWhenInquorateUnderFencePolicy() {
    given(new QuorumLoss("fence", false, true))
        .derives(new FenceReason("cluster does not have quorum"));
    given(new QuorumLoss("fence", true, true)).derivesNo(FenceReason.class);
    given(new QuorumLoss("stop", false, true)).derivesNo(FenceReason.class);
    given(new QuorumLoss("fence", false, false)).derivesNo(FenceReason.class);
  }
}
