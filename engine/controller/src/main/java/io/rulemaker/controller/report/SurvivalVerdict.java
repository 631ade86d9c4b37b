package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;

/**
 * Whether a cluster in its current state survives every failure of some kind.
 *
 * @param answer {@code yes}, {@code no} or {@code unknown}
 * @param reason the cause of the answer or, for {@code yes}, its condition; empty if there is none
 * @param outages how many simulated failures are the cause of the answer; 0 for any other cause
 */
public record SurvivalVerdict(String answer, String reason, int outages) {
  public static final SurvivalVerdict NO_QUORUM = no("the cluster has no quorum");

  public SurvivalVerdict {
    Require.present(answer, "answer");
    Require.present(reason, "reason");
  }

  public static SurvivalVerdict yes(String condition) {
    return new SurvivalVerdict("yes", condition, 0);
  }

  public static SurvivalVerdict no(String reason) {
    return new SurvivalVerdict("no", reason, 0);
  }

  public static SurvivalVerdict unknown(String reason) {
    return new SurvivalVerdict("unknown", reason, 0);
  }

  /** Returns whether the answer is {@code no}. */
  public boolean negative() {
    return answer.equals("no");
  }

  @Override
  public String toString() {
    return reason.isEmpty() ? answer : answer + ", " + reason;
  }
}
