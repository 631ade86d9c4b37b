package io.rulemaker.rules.act;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests live migration (specification AC-41) and multiple-active recovery (AC-14 step 5). */
class MovesPolicyTest extends PolicyTest {
  MovesPolicyTest() {
    super(Phase.ACT);
  }

  @Test
  void migratesHealthyResourceBetweenCleanNodes() {
    given(new MigrationCandidate(true, true, false, false, false, false)).derives(new MayMigrate());
  }

  @Test
  void preventsMigrationIfAnyPreconditionFails() {
    given(new MigrationCandidate(false, true, false, false, false, false))
        .derivesNo(MayMigrate.class);
    given(new MigrationCandidate(true, false, false, false, false, false))
        .derivesNo(MayMigrate.class);
    given(new MigrationCandidate(true, true, true, false, false, false))
        .derivesNo(MayMigrate.class);
    given(new MigrationCandidate(true, true, false, true, false, false))
        .derivesNo(MayMigrate.class);
    given(new MigrationCandidate(true, true, false, false, true, false))
        .derivesNo(MayMigrate.class);
    given(new MigrationCandidate(true, true, false, false, false, true))
        .derivesNo(MayMigrate.class);
  }

  @Test
  void stopsInstancesAccordingToMultipleActivePolicy() {
    given(new ActiveTwice("stop_start")).derives(StopInstances.everywhere());
    given(new ActiveTwice("stop_unexpected")).derives(StopInstances.whereNotExpected());
    given(new ActiveTwice("block")).derivesNo(StopInstances.class);
    given(new ActiveTwice("stop_only")).derivesNo(StopInstances.class);
  }
}
