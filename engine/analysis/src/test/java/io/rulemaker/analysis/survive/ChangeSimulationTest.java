package io.rulemaker.analysis.survive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.rules.PolicySet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a dry run lists what the leader would do. */
class ChangeSimulationTest {
  private static final String GUEST_ON_STORAGE =
      Forecasts.THREE_NODES
          + """
          primitive power stonith:fence_virsh
          primitive storage Dummy params state=old
          clone storage-clone storage
          primitive vm Dummy params image=old meta allow-migrate=true
          location home vm 100: n1
          order storage-first Mandatory: storage-clone vm
          """;

  private static ChangeSimulation running(String text, String... down) throws CibException {
    return new ChangeSimulation(
        converged(Forecasts.cib(text, down)),
        Forecasts.NOW,
        PolicySet.builtIn(),
        RuntimeFacts.UNKNOWN);
  }

  private static Element converged(Element cib) {
    var simulation =
        new ChangeSimulation(cib, Forecasts.NOW, PolicySet.builtIn(), RuntimeFacts.UNKNOWN);
    simulation.submit(new Event.PoliciesChanged(), PolicySet.builtIn());
    return simulation.cib();
  }

  /** Returns the kind and the resource of each action for a change of the example. */
  private static List<String> actionsAfter(String changed) throws CibException {
    ChangeSimulation simulation = running(GUEST_ON_STORAGE);
    Element configuration = Forecasts.cib(changed).child("configuration");
    simulation.submit(
        new Event.ConfigurationChanged(configuration, "a change", "the test"), PolicySet.builtIn());
    return simulation.actions().stream()
        .map(line -> line.replaceFirst("(\\S+) +(\\S+).*", "$1 $2"))
        .filter(action -> !action.endsWith("power"))
        .sorted()
        .toList();
  }

  @Test
  void guestRestartsOnceIfItsStorageRestarts() throws CibException {
    assertEquals(
        List.of("Move vm", "Restart storage:0", "Restart storage:1", "Restart storage:2"),
        actionsAfter(
            GUEST_ON_STORAGE.replace("100: n1", "100: n3").replace("state=old", "state=new")));
  }

  @Test
  void guestWithNewParametersRestarts() throws CibException {
    assertEquals(
        List.of("Move vm"),
        actionsAfter(
            GUEST_ON_STORAGE.replace("100: n1", "100: n3").replace("image=old", "image=new")));
  }

  @Test
  void guestMigratesIfNothingElseChanges() throws CibException {
    assertEquals(
        List.of("Migrate vm"), actionsAfter(GUEST_ON_STORAGE.replace("100: n1", "100: n3")));
  }

  @Test
  void refreshChangesNothing() throws CibException {
    ChangeSimulation simulation = running(GUEST_ON_STORAGE);

    simulation.submit(new Event.HistoryCleared("storage-clone", null, false), PolicySet.builtIn());

    assertEquals(List.of(), simulation.actions());
  }

  @Test
  void fencingThatEndsTheQuorumStopsEverything() throws CibException {
    ChangeSimulation simulation = running(GUEST_ON_STORAGE, "n3");
    var result = new FencingResult(FencingResult.Outcome.DONE, "", null);

    simulation.submit(
        new Event.FencingFinished(null, new FencingRequest("n2", "off", 0, 0, 0), result),
        PolicySet.builtIn());

    assertEquals(
        List.of("stops"),
        simulation.effects().stream()
            .filter(each -> each.service().equals("vm"))
            .map(ChangeSimulation.Effect::change)
            .toList());
  }
}
