package io.rulemaker.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.HeldResource;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.scheduler.transition.GraphAction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies that a resource is stopped with the parameters it was started with, regardless of later
 * configuration changes. The test agent manages IP addresses. Like real agents, it reports success
 * when stopping an address that is not up.
 */
class StartedResourcesTest {
  private static final AgentId ADDRESS = AgentId.parse("ocf:heartbeat:IPaddr2");
  private static final AgentId OTHER = AgentId.parse("ocf:heartbeat:IPaddr");

  /** The IP addresses that are up on the simulated host, each formatted as {@code AGENT IP}. */
  private final Set<String> up = new HashSet<>();

  private final Map<String, Integer> failing = new HashMap<>();
  private final List<OperationFinished> reports = new ArrayList<>();
  private final Map<String, HeldResource> stored = new HashMap<>();
  private boolean full;
  private final StartedResourceStore store =
      new StartedResourceStore() {
        @Override
        public List<HeldResource> load() {
          return List.copyOf(stored.values());
        }

        @Override
        public void keep(HeldResource started) throws IOException {
          if (full) {
            throw new IOException("No space left on device");
          }
          stored.put(started.hold().resource(), started);
        }

        @Override
        public void forget(String resource) {
          stored.remove(resource);
        }
      };
  private OperationRunner runner = service();
  private int actions;

  /** Simulates a service restart by creating a runner with the same store. */
  private OperationRunner service() {
    AgentRunner agent = (request, whenDone) -> whenDone.accept(OperationResult.done(act(request)));
    return new OperationRunner(
        agent, store, PerformOperation::request, (delay, task) -> () -> {}, reports::add);
  }

  private int act(OperationRequest request) {
    Integer failure = failing.get(request.task());
    if (failure != null) {
      return failure;
    }
    String what = request.agent().type() + " " + request.parameters().get("ip");
    switch (request.task()) {
      case "start" -> up.add(what);
      case "stop", "migrate_to" -> up.remove(what);
      case "monitor" -> {
        return up.contains(what) ? ExitCode.OK : ExitCode.NOT_RUNNING;
      }
      default -> {}
    }
    return ExitCode.OK;
  }

  private OperationFinished dispatch(String task, AgentId agent, Map<String, String> parameters) {
    return dispatch(
        new OperationRequest("vip", agent, task, 0, "n1", parameters, Map.of(), 20_000, 0));
  }

  private OperationFinished dispatch(OperationRequest request) {
    int before = reports.size();
    TransitionKey key = new TransitionKey(++actions, 1, 0, "test");
    runner.perform(new PerformOperation(key, 1, "n1", request));
    assertEquals(before + 1, reports.size(), "every action gets exactly one result");
    return reports.get(before);
  }

  private static Map<String, String> ip(int last) {
    return Map.of("ip", "10.0.0." + last);
  }

  @Test
  void stopsWithOriginalParametersAfterChange() {
    dispatch("start", ADDRESS, ip(1));
    dispatch("stop", ADDRESS, ip(2));
    assertEquals(Set.of(), up);
    dispatch("start", ADDRESS, ip(2));
    assertEquals(Set.of("IPaddr2 10.0.0.2"), up);
  }

  @Test
  void doesNotMigrateInstanceThatTheCurrentParametersDoNotFind() {
    dispatch("start", ADDRESS, ip(1));

    OperationFinished migration = dispatch("migrate_to", ADDRESS, ip(2));

    assertEquals(Set.of("IPaddr2 10.0.0.1"), up);
    assertEquals(ExitCode.ERROR, migration.result().exitCode());
    dispatch("stop", ADDRESS, ip(2));
    assertEquals(Set.of(), up);
  }

  @Test
  void namesFailedProbeAsTheReasonForNotMigrating() {
    dispatch("start", ADDRESS, ip(1));
    failing.put("monitor", ExitCode.ERROR);

    OperationFinished migration = dispatch("migrate_to", ADDRESS, ip(2));

    assertEquals(Set.of("IPaddr2 10.0.0.1"), up);
    assertEquals(
        "the probe with the changed agent or parameters failed", migration.result().exitReason());
  }

  @Test
  void migratesAfterChangeOfParameterThatDoesNotIdentifyTheInstance() {
    dispatch("start", ADDRESS, ip(1));

    OperationFinished migration =
        dispatch("migrate_to", ADDRESS, Map.of("ip", "10.0.0.1", "arp_count", "2"));

    assertEquals(Set.of(), up);
    assertEquals(ExitCode.OK, migration.result().exitCode());
  }

  @Test
  void stopsDeletedResourceWithStoredParameters() {
    dispatch("start", ADDRESS, ip(1));
    dispatch("stop", ADDRESS, Map.of());
    assertEquals(Set.of(), up);
    assertEquals(Map.of(), stored);
  }

  @Test
  void stopsWithParametersOfFailedProbeIfTheyAreWithheld() {
    up.add("IPaddr2 10.0.0.1");
    failing.put("monitor", ExitCode.ERROR);
    dispatch("monitor", ADDRESS, ip(1));

    dispatch(
        new OperationRequest("vip", ADDRESS, "stop", 0, "n1", ip(1), Map.of(), 20_000, 0)
            .withParametersWithheld());

    assertEquals(Set.of(), up);
  }

  @Test
  void callsAgentOfDeletedResourceOnlyWhileItIsActive() {
    dispatch("start", ADDRESS, ip(1));
    OperationRequest stop =
        new OperationRequest("vip", ADDRESS, "stop", 0, "n1", Map.of(), Map.of(), 20_000, 0);
    dispatch(stop.withoutDefinition());
    assertEquals(Set.of(), up);
    failing.put("stop", ExitCode.NOT_CONFIGURED); // The reaction of Filesystem to no parameters.
    assertEquals(ExitCode.OK, dispatch(stop.withoutDefinition()).result().exitCode());
    assertEquals(ExitCode.NOT_CONFIGURED, dispatch(stop).result().exitCode());
  }

  @Test
  void stopsWithOriginalAgentAfterAgentChange() {
    dispatch("start", ADDRESS, ip(1));
    dispatch("stop", OTHER, ip(1));
    assertEquals(Set.of(), up);
  }

  @Test
  void retainsStartParametersAcrossServiceRestart() {
    dispatch("start", ADDRESS, ip(1));
    runner = service();
    dispatch("stop", ADDRESS, ip(2));
    assertEquals(Set.of(), up);
  }

  @Test
  void retriesFailedStopWithOriginalParameters() {
    dispatch("start", ADDRESS, ip(1));
    failing.put("stop", ExitCode.ERROR);
    dispatch("stop", ADDRESS, ip(2));
    failing.clear();
    dispatch("stop", ADDRESS, ip(3));
    assertEquals(Set.of(), up);
  }

  @Test
  void recordsParametersOfFailedStart() {
    failing.put("start", ExitCode.ERROR);
    dispatch("start", ADDRESS, ip(1));
    failing.clear();
    up.add("IPaddr2 10.0.0.1");
    dispatch("stop", ADDRESS, ip(2));
    assertEquals(Set.of(), up);
  }

  @Test
  void incomingMigrationDoesNotOrphanInstanceStartedWithOtherParameters() {
    dispatch("start", ADDRESS, ip(1));
    dispatch("migrate_from", ADDRESS, ip(2));
    dispatch("stop", ADDRESS, ip(2));
    assertEquals(Set.of(), up);
  }

  @Test
  void probeFindsInstanceStartedWithOtherParameters() {
    dispatch("start", ADDRESS, ip(1));
    OperationFinished found = dispatch("monitor", OTHER, ip(2));
    assertEquals(ExitCode.OK, found.result().exitCode());
    assertEquals(ADDRESS, found.request().agent());
    assertEquals(ip(1), found.request().parameters());
  }

  @Test
  void probeUsesConfiguredParametersIfOldInstanceIsGone() {
    dispatch("start", ADDRESS, ip(1));
    up.clear();
    up.add("IPaddr2 10.0.0.2"); // An administrator brings up the new address manually.
    OperationFinished found = dispatch("monitor", ADDRESS, ip(2));
    assertEquals(ExitCode.OK, found.result().exitCode());
    assertEquals(ip(2), found.request().parameters());
  }

  @Test
  void stopsProbedResourceWithParametersThatProbeUsed() {
    up.add("IPaddr2 10.0.0.1");
    dispatch("monitor", ADDRESS, ip(1));
    dispatch("stop", ADDRESS, ip(2));
    assertEquals(Set.of(), up);
  }

  @Test
  void stopsOldInstanceBeforeStartingWithNewParameters() {
    dispatch("start", ADDRESS, ip(1));
    dispatch("start", ADDRESS, ip(2)); // Models a leader that missed the old address.
    assertEquals(Set.of("IPaddr2 10.0.0.2"), up);
    failing.put("stop", ExitCode.ERROR);
    OperationFinished refused = dispatch("start", ADDRESS, ip(3));
    assertEquals(ExitCode.ERROR, refused.result().exitCode());
    assertEquals(Set.of("IPaddr2 10.0.0.2"), up);
  }

  @Test
  void reloadUpdatesStoredParameters() {
    dispatch("start", ADDRESS, ip(1));
    dispatch("reload-agent", ADDRESS, ip(2));
    assertEquals(ip(2), stored.get("vip").origin().parameters());
  }

  @Test
  void stopWithMissingAgentSucceedsOnlyIfNeverStarted() {
    AgentRunner absent =
        (request, whenDone) ->
            whenDone.accept(ProcessOutcomeMapper.notInstalled("it cannot be run"));
    runner =
        new OperationRunner(
            absent, store, PerformOperation::request, (delay, task) -> () -> {}, reports::add);
    assertEquals(ExitCode.NOT_INSTALLED, dispatch("start", ADDRESS, ip(1)).result().exitCode());
    assertEquals(ExitCode.OK, dispatch("stop", ADDRESS, ip(1)).result().exitCode());
    runner = service();
    dispatch("start", ADDRESS, ip(1));
    runner =
        new OperationRunner(
            absent, store, PerformOperation::request, (delay, task) -> () -> {}, reports::add);
    assertEquals(
        ExitCode.NOT_INSTALLED,
        dispatch("stop", ADDRESS, ip(1)).result().exitCode(),
        "a running resource is not stopped when its agent is removed");
  }

  @Test
  void startFailsIfItCannotBeRecorded() {
    full = true;
    assertEquals(ExitCode.ERROR, dispatch("start", ADDRESS, ip(1)).result().exitCode());
    assertEquals(Set.of(), up);
    assertEquals(ExitCode.OK, dispatch("stop", ADDRESS, ip(1)).result().exitCode());
  }

  @Test
  void recordsRoleAndFailedProbe() {
    failing.put("monitor", ExitCode.ERROR);
    dispatch("monitor", ADDRESS, ip(1));
    assertEquals(Hold.State.SUSPECTED, stored.get("vip").hold().state());
    dispatch("stop", ADDRESS, ip(1));
    dispatch("start", ADDRESS, ip(1));
    dispatch("promote", ADDRESS, ip(1));
    assertEquals(
        new Hold("vip", ADDRESS, true, Hold.State.CONFIRMED, null, Map.of(), null),
        stored.get("vip").hold());
  }

  @Test
  void probeAdoptsChangedDefinitionThatIsActive() {
    dispatch("start", ADDRESS, ip(1));
    up.add("IPaddr 10.0.0.1");

    assertEquals(OTHER, dispatch("monitor", OTHER, ip(1)).request().agent());
    assertEquals(2, up.size());
  }

  @ParameterizedTest
  @CsvSource({"stop, 0", "start, 1"})
  void formerDefinitionsAreStoppedWithAdoptedOne(String task, int remaining) {
    dispatch("start", ADDRESS, ip(1));
    for (int last = 2; last <= 4; last++) {
      up.add("IPaddr2 10.0.0." + last);
      assertEquals(ip(last), dispatch("monitor", ADDRESS, ip(last)).request().parameters());
    }
    up.remove("IPaddr2 10.0.0.2");
    runner = service();

    assertEquals(task, dispatch(task, ADDRESS, ip(5)).request().task());
    assertEquals(remaining, up.size(), up.toString());
    assertEquals(remaining, stored.size());
  }

  @Test
  void probeFindsFormerDefinitionThatOutlivesAdoptedOne() {
    dispatch("start", ADDRESS, ip(1));
    up.add("IPaddr2 10.0.0.2");
    dispatch("monitor", ADDRESS, ip(2));
    up.remove("IPaddr2 10.0.0.2");

    OperationFinished found = dispatch("monitor", ADDRESS, ip(2));

    assertEquals(ExitCode.OK, found.result().exitCode());
    assertEquals(ip(1), found.request().parameters());
  }

  @Test
  void probeAfterRejectedRestartReportsOldDefinition() {
    OperationRequest stop = dispatch("start", ADDRESS, ip(1)).request().withTask("stop");
    up.add("IPaddr 10.0.0.1");
    runner.perform(new PerformOperation(new TransitionKey(1, 1, 0, "former"), 0, "n1", stop));

    assertEquals(ADDRESS, dispatch("monitor", OTHER, ip(1)).request().agent());
  }

  @Test
  void monitorFindsInstanceWithEitherDefinition() {
    dispatch("start", ADDRESS, ip(1));
    assertEquals(ExitCode.OK, monitorSecondAddress(Map.of()));
    up.clear();
    assertEquals(ExitCode.NOT_RUNNING, monitorSecondAddress(Map.of()));
    up.add("IPaddr2 10.0.0.2");
    assertEquals(ExitCode.OK, monitorSecondAddress(Map.of()));
  }

  @Test
  void monitorKeepsItsOwnParameters() {
    dispatch("start", ADDRESS, ip(1));
    assertEquals(
        ExitCode.NOT_RUNNING, monitorSecondAddress(Map.of(GraphAction.OWN_PARAMETERS, "ip")));
  }

  private int monitorSecondAddress(Map<String, String> meta) {
    var monitor =
        new OperationRequest("vip", ADDRESS, "monitor", 1000, "n1", ip(2), meta, 20_000, 0);
    return dispatch(monitor).result().exitCode();
  }
}
