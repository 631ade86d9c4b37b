package io.rulemaker.admin.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.NodeChanges;
import io.rulemaker.admin.ValueSet;
import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.rules.PolicySource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks which work the validation of a change passes to the worker process. */
class ChangeValidatorTest {
  private final FakeCluster cluster = new FakeCluster();
  private final List<Analysis<?>> analyses = new ArrayList<>();

  @Test
  void smallChangesNeedNoWorker() {
    apply(ValueSet.PARAMETERS.set("db", Map.of("state", "/run/db")));
    apply(ValueSet.PARAMETERS.set("vip", Map.of("ip", "10.0.0.2")));
    apply(NodeChanges.standby(List.of("n1"), true));

    assertEquals(3, cluster.receivedCommands.size());
    assertEquals(List.of(), analyses);
  }

  @Test
  void potentiallyExpensiveValidationNeedsTheWorker() {
    apply(ValueSet.META_ATTRIBUTES.set("ms", Map.of("clone-max", "2")));
    apply(ValueSet.PARAMETERS.set("db", Map.of("state", "x".repeat(5_000))));
    cluster
        .cib
        .child("configuration")
        .getOrCreateChild("tags")
        .add("tag", "t")
        .add("obj_ref", "db");
    apply(ValueSet.PARAMETERS.set("vip", Map.of("ip", "10.0.0.2")));

    assertEquals(3, analyses.size());
  }

  @Test
  void onlyPoliciesAreValidatedWithOperationHistories() {
    cluster.policies =
        List.of(new PolicySource("site.drl", "package site; rule \"r\" when then end"));

    apply(ValueSet.META_ATTRIBUTES.set("db", Map.of("priority", "2")));

    var problems = (ChangeValidator.NewProblems) analyses.get(0);
    assertEquals(List.of(), problems.current().descendants("lrm"));
    assertEquals(List.of(), problems.changed().descendants("lrm"));
    assertFalse(((PolicyValidator) analyses.get(1)).changed().descendants("lrm").isEmpty());
  }

  private void apply(Change change) {
    Analyzer worker =
        new Analyzer() {
          @Override
          public <R> R run(Analysis<R> analysis) {
            analyses.add(analysis);
            return analysis.run();
          }
        };
    new Admin(cluster, new Caller("root", Caller.Role.OPERATOR), worker)
        .apply(change, ChangeOptions.DEFAULT);
  }
}
