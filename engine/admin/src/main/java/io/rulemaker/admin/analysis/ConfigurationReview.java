package io.rulemaker.admin.analysis;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.analysis.verify.ConfigurationVerifier;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Problem;
import java.util.ArrayList;
import java.util.List;

/** Finds the problems that {@code verify} reports. */
public final class ConfigurationReview {
  private ConfigurationReview() {}

  /**
   * Returns a new, modifiable list of the problems in an upgraded CIB. The schema is checked last,
   * because the other errors describe the same mistakes better.
   */
  public static List<Problem> problems(Element cib) {
    List<Problem> problems = new ArrayList<>(ConfigurationVerifier.review(cib));
    if (problems.stream().noneMatch(problem -> problem.severity() == Problem.Severity.ERROR)) {
      CibSchema.problem(cib.child("configuration")).ifPresent(problems::add);
    }
    return problems;
  }
}
