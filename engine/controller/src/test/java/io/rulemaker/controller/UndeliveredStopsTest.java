package io.rulemaker.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationResult;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests stops that are queued for an executor, and withdrawn before they are dispatched. */
class UndeliveredStopsTest extends ControllerSteps {

  /** The second stop replaces the pending entry of the first, and must not restore it. */
  @Test
  void twoUndeliveredStopsLeaveNoPendingEntry() {
    runDbOnExecutor();
    step(new Event.AttributeChanged("x", "standby", "on"));
    PerformOperation first = open("stop", "db");
    open.remove(first);
    step(new Event.RemoteLeft("x"));
    PerformOperation second = open("stop", "db");
    step(new Event.AttributeChanged("x", "standby", "off"));

    answer(first, OperationResult.undelivered("the cluster changed"));
    answer(second, OperationResult.undelivered("the cluster changed"));

    assertEquals(List.of(), open, "db must still count as running");
    assertFalse(status().contains("op-status=\"-1\""), status());
  }

  private void runDbOnExecutor() {
    cluster(false);
    run();
    Element configuration = controller.cib().child("configuration").copy();
    Element connection = configuration.child("resources").add("primitive", "x");
    connection.set("class", "ocf").set("provider", "pacemaker").set("type", "remote");
    Element location = configuration.child("constraints").add("rsc_location", "l");
    location.set("rsc", "db").set("node", "x").set("score", "INFINITY");
    step(new Event.ConfigurationChanged(configuration, "x was added", "the test"));
    run();
  }
}
