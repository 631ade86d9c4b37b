package io.rulemaker.harness.generate;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.RandomCluster.Primitive;
import io.rulemaker.harness.generate.RandomCluster.RemoteNode;
import io.rulemaker.harness.generate.RandomCluster.ResourceReference;

/** Adds random resources: primitives, groups, clones, templates, and remote and guest nodes. */
final class RandomResources {
  private final RandomCluster draft;
  private final CibBuilder cib;
  private final RandomRules rules;

  RandomResources(RandomCluster draft) {
    this.draft = draft;
    this.cib = draft.cib;
    this.rules = new RandomRules(draft);
  }

  void add(int number) {
    int kind = draft.upTo(100);
    if (kind < 45) {
      addPlainResource(number);
    } else if (kind < 65) {
      addGroup(cib.resources, "grp" + number, /* cloned= */ false, /* promotable= */ false);
      draft.named.add(
          new ResourceReference(
              "grp" + number, "grp" + number, /* cloned= */ false, /* promotable= */ false));
    } else {
      addClone(number, kind >= 82);
    }
  }

  /** Adds one or two fence devices, optionally with a fencing topology or unfencing. */
  void addFenceDevices() {
    int count = draft.percent(25) ? 2 : 1;
    for (int i = 0; i < count; i++) {
      String id = i == 0 ? "Fencing" : "Fencing" + i;
      Element device = cib.fenceDevice(id, "fence_xvm");
      cib.operation(device, "monitor", "120s");
      if (draft.percent(10)) {
        cib.meta(device, "provides", "unfencing");
      }
      draft.primitives.add(Primitive.plain(id, "fence_xvm"));
    }
    if (draft.percent(20)) {
      Element topology = CibBuilder.add(cib.configuration, "fencing-topology");
      CibBuilder.add(topology, "fencing-level")
          .set("id", cib.id("level"))
          .set("target", draft.pick(draft.nodes))
          .set("index", "1")
          .set("devices", count == 2 ? "Fencing,Fencing1" : "Fencing");
    }
  }

  /** Adds the connection resource of a remote node. */
  void addRemoteNode(int number) {
    String id = "remote" + number;
    Element connection = CibBuilder.primitive(cib.resources, id, "pacemaker", "remote");
    Element monitor = cib.operation(connection, "monitor", "60s");
    draft.maybeSet(20, monitor, "on-fail", "fence");
    if (draft.percent(20)) {
      cib.parameter(connection, "reconnect_interval", draft.pick("60s", "0"));
    }
    if (draft.percent(10)) {
      cib.meta(connection, "target-role", "Stopped");
    }
    draft.named.add(new ResourceReference(id, id, /* cloned= */ false, /* promotable= */ false));
    draft.primitives.add(
        new Primitive(id, "remote", /* cloned= */ false, /* unique= */ false, draft.percent(50)));
    draft.remoteNodes.add(new RemoteNode(id, null));
  }

  /** Adds a virtual machine resource that acts as a guest node. */
  void addGuestNode(int number) {
    Element machine = addPrimitive(cib.resources, "vm" + number, "Dummy", true);
    cib.meta(machine, "remote-node", "guest" + number);
    if (draft.percent(25)) {
      cib.meta(machine, "remote-allow-migrate", "false");
    }
    draft.named.add(
        new ResourceReference(
            "vm" + number, "vm" + number, /* cloned= */ false, /* promotable= */ false));
    draft.primitives.add(Primitive.plain("guest" + number, "remote"));
    draft.remoteNodes.add(new RemoteNode("guest" + number, "vm" + number));
  }

  private void addPlainResource(int number) {
    String id = "rsc" + number;
    Element primitive = addPrimitive(cib.resources, id, "Dummy", draft.percent(15));
    addMetaAttributes(primitive);
    if (draft.percent(8)) {
      useTemplate(primitive);
    }
    draft.named.add(new ResourceReference(id, id, /* cloned= */ false, /* promotable= */ false));
  }

  private void useTemplate(Element primitive) {
    String id = "tpl-" + primitive.id();
    Element template = new Element("template").set("id", id);
    for (String name : new String[] {"class", "provider", "type"}) {
      template.set(name, primitive.get(name));
      primitive.set(name, null);
    }
    cib.resources.insert(0, template);
    cib.meta(template, "resource-stickiness", "33");
    if (draft.percent(50) && primitive.child("operations") == null) {
      cib.operation(template, "monitor", "10s");
    }
    primitive.set("template", id);
    draft.templates.add(id);
  }

  private Element addPrimitive(Element parent, String id, String type, boolean migratable) {
    Element primitive = CibBuilder.primitive(parent, id, RandomCluster.provider(type), type);
    addOperations(primitive, type);
    if (draft.percent(20)) {
      cib.utilization(primitive, "cpu", 1 + draft.upTo(3));
      if (draft.percent(30)) {
        cib.utilization(primitive, "memory", 1 + draft.upTo(3));
      }
    }
    if (migratable) {
      cib.meta(primitive, "allow-migrate", "true");
    }
    if (parent == cib.resources) {
      draft.primitives.add(
          new Primitive(id, type, /* cloned= */ false, /* unique= */ false, migratable));
    }
    return primitive;
  }

  private void addOperations(Element primitive, String type) {
    if (draft.percent(70)) {
      Element monitor = cib.operation(primitive, "monitor", "10s");
      if (type.equals("Stateful")) {
        monitor.set("role", "Slave");
        Element other = cib.operation(primitive, "monitor", "11s").set("role", "Master");
        draft.maybeSetAny(15, other, "on-fail", "demote", "restart", "stop", "block");
      } else {
        draft.maybeSetAny(
            25, monitor, "on-fail", "ignore", "block", "stop", "restart", "standby", "fence",
            "demote");
      }
      draft.maybeSet(5, monitor, "enabled", "false");
    }
    if (draft.percent(5)) {
      cib.operation(primitive, "monitor", "20s").set("role", "Stopped");
    }
    if (draft.percent(10)) {
      Element start = cib.operation(primitive, "start", "0").set("timeout", "30s");
      draft.maybeSetAny(30, start, "on-fail", "ignore", "block", "stop", "standby");
    }
    if (draft.percent(6)) {
      cib.operation(primitive, "stop", "0").set("on-fail", draft.pick("ignore", "block"));
    }
  }

  private void addMetaAttributes(Element resource) {
    meta(resource, 20, "priority", "" + draft.upTo(20));
    meta(resource, 25, "resource-stickiness", "1", "10", "200");
    meta(resource, 8, "target-role", "Stopped", "Started");
    meta(resource, 6, "is-managed", "false");
    meta(resource, 3, "maintenance", "true");
    meta(resource, 10, "migration-threshold", "" + (1 + draft.upTo(3)));
    meta(resource, 6, "failure-timeout", "60s", "20000d");
    meta(resource, 8, "multiple-active", "stop_only", "block", "stop_start");
    meta(resource, 8, "requires", "nothing", "quorum", "fencing");
    meta(resource, 8, "critical", "false");
    meta(resource, 5, "allow-unhealthy-nodes", "true");
    if (draft.percent(6)) {
      Element block = resource.insert(0, new Element("meta_attributes").set("id", cib.id("ruled")));
      rules.addDateRule(block);
      cib.nvpair(block, draft.pick("priority", "resource-stickiness"), "13");
    }
  }

  private void meta(Element resource, int percent, String name, String... values) {
    if (draft.percent(percent)) {
      cib.meta(resource, name, draft.pick(values));
    }
  }

  private void addGroup(Element parent, String id, boolean cloned, boolean promotable) {
    Element group = CibBuilder.add(parent, "group", "id", id);
    addMetaAttributes(group);
    int members = 1 + draft.upTo(4);
    for (int i = 0; i < members; i++) {
      String member = id + "m" + i;
      String type = promotable ? "Stateful" : "Dummy";
      addPrimitive(group, member, type, false);
      draft.primitives.add(
          new Primitive(member, type, cloned, /* unique= */ false, /* migratable= */ false));
      if (!cloned && draft.percent(20)) {
        draft.named.add(
            new ResourceReference(member, id, /* cloned= */ false, /* promotable= */ false));
      }
    }
  }

  private void addClone(int number, boolean promotable) {
    String id = "cln" + number;
    Element clone = CibBuilder.add(cib.resources, "clone", "id", id);
    addMetaAttributes(clone);
    if (promotable) {
      cib.meta(clone, "promotable", "true");
      meta(clone, 25, "promoted-max", "" + draft.upTo(3));
      meta(clone, 10, "target-role", "Slave", "Master");
    }
    meta(clone, 40, "interleave", "true");
    meta(clone, 12, "ordered", "true");
    meta(clone, 20, "notify", "true");
    meta(clone, 30, "clone-max", "" + draft.upTo(5));
    meta(clone, 8, "clone-min", "1", "2");
    boolean unique = draft.percent(12);
    if (unique) {
      cib.meta(clone, "globally-unique", "true");
      meta(clone, 50, "clone-node-max", "2");
    }
    if (draft.percent(25)) {
      addGroup(clone, id + "g", true, promotable);
    } else {
      String type = promotable ? "Stateful" : "Dummy";
      addPrimitive(clone, id + "p", type, false);
      draft.primitives.add(new Primitive(id + "p", type, true, unique, false));
    }
    draft.named.add(new ResourceReference(id, id, true, promotable));
  }
}
