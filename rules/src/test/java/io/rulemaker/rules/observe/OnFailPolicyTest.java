package io.rulemaker.rules.observe;

import static io.rulemaker.rules.FactBuilder.fact;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests the reaction to failed operations (specification CF-56). */
class OnFailPolicyTest extends PolicyTest {
  OnFailPolicyTest() {
    super(Phase.OBSERVE);
  }

  /** Returns a failure of a managed resource in a cluster with fencing enabled. */
  private static OnFailSetting failed(String task, String onFail) {
    return fact(OnFailSetting.class, task, onFail)
        .with(OnFailSetting::managed, OnFailSetting::fencingEnabled);
  }

  private static OnFailSetting inContainer(String onFail) {
    return fact(OnFailSetting.class, "monitor", onFail)
        .with(OnFailSetting::launched, OnFailSetting::managed, OnFailSetting::fencingEnabled);
  }

  private static OnFailSetting ofConnection(String onFail, boolean managed) {
    return fact(OnFailSetting.class, "monitor", onFail)
        .set(OnFailSetting::managed, managed)
        .with(OnFailSetting::connectionLost, OnFailSetting::fencingEnabled);
  }

  private static OnFailSetting withoutFencing(String task, String onFail) {
    return fact(OnFailSetting.class, task, onFail).with(OnFailSetting::managed);
  }

  @Test
  void appliesConfiguredOnFailValue() {
    for (String same :
        new String[] {
          "ignore", "nothing", "block", "stop", "restart", "standby", "demote", "migrate", "fence"
        }) {
      given(failed("monitor", same)).derives(new FailureReaction(same));
      given(ofConnection(same, true)).derives(new FailureReaction(same));
    }
    given(failed("monitor", "panic")).derivesNo(FailureReaction.class);
  }

  @Test
  void stopsResourceInsteadOfFencingWhenFencingIsDisabled() {
    given(withoutFencing("monitor", "fence")).derives(new FailureReaction("stop"));
  }

  @Test
  void restartsContainerOnlyForResourceInContainer() {
    given(inContainer("restart-container")).derives(new FailureReaction("restart-container"));
    given(inContainer("")).derives(new FailureReaction("restart-container"));
    given(inContainer("block")).derives(new FailureReaction("block"));
    given(failed("monitor", "restart-container")).derivesNo(FailureReaction.class);
  }

  @Test
  void resetsRemoteNodeOnlyIfLostConnectionIsManaged() {
    given(ofConnection("", true)).derives(new FailureReaction("reset-remote"));
    for (String any : new String[] {"", "ignore", "fence"}) {
      given(ofConnection(any, false)).derives(new FailureReaction("stop"));
    }
  }

  @Test
  void fencesOnStopFailureOrBlocksIfFencingIsDisabled() {
    given(failed("stop", "")).derives(new FailureReaction("fence"));
    given(withoutFencing("stop", "")).derives(new FailureReaction("block"));
  }

  @Test
  void restartsResourceByDefault() {
    given(failed("start", "")).derives(new FailureReaction("restart"));
    given(withoutFencing("monitor", "")).derives(new FailureReaction("restart"));
  }
}
