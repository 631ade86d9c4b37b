package io.rulemaker.rules.act;

import static io.rulemaker.rules.FactBuilder.fact;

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
    given(
            fact(MigrationCandidate.class)
                .with(MigrationCandidate::allowed, MigrationCandidate::managed))
        .derives(new MayMigrate());
  }

  @Test
  void preventsMigrationIfAnyPreconditionFails() {
    given(fact(MigrationCandidate.class).with(MigrationCandidate::managed))
        .derivesNo(MayMigrate.class);
    given(fact(MigrationCandidate.class).with(MigrationCandidate::allowed))
        .derivesNo(MayMigrate.class);
    given(
            fact(MigrationCandidate.class)
                .with(
                    MigrationCandidate::allowed,
                    MigrationCandidate::managed,
                    MigrationCandidate::failed))
        .derivesNo(MayMigrate.class);
    given(
            fact(MigrationCandidate.class)
                .with(
                    MigrationCandidate::allowed,
                    MigrationCandidate::managed,
                    MigrationCandidate::startPending))
        .derivesNo(MayMigrate.class);
    given(
            fact(MigrationCandidate.class)
                .with(
                    MigrationCandidate::allowed,
                    MigrationCandidate::managed,
                    MigrationCandidate::sourceUnclean))
        .derivesNo(MayMigrate.class);
    given(
            fact(MigrationCandidate.class)
                .with(
                    MigrationCandidate::allowed,
                    MigrationCandidate::managed,
                    MigrationCandidate::targetUnclean))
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
