package io.rulemaker.rules.control;

import static io.rulemaker.rules.FactBuilder.fact;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import io.rulemaker.rules.control.FailureCount.Amount;
import org.junit.jupiter.api.Test;

/** Tests how failures increase the fail count (specification L-15). */
class FailureCountsPolicyTest extends PolicyTest {
  FailureCountsPolicyTest() {
    super(Phase.CONTROL);
  }

  private static EndedBadly failed(String task) {
    return fact(EndedBadly.class, task).with(EndedBadly::startFailureIsFatal);
  }

  @Test
  void incrementsFailCountForMonitorPromoteAndDemoteFailures() {
    given(
            fact(EndedBadly.class, "monitor")
                .with(EndedBadly::recurring, EndedBadly::startFailureIsFatal))
        .derives(new FailureCount(Amount.ONE));
    given(failed("promote")).derives(new FailureCount(Amount.ONE));
    given(failed("demote")).derives(new FailureCount(Amount.ONE));
  }

  @Test
  void countsStartFailureAsInfinityOnlyIfFatal() {
    given(failed("start")).derives(new FailureCount(Amount.INFINITY));
    given(fact(EndedBadly.class, "start").build()).derives(new FailureCount(Amount.ONE));
  }

  @Test
  void countsStopFailureAsInfinity() {
    given(failed("stop")).derives(new FailureCount(Amount.INFINITY));
    given(fact(EndedBadly.class, "stop").build()).derives(new FailureCount(Amount.INFINITY));
  }

  @Test
  void recordsOnlyTimeOfIgnoredFailure() {
    given(
            fact(EndedBadly.class, "monitor")
                .with(EndedBadly::recurring, EndedBadly::ignored, EndedBadly::startFailureIsFatal))
        .derives(new FailureCount(Amount.TIME_ONLY));
    given(fact(EndedBadly.class, "stop").with(EndedBadly::ignored, EndedBadly::startFailureIsFatal))
        .derives(new FailureCount(Amount.TIME_ONLY));
  }

  @Test
  void doesNotCountProbeOrNotificationFailures() {
    given(failed("monitor")).derivesNo(FailureCount.class);
    given(failed("notify")).derivesNo(FailureCount.class);
    given(
            fact(EndedBadly.class, "notify")
                .with(EndedBadly::ignored, EndedBadly::startFailureIsFatal))
        .derivesNo(FailureCount.class);
  }
}
