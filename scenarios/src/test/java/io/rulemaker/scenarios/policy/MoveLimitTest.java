package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.CLONE;
import static io.rulemaker.scenarios.policy.PolicyReplay.GROUP;
import static io.rulemaker.scenarios.policy.PolicyReplay.passes;
import static io.rulemaker.scenarios.policy.PolicyReplay.rule;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three guests run on n3, and prefer n2 once it has the attribute {@code better}. */
class MoveLimitTest {
  private static final String GUESTS =
      guest("a", "")
          + guest("b", "")
          + guest("c", "")
          + "primitive power stonith:fence_dummy params pcmk_host_list=\"n1 n2 n3\"\n";
  private static final String BETTER = "attribute: {node: n2, name: better, value: 1}";
  private static final String IN_TURN =
      "order: [stop a on n3, start a, stop b on n3, start b, stop c on n3, start c]";
  private static final String HOURLY = ".withPeriodSeconds( 3600 )";

  @TempDir Path directory;

  private static String guest(String id, String meta) {
    return "primitive %s Dummy %s op monitor interval=10s\n".formatted(id, meta) + preferences(id);
  }

  private static String preferences(String id) {
    return """
        location %1$s-home %1$s 10: n3
        location %1$s-better %1$s rule 1000: defined better
        """
        .formatted(id);
  }

  private static String limit(int moves, String option) {
    return rule(
        "ConfiguredResource( $r : id, parent == \"\" )",
        "MoveLimit( $r, \"all\", %d )%s".formatted(moves, option));
  }

  @Test
  void resourcesMoveOneAfterTheOther() throws Exception {
    passes(directory, GUESTS, limit(1, ""), BETTER + ", expect: {" + IN_TURN + "}");
  }

  @Test
  void unrelatedDecisionDoesNotBeginAnotherMove() throws Exception {
    passes(
        directory,
        GUESTS,
        limit(1, ""),
        BETTER
            + ", during: {action: start a on n2, attribute: {node: n1, name: x, value: 1}}"
            + ", expect: {"
            + IN_TURN
            + "}");
  }

  @Test
  void liveMigrationsTakeTurns() throws Exception {
    String migrating = "meta allow-migrate=true";
    passes(
        directory,
        guest("a", migrating) + guest("b", migrating),
        limit(1, ""),
        BETTER
            + ", during: {action: migrate_from a, attribute: {node: n1, name: x, value: 1}}"
            + ", expect: {order: [migrate_from a, migrate_to b], running: {b: n2}}");
  }

  @Test
  void periodSurvivesLeaderChangeAndEndsWithoutAnyEvent() throws Exception {
    passes(
        directory,
        GUESTS,
        limit(2, ".withPeriodSeconds( 200 )"),
        BETTER + ", wait: 100s, expect: {running: {a: n2, b: n2, c: n3}}",
        "node-lost: n1, wait: 90s, expect: {running: {c: n3}}",
        "wait: 20s, expect: {running: {c: n2}}");
  }

  @ParameterizedTest
  @CsvSource({"node-lost: n3", "node-leaves: n3", "standby: n3"})
  void usedPeriodDoesNotKeepResourcesOnNodeThatCannotRunThem(String event) throws Exception {
    passes(
        directory,
        GUESTS,
        limit(1, HOURLY),
        BETTER + ", expect: {running: {a: n2, b: n3, c: n3}}",
        event + ", expect: {running: {a: n2, b: n2, c: n2}}");
  }

  @Test
  void operatorAndFailedResourceAreNotLimited() throws Exception {
    passes(
        directory,
        GUESTS,
        limit(0, ""),
        BETTER + ", expect: {nothing-moved: true}",
        "move: {resource: a, to: n1}, expect: {running: {a: n1, b: n3}}",
        "service-fails: b, expect: {running: {b: n2, c: n3}}");
  }

  @Test
  void standbyDrainsInTurnAndStopsSharedStorageLast() throws Exception {
    String storage =
        """
        primitive fs Dummy op monitor interval=10s
        clone fs-clone fs meta interleave=true
        order fs-first Mandatory: fs-clone ( a b c )
        colocation with-fs inf: ( a b c ) fs-clone
        """;
    passes(
        directory,
        GUESTS + storage,
        limit(1, ""),
        "standby: n3, expect: {order: [stop a on n3, start a, stop b on n3, start b, stop c on n3,"
            + " stop fs on n3], running: {fs: [n1, n2], c: {one-of: [n1, n2]}}}");
  }

  @Test
  void operatorsMoveSkipsTheQueueOfDrain() throws Exception {
    passes(
        directory,
        GUESTS,
        limit(1, ""),
        "standby: n3, during: {action: stop a on n3, move: {resource: c, to: n1}}"
            + ", expect: {order: [stop c on n3, stop b on n3]}");
  }

  @Test
  void dependentResourcesMoveTogether() throws Exception {
    passes(
        directory,
        GUESTS + "order b-first Mandatory: c a\ncolocation a-with-c inf: a c\n",
        limit(1, HOURLY),
        BETTER + ", expect: {running: {a: n2, b: n3, c: n2}}");
  }

  @ParameterizedTest
  @CsvSource({"start, ''", "migrate_to, meta allow-migrate=true"})
  void failedMoveUsesThePeriod(String operation, String meta) throws Exception {
    passes(
        directory,
        guest("a", meta) + guest("b", meta),
        limit(1, HOURLY),
        "operation-fails: {resource: a, operation: %s, times: 1}".formatted(operation),
        BETTER + ", wait: 1m, expect: {running: {b: n3}}");
  }

  @Test
  void highestFiniteScoreWaitsButOperatorMovesGroup() throws Exception {
    passes(
        directory,
        GROUP + "location home shop 10: n3\nlocation high shop rule 999000: defined better\n",
        limit(0, ""),
        BETTER + ", expect: {nothing-moved: true}",
        "move: {resource: shop, to: n1}, expect: {running: {shop: n1}}");
  }

  @Test
  void instancesOfCloneTakeTurns() throws Exception {
    passes(
        directory,
        "primitive w Dummy op monitor interval=10s\n"
            + "clone ws w meta clone-max=2 clone-node-max=2 globally-unique=true\n"
            + "location home ws 500: n3\nlocation better ws rule 1000: defined better\n",
        limit(1, ".withPeriodSeconds( 100 )"),
        BETTER + ", wait: 50s, expect: {running: {ws: [n2, n3]}}",
        "wait: 60s, expect: {running: {ws: [n2]}}");
  }

  @Test
  void groupCountsOnce() throws Exception {
    passes(
        directory,
        GROUP + preferences("shop") + GUESTS,
        limit(2, HOURLY),
        BETTER + ", expect: {running: {shop: n2, a: n2, b: n3}}");
  }

  @Test
  void switchoverWaitsButFailoverDoesNot() throws Exception {
    passes(
        directory,
        CLONE
            + "location home db-clone rule $role=Promoted 100: #uname eq n3\n"
            + "location better db-clone rule $role=Promoted 1000: defined better\n",
        limit(0, ""),
        "move: {resource: db-clone, to: n3}",
        "clear: db-clone, expect: {promoted: {db: n3}}",
        BETTER + ", expect: {promoted: {db: n3}}",
        "node-lost: n3, expect: {promoted: {db: n2}}");
  }

  @ParameterizedTest
  @CsvSource({
    "standby: n3, ''",
    "standby: n3, meta allow-migrate=true",
    "'attribute: {node: n2, name: better, value: 1}', ''"
  })
  void blockedMoveTakesNoTurn(String event, String meta) throws Exception {
    String resources =
        guest("a", meta)
            + guest("b", "")
            + guest("c", "")
            + guest("d", "")
            + "order a-first Mandatory: a d\n";
    passes(
        directory,
        resources,
        limit(1, ""),
        "operation-fails: {resource: d, operation: stop}",
        event + ", expect: {order: [stop b on n3, start b, stop c on n3, start c]}");
  }

  @Test
  void fenceDeviceIsExempt() throws Exception {
    passes(
        directory,
        GUESTS + preferences("power"),
        limit(0, ""),
        "expect: {running: {a: n3, power: n3}}",
        BETTER + ", expect: {running: {a: n3, power: n2}}");
  }
}
