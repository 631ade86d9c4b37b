package io.rulemaker.rules.observe;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests the limit on repeated fencing for one failure. */
class FencingLimitPolicyTest extends PolicyTest {
  FencingLimitPolicyTest() {
    super(Phase.OBSERVE);
  }

  @Test
  void blocksFailedStopAfterThreeFencings() {
    given(new RecurringFailure("stop", 3, 1, 0)).derives(new FencingWithheld());
    given(new RecurringFailure("stop", 2, 1, 0)).derivesNo(FencingWithheld.class);
  }

  @Test
  void withholdsFencingForOtherFailuresFor30Minutes() {
    given(new RecurringFailure("monitor", 3, 1, 29)).derives(new FencingWithheld());
    given(new RecurringFailure("monitor", 3, 1, 30)).derivesNo(FencingWithheld.class);
    given(new RecurringFailure("monitor", 2, 1, 0)).derivesNo(FencingWithheld.class);
  }

  @Test
  void retriesStopEveryMinuteAndLaterEveryTenMinutes() {
    given(new RecurringFailure("stop", 3, 30, 1)).derives(new FencingWithheld(), new StopRetry());
    given(new RecurringFailure("stop", 3, 31, 45)).derives(new FencingWithheld(), new StopRetry());
    given(new RecurringFailure("stop", 3, 31, 9)).derivesNo(StopRetry.class);
    given(new RecurringFailure("stop", 3, 1, 0)).derivesNo(StopRetry.class);
    given(new RecurringFailure("start", 3, 1, 10)).derivesNo(StopRetry.class);
  }
}
