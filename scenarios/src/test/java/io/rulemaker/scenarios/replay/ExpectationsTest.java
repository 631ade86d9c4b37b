package io.rulemaker.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that every expectation can fail, and that no misspelled name goes unnoticed. */
class ExpectationsTest {
  private static final String CLUSTER =
      """
      cluster: |
        node 1: n1
        node 2: n2
        node 3: n3
        primitive ipmi stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
        primitive vip ocf:heartbeat:Dummy op monitor interval=10s
        primitive web ocf:heartbeat:Dummy op monitor interval=10s
        group shop vip web
        location first shop 20: n1
        location second shop 10: n2
        location later shop rule 50: #uname eq n3 and date gt 2030-05-01
      """;

  @TempDir Path directory;

  private ReplayResult run(String rest) throws IOException, ScenarioException {
    Path file = Files.writeString(directory.resolve("s.yaml"), CLUSTER + rest);
    return Replay.run(ScenarioReader.read(file), new ReplayListener() {});
  }

  private ReplayResult runStep(String step) throws IOException, ScenarioException {
    return run("steps: [{" + step + "}]\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          expect: {stopped: shpo}                     | unknown resource 'shpo' (did you mean 'shop'?)
          expect: {promoted: {dbs: []}}               | unknown resource 'dbs'
          expect: {running: {shop: n9}}               | unknown node 'n9'
          expect: {running: {shop: {one-of: n9}}}     | unknown node 'n9'
          expect: {running: {shop: {count: 0}}}       | a 'count' of at least 1
          expect: {running: {shop: {}}}               | specify nodes in 'one-of'
          expect: {running: {shop: {on-of: n1}}}      | (did you mean 'one-of'?)
          connectivity-lost: n1                       | has no ping or ethmonitor agent
          expect: {not-done: stop shpo}               | unknown resource 'shpo'
          expect: {not-done: stop shop on n9}         | unknown node 'n9'
          expect: {not-done: fence n9}                | unknown node 'n9'
          expect: {not-done: stpo shop}               | unknown action 'stpo' (did you mean 'stop'?)
          expect: {not-done: stop shop at n1}         | invalid action 'stop shop at n1'
          expect: {fail-count: {wbe: {n1: 0}}}        | unknown resource 'wbe'
          expect: {fail-count: {web: {n9: 0}}}        | unknown node 'n9'
          expect: {because: {web: ''}}                | 'web' has no text
          expect: {not-done: promote web}             | 'web' is not promotable
          expect: {promoted: {shop: []}}              | 'shop' is not promotable
          expect: {not-before: 0s}                    | 'not-before' is 0
          expect: {order: []}                         | 'order' is empty
          wait: 1s, expect: {}                        | 'expect' checks nothing
          repair: wbe                                 | unknown resource 'wbe'
          cut: [n1, n2, n3]                           | no link to cut
          cut: {from: n1, to: n1}                     | no link to cut
          operation-fails: {resource: web-monitor-10s, operation: stop} | unknown resource
          fencing-fails: n9                           | unknown node 'n9'
          node-joined: n9                             | unknown node 'n9'
          operation-fails: {resource: web, operation: stop, node: n9} | unknown node 'n9'
          during: {action: start wbe, node-lost: n1}  | unknown resource 'wbe'
          during: {node-lost: n1}                     | specify an action and an event
          standby: n1, during: {action: stop web, node-lost: n9}      | unknown node 'n9'
          """)
  void rejectsInvalidStepAndReportsItsLine(String step, String message) {
    String error = assertThrows(ScenarioException.class, () -> runStep(step)).getMessage();
    assertTrue(error.contains("s.yaml:12: ") && error.contains(message), error);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "standby: n1, expect: {not-done: stop shop}",
        "stop: web, expect: {stopped: shop}",
        "expect: {running: {shop: {one-of: [n2, n3]}}}",
        "expect: {running: {shop: {count: 2}}}",
        "stop: web, expect: {running: {shop: {count: 1}}}",
        "expect: {fenced: {one-of: [n1, n2]}}",
        "expect: {disabled-policies: site.drl}",
        "operation-hangs: {resource: web, operation: monitor}, expect: {not-done: stop web}",
        "service-fails: web, expect: {fail-count: {shop: {n1: 0}}}",
        "standby: n1, expect: {order: [start vip, start shop]}",
        "wait: 1s, expect: {nothing-moved: false}",
        "node-lost: n1, expect: {within: 10s}",
        "wait: 1s, expect: {within: 5s}",
        "fencing-fails: n1, node-lost: n1, expect: {within: 1h}",
        "node-lost: n1, expect: {not-before: 11s}",
        "wait: 1s, during: {action: start web, node-lost: n2}",
      })
  void failsUnmetExpectation(String step) throws Exception {
    assertEquals(1, runStep(step).failures().size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "standby: n1, expect: {order: [stop shop on n1, start shop on n2], nothing-moved: false}",
        "service-fails: web, expect: {fail-count: {shop: {n1: 1}}, not-before: 5s, within: 15s}",
        "standby: n1, during: {action: start web on n2, node-lost: n2},"
            + " expect: {fenced: n2, running: {shop: n3}, not-done: start web on n2}",
        "node-lost: n1, expect: {running: {shop: {one-of: [n2, n3]}}, fenced: {count: 1}}",
        "node-lost: n1, during: {action: fence n1, standby: n2}, expect: {running: {shop: n3}}",
      })
  void passesMetExpectation(String step) throws Exception {
    assertEquals(List.of(), runStep(step).failures());
  }

  @Test
  void failureListsEachMemberOfPartlyRunningGroup() throws Exception {
    assertEquals(
        "the members of shop differ: vip runs on n1; web runs on no node",
        runStep("stop: web, expect: {stopped: shop}").failures().get(0).actual());
  }

  @Test
  void orderIsNotMetByActionsThatOverlap() throws Exception {
    String rest =
        """
          primitive db ocf:heartbeat:Dummy
          clone dbs db meta ordered=%s
        steps: [{stop: dbs, expect: {order: [stop db, stop db, stop db]}}]
        """;
    assertEquals(List.of(), run(rest.formatted(true)).failures());
    assertEquals(1, run(rest.formatted(false)).failures().size());
  }

  @Test
  void acceptsInstanceNumbersOnlyForUniqueClones() throws Exception {
    String rest =
        """
          primitive db ocf:heartbeat:Dummy
          clone dbs db meta globally-unique=%s
        steps: [{stop: dbs, expect: {not-done: "stop db:0"}}]
        """;
    assertEquals(1, run(rest.formatted(true)).failures().size());
    String error =
        assertThrows(ScenarioException.class, () -> run(rest.formatted(false))).getMessage();
    assertTrue(error.contains("unknown resource 'db:0'") && !error.contains("db:1"), error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pair", "pairs"})
  void repairStepAppliesToAllMembersOfGroupOrClone(String resource) throws Exception {
    String rest =
        """
          primitive db ocf:heartbeat:Dummy
          primitive cache ocf:heartbeat:Dummy
          group pair db cache
          clone pairs pair meta target-role=Stopped
        steps:
          - operation-fails: {resource: %1$s, operation: start}
          - {repair: %1$s, start: pairs, expect: {running: {pairs: [n1, n2, n3]}}}
        """;
    assertEquals(List.of(), run(rest.formatted(resource)).failures());
  }

  @Test
  void startsClockAtConfiguredDate() throws Exception {
    String steps =
        """
        start: 2030-04-30T23:58Z
        steps:
          - expect: {running: {shop: n1}}
          - wait: 5min
            expect: {running: {shop: n3}, not-before: 110s, within: 130s}
        """;
    assertEquals(List.of(), run(steps).failures());
  }

  @Test
  void countsInstancesOfClones() throws Exception {
    String rest =
        """
          primitive db ocf:pacemaker:Stateful
          clone dbs db meta promotable=true clone-max=2
          primitive job ocf:heartbeat:Dummy
          clone jobs job meta globally-unique=true clone-max=4 clone-node-max=2
        steps:
          - expect:
              running: {dbs: {count: 2}, jobs: {count: 4}}
              believed: {jobs: {count: 4, one-of: [n1, n2, n3]}}
              promoted: {db: {one-of: [n1, n2, n3]}}
              unpromoted: {db: {count: 2}}
        """;
    assertEquals(
        List.of("db runs unpromoted on any of the nodes with 2 instances"),
        run(rest).failures().stream().map(ReplayResult.Failure::expected).toList());
  }

  @Test
  void stepLastsUntilDelayedMonitorDetectsFailure() throws Exception {
    String rest =
        """
          primitive db ocf:heartbeat:Dummy op monitor interval=10s start-delay=1m
        steps: [{service-fails: db, expect: {done: start db}}]
        """;
    assertEquals(List.of(), run(rest).failures());
  }

  @Test
  void stepLastsUntilEveryMonitorFailureHasOccurred() throws Exception {
    String rest =
        """
          primitive db ocf:heartbeat:Dummy op monitor interval=10s on-fail=ignore
        steps: [{operation-hangs: {resource: db, operation: monitor, times: 3}}]
        """;
    // Each of the three monitors waits for 10 s and then hangs for 20 s.
    long virtualMs = run(rest).virtualMs();
    assertTrue(virtualMs >= 90_000, () -> "ended after " + virtualMs + " ms");
  }
}
