package io.rulemaker.analysis.survive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@link Search#FAST} has the results of {@link Search#EXHAUSTIVE}. */
class FastSearchTest {
  private static final String CLUSTER =
      Forecasts.THREE_NODES + "node n4\nprimitive power stonith:fence_x\n";
  private static final String STICKY = "rsc_defaults resource-stickiness=100\n";
  private static final String STORAGE =
      "primitive disk Dummy op monitor interval=10s\nclone disks disk meta interleave=true\n";

  /** A unit, in which {@code @} stands for its number. */
  private static final String PAIR =
      """
      primitive a@ Dummy params state=/run/a@ op monitor interval=10s
      primitive b@ Dummy op monitor interval=10s
      """;

  private static final String GROUP = PAIR + "group g@ a@ b@\n";

  private static final List<String> UNITS =
      List.of(
          GROUP,
          GROUP + "location only@ g@ rule -inf: #uname ne n2\n",
          GROUP + "colocation with@ inf: g@ disks\norder after@ Mandatory: disks g@\n",
          GROUP.replaceFirst("10s", "10s op stop timeout=90s"),
          GROUP.replaceFirst("10s", "10s on-fail=fence"),
          GROUP.replaceFirst(" op monitor interval=10s", ""),
          PAIR + "order first@ Mandatory: a@ b@\n",
          PAIR + "colocation apart@ -inf: a@ b@\n",
          PAIR.replaceFirst("10s", "10s op monitor interval=11s role=Promoted")
              + "clone c@ a@ meta promotable=true clone-max=2\n"
              + "colocation with@ inf: b@ c@:Promoted\n");

  private static String unit(String template, int number) {
    return template.replace("@", Integer.toString(number));
  }

  /** Draws the units from only three templates, so that many of them are equivalent. */
  private static FailureReport generated(int seed, int units, String defaults) throws CibException {
    SplittableRandom random = new SplittableRandom(seed);
    StringBuilder text = new StringBuilder(CLUSTER + STORAGE + defaults);
    for (int i = 0; i < units; i++) {
      text.append(unit(UNITS.get((3 * seed + random.nextInt(3)) % UNITS.size()), i));
    }
    String[] down = seed % 2 == 0 ? new String[0] : new String[] {"n4"};
    return Forecasts.report(Forecasts.cib(text.toString(), down));
  }

  private static Map<String, Object> results(
      FailureReport report, Search search, Function<FailureForecast, Object> compared) {
    Map<String, Object> results = new TreeMap<>();
    report
        .singles(search, Progress.NONE)
        .forEach(each -> results.put(each.failure(), compared.apply(each)));
    return results;
  }

  private static void assertSameResults(
      FailureReport report, Function<FailureForecast, Object> compared) {
    Map<String, Object> fast = results(report, Search.FAST, compared);
    Map<String, Object> exhaustive = results(report, Search.EXHAUSTIVE, compared);
    assertEquals(exhaustive.keySet(), fast.keySet());
    exhaustive.forEach((failure, result) -> assertEquals(result, fast.get(failure), failure));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void forecastsAreEqualWithStickiness(int seed) throws CibException {
    assertSameResults(generated(seed, 8, STICKY), forecast -> forecast);
  }

  @ParameterizedTest
  @Tag("system")
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void forecastsAreEqualInALargerClusterWithStickiness(int seed) throws CibException {
    assertSameResults(generated(seed, 14, STICKY), forecast -> forecast);
  }

  @ParameterizedTest
  @Tag("system")
  @ValueSource(ints = {0, 1, 2, 4})
  void outagesAreEqualInALargeClusterThatBalancesItsLoad(int seed) throws CibException {
    assertSameResults(
        generated(seed, 26, ""),
        each ->
            List.of(each.stopped(), each.multipleActive(), each.unfenceable(), each.degraded()));
  }

  @Test
  void resourceThatRecoversInPlaceIsNotMovedByTheOmittedLoad() throws CibException {
    StringBuilder text = new StringBuilder(CLUSTER);
    IntStream.range(0, 26).forEach(i -> text.append(unit(GROUP, i)));
    assertSameResults(
        Forecasts.report(Forecasts.cib(text.toString())),
        each -> each.failure().endsWith(" fails once") ? each : each.stopped());
  }

  @Test
  void progressCountsEveryFailureOnce() throws CibException {
    List<String> calls = new ArrayList<>();
    int total =
        generated(0, 8, STICKY)
            .singles(Search.FAST, (done, all) -> calls.add(done + "/" + all))
            .size();
    assertEquals(IntStream.rangeClosed(1, total).mapToObj(i -> i + "/" + total).toList(), calls);
  }

  /** Returns the shapes of two units, after the history of the second has been edited. */
  private static List<List<Object>> shapes(String second, String startMs) throws CibException {
    String home = "location home@ g@ 100: n1\n";
    Element cib = Forecasts.cib(CLUSTER + unit(GROUP + home, 1) + unit(second + home, 2));
    EstimatedDurations none = new EstimatedDurations(cib, RuntimeFacts.UNKNOWN);
    Cluster cluster =
        new BaselineSimulation(new Scheduler(PolicySet.builtIn()), cib, Forecasts.NOW, none)
            .converge();
    cib.findAll(each -> "start".equals(each.get("operation")))
        .forEach(each -> each.set("exec-time", each.parent().id().equals("a2") ? startMs : "20"));
    UnitShapes shapes =
        new UnitShapes(cluster, new EstimatedDurations(cib, RuntimeFacts.UNKNOWN), List.of());
    return ResourceUnits.of(cib.child("configuration"), List.of()).stream()
        .skip(1) // The fence device.
        .map(shapes::of)
        .toList();
  }

  @Test
  void namesParametersAndTimingNoiseDoNotDistinguishUnits() throws CibException {
    List<List<Object>> shapes = shapes(GROUP, "35");
    assertEquals(shapes.get(0), shapes.get(1));
  }

  @Test
  void slowerStartDistinguishesUnits() throws CibException {
    List<List<Object>> shapes = shapes(GROUP, "9000");
    assertNotEquals(shapes.get(0), shapes.get(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"group g@ b@ a@", "group g@ a@ b@ meta migration-threshold=1"})
  void configurationDistinguishesUnits(String group) throws CibException {
    List<List<Object>> shapes = shapes(PAIR + group + "\n", "20");
    assertNotEquals(shapes.get(0), shapes.get(1));
  }
}
