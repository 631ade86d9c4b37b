package io.rulemaker.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.AgentParameterTraits;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests when the controller restarts or reloads a resource because of its parameters or agent. */
class DefinitionChangeTest extends ControllerSteps {
  /**
   * A name that starts with a digit is not a valid XML attribute name, so the transition graph
   * stores such a parameter separately.
   */
  @Test
  void parameterNameWithLeadingDigitDoesNotCauseRepeatedRestarts() {
    cluster(false);
    run();
    Element configuration = controller.cib().child("configuration").copy();
    configuration
        .child("resources")
        .child("primitive")
        .add(new Element("instance_attributes").set("id", "i"))
        .add(new Element("nvpair").set("id", "i1").set("name", "2nd").set("value", "yes"));
    step(new Event.ConfigurationChanged(configuration, "db was changed", null));
    run();
    step(new Event.ConfigurationChanged(configuration.copy(), "nothing", null));
    assertEquals(List.of(), open);
    step(lost("n1"));
    assertEquals("yes", open("start", "db").request().parameters().get("2nd"));
  }

  /**
   * Completes all actions as a reloadable agent would, and returns their tasks. The agent declares
   * one parameter that requires a restart and one private parameter.
   */
  private List<String> runReloadable() {
    AgentParameterTraits traits = new AgentParameterTraits(List.of("state"), List.of("passwd"));
    List<String> done = new ArrayList<>();
    while (!open.isEmpty()) {
      PerformOperation action = open.get(0);
      done.add(action.request().task());
      answer(action, withTraits(expected(action), traits));
    }
    return done;
  }

  @Test
  void reloadsInsteadOfRestartingForReloadableParameter() {
    cluster(false);
    runReloadable();
    assertTrue(status().contains("op-force-restart=\" state \""), status());
    assertTrue(status().contains("op-secure-params=\" passwd \""), status());
    parameter("fake", "x");
    List<String> reload = runReloadable();
    assertTrue(reload.contains("reload-agent"), reload.toString());
    assertFalse(reload.contains("stop"), reload.toString());
    parameter("state", "/run/other");
    List<String> restart = runReloadable();
    assertTrue(restart.containsAll(List.of("stop", "start")), restart.toString());
    assertTrue(controller.idle());
  }

  @Test
  void reloadsOnceWhenOnlyPrivateParameterChanges() {
    cluster(false);
    runReloadable();
    parameter("passwd", "new");
    List<String> reload = runReloadable();
    assertEquals(1, reload.stream().filter("reload-agent"::equals).count(), reload.toString());
    assertFalse(reload.contains("stop"), reload.toString());
    assertTrue(controller.idle());
  }

  /**
   * Regression test: after an agent change, each clone instance deleted the history on every node.
   */
  @Test
  void keepsHistoryOfInstanceStartedWithNewAgent() {
    cluster(false);
    run();
    Element configuration = controller.cib().child("configuration").copy();
    Element db = configuration.child("resources").children("primitive").get(0);
    db.detach();
    configuration.child("resources").add(new Element("clone").set("id", "dbs")).add(db);
    configuration
        .child("crm_config")
        .child("cluster_property_set")
        .add(new Element("nvpair").set("id", "o3").set("name", "batch-limit").set("value", "1"));
    step(new Event.ConfigurationChanged(configuration, "db is cloned", "the test"));
    run();
    assertEquals(List.of("n1", "n2"), nodesWithMonitor());
    Element changed = controller.cib().child("configuration").copy();
    changed.child("resources").child("clone").child("primitive").set("provider", "other");
    step(new Event.ConfigurationChanged(changed, "db has another agent", "the test"));
    run();
    assertEquals(List.of("n1", "n2"), nodesWithMonitor());
  }

  /** Regression test for the PostgreSQL agent, which changes attributes during a demote. */
  @Test
  void completesRestartWhenAttributeChangesDuringDemote() {
    cluster(false);
    run();
    Element configuration = controller.cib().child("configuration").copy();
    Element db = configuration.child("resources").children("primitive").get(0);
    Element clone = db.parent().add(new Element("clone").set("id", "dbs"));
    clone
        .add(new Element("meta_attributes").set("id", "dm"))
        .add(new Element("nvpair").set("id", "dm1").set("name", "promotable").set("value", "true"));
    db.detach();
    clone.add(db);
    step(new Event.ConfigurationChanged(configuration, "db is promotable", "the test"));
    step(new Event.AttributeChanged("n1", "master-db", "10"));
    run();
    assertTrue(status().contains("operation=\"promote\""), status());

    Element changed = controller.cib().child("configuration").copy();
    changed
        .child("resources")
        .child("clone")
        .child("primitive")
        .insert(0, new Element("instance_attributes").set("id", "ia"))
        .add(new Element("nvpair").set("id", "ia1").set("name", "state").set("value", "/run/x"));
    step(new Event.ConfigurationChanged(changed, "state was set", "the test"));
    while (open.stream().noneMatch(action -> action.request().task().equals("demote"))) {
      answer(open.get(0), expected(open.get(0)));
    }
    PerformOperation demote = open("demote", "db");
    open.remove(demote);
    step(new Event.AttributeChanged("n1", "master-db", "5"));
    OperationRequest asked = demote.request();
    OperationRequest asStarted =
        new OperationRequest(
            asked.resource(),
            asked.agent(),
            asked.task(),
            asked.intervalMs(),
            asked.node(),
            Map.of(),
            asked.meta(),
            asked.timeoutMs(),
            asked.startDelayMs());
    step(
        new Event.OperationFinished(
            demote.key(), demote.node(), asStarted, OperationResult.done(0)));
    List<String> tasks = new ArrayList<>();
    while (!open.isEmpty()) {
      if (open.get(0).node().equals("n1")) {
        tasks.add(open.get(0).request().task());
      }
      answer(open.get(0), expected(open.get(0)));
    }
    assertTrue(tasks.containsAll(List.of("stop", "start")), tasks::toString);
    assertFalse(status().contains("started-otherwise"), status());
  }

  /** The confirmation of a delayed monitor has no agent metadata from which to compute digests. */
  @Test
  void delayedMonitorDoesNotInheritOutdatedRestartDigest() {
    AgentParameterTraits traits = new AgentParameterTraits(List.of("state"), List.of());
    cluster(false);
    while (!open.isEmpty()) {
      answer(open.get(0), withTraits(expected(open.get(0)), traits));
    }
    parameter("state", "/other");
    answer(open("stop", "db"), withTraits(OperationResult.done(0), traits));
    answer(open("start", "db"), withTraits(OperationResult.done(0), traits));
    answer(open("monitor", "db"), OperationResult.scheduled(0));

    step(new Event.ClockStepped());

    assertEquals(List.of(), open);
  }

  private static OperationResult withTraits(OperationResult result, AgentParameterTraits traits) {
    return new OperationResult(
        result.exitCode(),
        result.status(),
        result.exitReason(),
        result.output(),
        result.execTimeMs(),
        traits,
        result.endedMs());
  }
}
