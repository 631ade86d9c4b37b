package io.rulemaker.controller;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.rules.PolicySet;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Base class for tests that step a controller for a cluster with two nodes and one resource. */
abstract class ControllerSteps {
  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
        <configuration>
          <crm_config><cluster_property_set id="o">
            <nvpair id="o1" name="stonith-enabled" value="FENCING"/>
            <nvpair id="o2" name="no-quorum-policy" value="ignore"/>
          </cluster_property_set></crm_config>
          <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
          <resources>
            <primitive id="db" class="ocf" provider="heartbeat" type="Dummy">
              <meta_attributes id="a">
                <nvpair id="a1" name="failure-timeout" value="60s"/>
              </meta_attributes>
              <operations><op id="m" name="monitor" interval="10s"/></operations>
            </primitive>
            DEVICE
          </resources>
          <constraints/>
        </configuration>
        <status/>
      </cib>
      """;
  private static final String DEVICE =
      "<primitive id=\"power\" class=\"stonith\" type=\"fence_test\"/>";

  final List<PerformOperation> open = new ArrayList<>();
  long nowMs = 1_767_225_600_000L;
  Controller controller;

  void cluster(boolean fencing) {
    cluster(fencing, new Planner(PolicySet.builtIn()));
  }

  void cluster(boolean fencing, Controller.Decider decider) {
    String text =
        CIB.replace("FENCING", Boolean.toString(fencing)).replace("DEVICE", fencing ? DEVICE : "");
    try {
      Element cib =
          CibReader.read(
              new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "the test");
      SchemaUpgrade.upgrade(cib, notice -> {});
      controller =
          new Controller(
              decider, PolicySet.builtIn(), new Controller.Identity("test", "n1", 7), cib);
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
    step(new Event.MembershipChanged("n1", List.of("n1", "n2"), List.of(), List.of(), true));
  }

  Effects step(Event event) {
    nowMs += 100;
    Effects effects = controller.step(event, nowMs);
    open.addAll(effects.of(PerformOperation.class));
    return effects;
  }

  Effects answer(PerformOperation action, OperationResult result) {
    open.remove(action);
    return step(new Event.OperationFinished(action.key(), action.node(), action.request(), result));
  }

  static OperationResult expected(PerformOperation action) {
    return OperationResult.done(action.key().targetRc());
  }

  /** Completes every action with its expected result until none is outstanding. */
  void run() {
    while (!open.isEmpty()) {
      answer(open.get(0), expected(open.get(0)));
    }
  }

  PerformOperation open(String task, String resource) {
    return open.stream()
        .filter(action -> action.request().task().equals(task))
        .filter(action -> action.request().resource().equals(resource))
        .findFirst()
        .orElseThrow();
  }

  String status() {
    return CibWriter.write(controller.cib().child("status"));
  }

  static Event lost(String node) {
    return new Event.MembershipChanged("n1", List.of(), List.of(node), List.of(), true);
  }

  void parameter(String name, String value) {
    Element configuration = controller.cib().child("configuration").copy();
    Element db = configuration.child("resources").children("primitive").get(0);
    Element attributes = db.child("instance_attributes");
    if (attributes == null) {
      attributes = db.insert(0, new Element("instance_attributes").set("id", "ia"));
    }
    attributes.add(
        new Element("nvpair").set("id", "ia-" + name).set("name", name).set("value", value));
    step(new Event.ConfigurationChanged(configuration, name + " was set", "the test"));
  }

  void delete(String resource) {
    Element configuration = controller.cib().child("configuration").copy();
    configuration.child("resources").children("primitive").stream()
        .filter(each -> each.id().equals(resource))
        .forEach(Element::detach);
    step(new Event.ConfigurationChanged(configuration, resource + " was deleted", "the test"));
  }

  static OperationResult refused() {
    return OperationResult.failed(1, ExecutionStatus.INVALID, "a newer leader has taken over");
  }

  List<String> nodesWithMonitor() {
    List<String> nodes = new ArrayList<>();
    for (Element state : controller.cib().child("status").children("node_state")) {
      if (CibWriter.write(state).contains("db_monitor_10000")) {
        nodes.add(state.get("uname"));
      }
    }
    return nodes;
  }
}
