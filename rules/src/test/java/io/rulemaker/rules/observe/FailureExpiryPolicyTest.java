package io.rulemaker.rules.observe;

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
    given(new RecordedFailure(true, true, false, true, false, true))
        .derives(new FailCountObsolete("it expired"));
  }

  @Test
  void keepsFailureWhileFailCountHasNotExpired() {
    given(new RecordedFailure(true, true, true, false, false, false))
        .derives(new FailureStillCounts());
    given(new RecordedFailure(true, true, true, false, false, false))
        .derivesNo(FailCountObsolete.class);
    given(new RecordedFailure(true, true, false, false, false, false))
        .derivesNo(FailureStillCounts.class);
  }

  @Test
  void clearsConnectionFailureAfterReconnectInterval() {
    given(new RecordedFailure(true, false, false, true, true, false))
        .derives(new FailCountObsolete("reconnect interval is set"));
    given(new RecordedFailure(true, false, false, false, true, false))
        .derivesNo(FailCountObsolete.class);
    given(new RecordedFailure(true, false, false, true, false, false))
        .derivesNo(FailCountObsolete.class);
  }

  @Test
  void clearsFailCountWhenParametersChange() {
    FailCountObsolete changed = new FailCountObsolete("resource parameters have changed");
    given(new RecordedFailure(false, false, false, true, false, true)).derives(changed);
    given(new RecordedFailure(true, true, true, true, false, true)).derives(changed);
    given(new RecordedFailure(false, false, false, true, false, false))
        .derivesNo(FailCountObsolete.class);
    given(new RecordedFailure(false, false, false, false, false, true))
        .derivesNo(FailCountObsolete.class);
  }
}
