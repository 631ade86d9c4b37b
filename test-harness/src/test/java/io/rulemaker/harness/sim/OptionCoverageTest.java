package io.rulemaker.harness.sim;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.option.OptionDefinition;
import io.rulemaker.cib.option.OptionGroup;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.simulator.FenceLatency;
import io.rulemaker.simulator.RandomChoices;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Verifies that simulation runs draw every option of the product, and combine them freely. */
class OptionCoverageTest {
  private static final List<RunOptions> RUNS =
      LongStream.rangeClosed(1, 6_000)
          .mapToObj(seed -> new RunOptions(seed, ClusterShape.ANY))
          .toList();

  /** The options that no run begins with, as regular expressions, with the reason. */
  private static final Map<String, String> OMITTED =
      Map.ofEntries(
          entry(
              "maintenance(-mode)?|is-managed|target-role|stop-all-resources|symmetric-cluster",
              "AdminOperations sets them during the faults. A cluster could not start with them."),
          entry(
              "cluster-(infrastructure|name|transport)|dc-version|have-watchdog|last-lrm-refresh|time-zone",
              "The cluster maintains them."),
          entry(
              "fencing-.*|cancel-removed-actions|stop-removed-resources|master-.*",
              "They are aliases."),
          entry(
              "description|pe-.*-series-max|record-pending|timestamp-format|enable-acl",
              "They affect only what is recorded, or who may send a command."),
          entry("expendable", "It affects only the verdict of a forecast."),
          entry("container.*|remote-.*", "The simulator has no bundles or guest nodes."),
          entry(
              "(clone|promoted)-node-max|collocated|enabled",
              "The checkers expect one monitored instance on a node, and groups on one node."),
          entry(
              "pcmk_host_(argument|list|map)|pcmk_(list|monitor|status|on|off)_action",
              "They adapt to the names that a device uses, which are fixed for a simulated one."),
          entry(
              "pcmk_(list|monitor|status)_(retries|timeout)",
              "A simulated device answers these queries at once."));

  @Test
  void everyOptionOfProductIsDrawnOrHasReason() {
    Set<String> missing = optionsOfProduct();
    assertTrue(missing.contains("no-quorum-policy"), "cannot read the options: " + missing);
    for (RunOptions run : RUNS.subList(0, 500)) {
      Element cib = run.cib();
      cib.descendants("nvpair").forEach(pair -> missing.remove(pair.get("name")));
      cib.descendants("op").forEach(operation -> missing.removeIf(operation::has));
    }
    OMITTED
        .keySet()
        .forEach(
            regex ->
                assertTrue(missing.removeIf(name -> name.matches(regex)), "obsolete: " + regex));
    assertEquals(Set.of(), missing, "Add new options to RunOption.");
  }

  /** Returns the names and aliases of the options that have an effect. */
  private static Set<String> optionsOfProduct() {
    return Stream.of(OptionGroup.values())
        .flatMap(group -> group.options().stream())
        .filter(option -> !option.is(OptionDefinition.Flag.IGNORED))
        .flatMap(option -> option.names().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void everyQuorumSettingVaries() throws ReflectiveOperationException {
    for (RecordComponent setting : QuorumCounter.Settings.class.getRecordComponents()) {
      Set<Object> values = new HashSet<>();
      for (RunOptions run : RUNS) {
        if (run.members().size() == 2) {
          values.add(setting.getAccessor().invoke(run.quorum()));
        }
      }
      assertTrue(values.size() > 1, setting.getName());
    }
  }

  @Test
  void everyValueIsDrawn() {
    for (RunOption option : RunOption.values()) {
      assertTrue(valuesOf(option).containsAll(option.choices()), option.toString());
    }
  }

  @Test
  void aboutOneRunInFourHasSlowFenceDevice() {
    List<FenceLatency> slow =
        RUNS.stream().map(RunOptions::fenceLatency).filter(FenceLatency::isSlow).toList();

    assertEquals(0.25, (double) slow.size() / RUNS.size(), 0.03);
    assertTrue(slow.stream().anyMatch(latency -> latency.switchMs() > 80_000));
    assertTrue(slow.stream().anyMatch(latency -> latency.confirmMs() > 60_000));
    assertTrue(slow.stream().anyMatch(latency -> latency.totalMs() < 2_000));
  }

  @Test
  void protocolOptionsOccurInEveryPairOfValues() {
    List<RunOption> options =
        List.of(
            RunOption.MEMBERS,
            RunOption.BUS,
            RunOption.FAILURE_DETECTOR,
            RunOption.FENCE_DEVICE,
            RunOption.STONITH_WATCHDOG_TIMEOUT,
            RunOption.WITNESS,
            RunOption.NO_QUORUM_POLICY,
            RunOption.ALLOW_MIGRATE,
            RunOption.START_DELAY);
    for (RunOption one : options) {
      for (RunOption other : options.subList(0, options.indexOf(one))) {
        long pairs =
            RUNS.stream()
                .map(run -> Arrays.asList(run.get(one), run.get(other)))
                .distinct()
                .count();
        assertEquals(
            (long) valuesOf(one).size() * valuesOf(other).size(), pairs, one + " with " + other);
      }
    }
  }

  private static Set<String> valuesOf(RunOption option) {
    return RUNS.stream().map(run -> run.get(option)).collect(Collectors.toSet());
  }

  @Test
  void everyFaultIsSometimesTheOnlyOne() {
    Set<FaultKind> missing = EnumSet.allOf(FaultKind.class);
    RandomChoices random = new RandomChoices(1);
    Stream.generate(() -> FaultKind.swarm(kind -> true, random))
        .limit(5_000)
        .filter(kinds -> kinds.size() == 1)
        .forEach(missing::removeAll);
    assertEquals(Set.of(), missing);
  }
}
