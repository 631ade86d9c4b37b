package io.rulemaker.rules.observe;

import static io.rulemaker.rules.FactBuilder.fact;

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
    given(
            fact(QuorumSetting.class, "freeze")
                .with(QuorumSetting::fencingEnabled, QuorumSetting::everQuorate))
        .derives(new QuorumPosture("freeze"));
  }

  @Test
  void freezesInsteadOfIgnoringQuorumOnlyWithFencingAndThirdNode() {
    given(
            fact(QuorumSetting.class, "ignore")
                .with(
                    QuorumSetting::fencingEnabled,
                    QuorumSetting::everQuorate,
                    QuorumSetting::thirdNode))
        .derives(new QuorumPosture("freeze"));
    given(
            fact(QuorumSetting.class, "ignore")
                .with(QuorumSetting::everQuorate, QuorumSetting::thirdNode))
        .derives(new QuorumPosture("ignore"));
    given(
            fact(QuorumSetting.class, "ignore")
                .with(QuorumSetting::fencingEnabled, QuorumSetting::everQuorate))
        .derives(new QuorumPosture("ignore"));
  }

  @Test
  void keepsFencePolicyWhileQuorate() {
    given(
            fact(QuorumSetting.class, "suicide")
                .with(QuorumSetting::quorate, QuorumSetting::fencingEnabled))
        .derives(new QuorumPosture("fence"));
  }

  @Test
  void fallsBackToStopPolicyIfClusterNeverHadQuorum() {
    given(fact(QuorumSetting.class, "fence").with(QuorumSetting::fencingEnabled))
        .derives(new QuorumPosture("stop"));
  }

  @Test
  void keepsFencePolicyAfterQuorumLoss() {
    given(
            fact(QuorumSetting.class, "fence")
                .with(QuorumSetting::fencingEnabled, QuorumSetting::everQuorate))
        .derives(new QuorumPosture("fence"));
  }

  @Test
  void fallsBackToStopPolicyWhenFencingIsDisabled() {
    given(
            fact(QuorumSetting.class, "fence")
                .with(QuorumSetting::quorate, QuorumSetting::everQuorate))
        .derives(new QuorumPosture("stop"));
  }

  @Test
  void fencesOnlineNodesOnlyWhenInquorateUnderFencePolicy() {
    given(fact(QuorumLoss.class, "fence").with(QuorumLoss::online))
        .derives(new FenceReason("cluster does not have quorum"));
    given(fact(QuorumLoss.class, "fence").with(QuorumLoss::quorate, QuorumLoss::online))
        .derivesNo(FenceReason.class);
    given(fact(QuorumLoss.class, "stop").with(QuorumLoss::online)).derivesNo(FenceReason.class);
    given(fact(QuorumLoss.class, "fence").build()).derivesNo(FenceReason.class);
  }
}
