package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;

/**
 * Whether a cluster in its current state survives every failure of some kind.
 *
 * @param answer {@code yes}, {@code no} or {@code unknown}
 * @param reason the cause of the answer or, for {@code yes}, its condition; empty if there is none
 */
public record SurvivalVerdict(String answer, String reason) {
  public static final SurvivalVerdict NO_QUORUM = no("the cluster has no quorum");

  public SurvivalVerdict {
    Require.present(answer, "answer");
    Require.present(reason, "reason");
  }

  public static SurvivalVerdict yes(String condition) {
    return new SurvivalVerdict("yes", condition);
  }

  public static SurvivalVerdict no(String reason) {
    return new SurvivalVerdict("no", reason);
  }

  public static SurvivalVerdict unknown(String reason) {
    return new SurvivalVerdict("unknown", reason);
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
