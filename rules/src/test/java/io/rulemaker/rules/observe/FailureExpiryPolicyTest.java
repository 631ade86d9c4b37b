package io.rulemaker.rules.observe;

import static io.rulemaker.rules.FactBuilder.fact;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests failure expiry (specification ST-44). */
class FailureExpiryPolicyTest extends PolicyTest {
  FailureExpiryPolicyTest() {
    super(Phase.OBSERVE);
  }

  @Test
  void clearsFailCountOnceFailureTimeoutHasExpired() {
    given(
            fact(RecordedFailure.class)
                .with(
                    RecordedFailure::expired,
                    RecordedFailure::counted,
                    RecordedFailure::lastFailure,
                    RecordedFailure::parametersChanged))
        .derives(new FailCountObsolete("it expired"));
  }

  @Test
  void keepsFailureWhileFailCountHasNotExpired() {
    given(
            fact(RecordedFailure.class)
                .with(
                    RecordedFailure::expired,
                    RecordedFailure::counted,
                    RecordedFailure::stillCounted))
        .derives(new FailureStillCounts());
    given(
            fact(RecordedFailure.class)
                .with(
                    RecordedFailure::expired,
                    RecordedFailure::counted,
                    RecordedFailure::stillCounted))
        .derivesNo(FailCountObsolete.class);
    given(fact(RecordedFailure.class).with(RecordedFailure::expired, RecordedFailure::counted))
        .derivesNo(FailureStillCounts.class);
  }

  @Test
  void clearsConnectionFailureAfterReconnectInterval() {
    given(
            fact(RecordedFailure.class)
                .with(
                    RecordedFailure::expired,
                    RecordedFailure::lastFailure,
                    RecordedFailure::reconnectInterval))
        .derives(new FailCountObsolete("reconnect interval is set"));
    given(
            fact(RecordedFailure.class)
                .with(RecordedFailure::expired, RecordedFailure::reconnectInterval))
        .derivesNo(FailCountObsolete.class);
    given(fact(RecordedFailure.class).with(RecordedFailure::expired, RecordedFailure::lastFailure))
        .derivesNo(FailCountObsolete.class);
  }

  @Test
  void clearsFailCountWhenParametersChange() {
    FailCountObsolete changed = new FailCountObsolete("resource parameters have changed");
    given(
            fact(RecordedFailure.class)
                .with(RecordedFailure::lastFailure, RecordedFailure::parametersChanged))
        .derives(changed);
    given(
            fact(RecordedFailure.class)
                .with(
                    RecordedFailure::expired,
                    RecordedFailure::counted,
                    RecordedFailure::stillCounted,
                    RecordedFailure::lastFailure,
                    RecordedFailure::parametersChanged))
        .derives(changed);
    given(fact(RecordedFailure.class).with(RecordedFailure::lastFailure))
        .derivesNo(FailCountObsolete.class);
    given(fact(RecordedFailure.class).with(RecordedFailure::parametersChanged))
        .derivesNo(FailCountObsolete.class);
  }
}
