package io.rulemaker.harness.generate;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.HistoryEntries.Operation;
import io.rulemaker.harness.generate.RandomBundles.Bundle;
import io.rulemaker.harness.generate.RandomCluster.Primitive;
import io.rulemaker.harness.generate.RandomCluster.RemoteNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates a random but plausible status section: membership, resource locations and failures. */
final class RandomHistory {
  private static final String OLD_TIMESTAMP = "1600000000";

  private final RandomCluster draft;
  private final CibBuilder cib;
  private final List<Bundle> bundles;
  private final HistoryEntries entries;

  /** The history section of each node that has one, by node name. */
  private final Map<String, Element> histories = new TreeMap<>();

  private final Map<String, Element> states = new HashMap<>();

  RandomHistory(RandomCluster draft, List<Bundle> bundles) {
    this.draft = draft;
    this.cib = draft.cib;
    this.bundles = bundles;
    this.entries = new HistoryEntries(draft.cib);
  }

  void add() {
    int style = draft.upTo(10);
    for (int n = 0; n < draft.nodes.size(); n++) {
      addClusterNode(n, style == 0);
    }
    for (RemoteNode node : draft.remoteNodes) {
      if (style != 0 && draft.percent(80)) {
        addRemoteNodeState(node.connection());
      }
    }
    for (Primitive resource : draft.primitives) {
      addResource(resource, style == 1 ? 40 : 6);
    }
    bundles.forEach(this::addBundle);
    if (draft.percent(8) && !histories.isEmpty()) {
      addResource(Primitive.plain("removed", "Dummy"), 30);
    }
    addTickets();
  }

  private void addClusterNode(int number, boolean fresh) {
    String id = "" + (number + 1);
    String name = draft.nodes.get(number);
    Element state = CibBuilder.add(cib.status, "node_state", "id", id, "uname", name);
    int kind = draft.upTo(100);
    boolean up = kind < 84 || number == 0;
    boolean lost = kind >= 94;
    boolean pending = up && number != 0 && draft.percent(3);
    state.set("in_ccm", Boolean.toString(up));
    state.set("crmd", up ? "online" : "offline");
    state.set("join", up && !pending ? "member" : "down");
    state.set("expected", up || lost ? "member" : "down");
    states.put(name, state);
    if (draft.percent(4)) {
      transientAttribute(state, "shutdown", OLD_TIMESTAMP);
    }
    if (draft.percent(3)) {
      transientAttribute(state, draft.pick("standby", "maintenance"), "true");
    }
    if (draft.percent(2)) {
      transientAttribute(state, "terminate", "true");
    }
    if (!fresh) {
      histories.put(name, CibBuilder.add(CibBuilder.add(state, "lrm", "id", id), "lrm_resources"));
    }
  }

  private void addRemoteNodeState(String name) {
    Element state =
        CibBuilder.add(cib.status, "node_state", "remote_node", "true", "id", name, "uname", name)
            .set("in_ccm", "true")
            .set("node_fenced", "0");
    states.put(name, state);
    histories.put(name, CibBuilder.add(CibBuilder.add(state, "lrm", "id", name), "lrm_resources"));
  }

  private void transientAttribute(Element state, String name, String value) {
    Element attributes = state.child("transient_attributes");
    if (attributes == null) {
      attributes = new Element("transient_attributes").set("id", state.id());
      state.insert(0, attributes);
    }
    cib.parameter(attributes, name, value);
  }

  private void addResource(Primitive resource, int unprobedPercent) {
    boolean clusterOnly = resource.isConnection() || resource.isFenceDevice();
    String home = draft.percent(85) ? chooseHostNode(resource, clusterOnly) : null;
    int instance = 0;
    for (String node : histories.keySet()) {
      boolean remote = !draft.nodes.contains(node);
      if (remote && clusterOnly || draft.percent(unprobedPercent)) {
        continue;
      }
      boolean active =
          resource.cloned() ? draft.percent(75) : node.equals(home) || draft.percent(1);
      String id = resource.unique() ? resource.id() + ":" + instance++ : resource.id();
      addEntry(resource, id, node, active);
    }
  }

  private String chooseHostNode(Primitive resource, boolean clusterOnly) {
    for (RemoteNode node : draft.remoteNodes) {
      if (node.connection().equals(resource.id()) && node.container() != null) {
        // A guest node's connection runs on the same host as its virtual machine.
        for (String name : draft.nodes) {
          Element machine = entry(name, node.container());
          if (machine != null && machine.children().size() > 1) {
            return name;
          }
        }
        return null;
      }
    }
    return clusterOnly ? draft.pick(draft.nodes) : draft.randomNodeName();
  }

  private Element entry(String node, String resource) {
    Element history = histories.get(node);
    if (history != null) {
      for (Element entry : history.children()) {
        if (entry.id().equals(resource)) {
          return entry;
        }
      }
    }
    return null;
  }

  private void addEntry(Primitive resource, String id, String node, boolean active) {
    Element entry = entries.resource(histories.get(node), id, resource);
    if (!active) {
      Element probe = entries.add(entry, node, new Operation("monitor", 0, 7, 7));
      if (draft.percent(1)) {
        HistoryEntries.setPending(probe);
      } else if (draft.percent(2)) {
        entries.add(entry, node, new Operation("monitor", 0, draft.percent(50) ? 5 : 1, 7));
      }
      return;
    }
    Element start = entries.add(entry, node, Operation.ok("start"));
    if (draft.percent(2)) {
      HistoryEntries.setPending(start);
      return;
    }
    draft.maybeSet(2, start, "op-digest", "00000000000000000000000000000000");
    if (resource.promotable()) {
      addRole(entry, node, resource);
    } else if (draft.percent(80)) {
      int interval = resource.isFenceDevice() ? 120_000 : 10_000;
      entries.add(entry, node, Operation.recurring(resource.isConnection() ? 60_000 : interval, 0));
    }
    if (resource.migratable() && draft.percent(15)) {
      addMigration(entry, node, resource);
    } else if (draft.percent(7)) {
      addFailure(entry, node, resource);
    }
  }

  private void addRole(Element entry, String node, Primitive resource) {
    boolean promoted = draft.percent(25);
    if (promoted) {
      entries.add(entry, node, Operation.ok("promote"));
    }
    entries.add(entry, node, Operation.recurring(promoted ? 11_000 : 10_000, promoted ? 8 : 0));
    if (draft.percent(80)) {
      transientAttribute(
          states.get(node), "master-" + resource.id(), promoted ? "10" : draft.pick("5", "10"));
    }
  }

  /** Adds a live migration that is incomplete or has failed. */
  private void addMigration(Element entry, String node, Primitive resource) {
    List<String> others =
        histories.keySet().stream()
            .filter(name -> !name.equals(node) && draft.nodes.contains(name))
            .filter(name -> entry(name, resource.id()) == null)
            .toList();
    if (others.isEmpty()) {
      return;
    }
    String target = draft.pick(others);
    int failure = draft.percent(20) ? 1 : 0;
    setMigrationNodes(
        entries.add(entry, node, new Operation("migrate_to", 0, failure, 0)), node, target);
    if (draft.percent(50)) {
      Element arrived = entries.resource(histories.get(target), resource.id(), resource);
      int rc = draft.percent(50) ? 0 : 1;
      setMigrationNodes(
          entries.add(arrived, target, new Operation("migrate_from", 0, rc, 0)), node, target);
    }
  }

  private static void setMigrationNodes(Element operation, String source, String target) {
    operation.set("migrate_source", source).set("migrate_target", target);
  }

  private void addFailure(Element entry, String node, Primitive resource) {
    String task = draft.pick("monitor", "monitor", "monitor", "stop", "start");
    if (task.equals("stop") && draft.percent(50)) {
      task = resource.promotable() ? "demote" : "monitor";
    }
    int interval = task.equals("monitor") ? 10_000 : 0;
    entries.add(entry, node, new Operation(task, interval, draft.percent(50) ? 1 : 7, 0));
    if (draft.percent(70)) {
      String counter = resource.id() + "#" + task + "_" + interval;
      boolean fatal = !task.equals("monitor");
      transientAttribute(
          states.get(node), "fail-count-" + counter, fatal ? "INFINITY" : "" + (1 + draft.upTo(3)));
      transientAttribute(states.get(node), "last-failure-" + counter, OLD_TIMESTAMP);
    }
  }

  private void addBundle(Bundle bundle) {
    for (int replica = 0; replica < bundle.replicas(); replica++) {
      String host = draft.pick(draft.nodes);
      if (!histories.containsKey(host) || draft.percent(20)) {
        continue;
      }
      addImplicit(bundle.container(replica), bundle.technology(), host);
      if (bundle.addresses()) {
        addImplicit(bundle.address(replica), "IPaddr2", host);
      }
      if (bundle.inner() == null) {
        continue;
      }
      String node = bundle.node(replica);
      Element connection =
          entries.resource(histories.get(host), node, Primitive.plain(node, "remote"));
      entries.add(connection, host, Operation.ok("start"));
      addRemoteNodeState(node);
      String type = bundle.promotable() ? "Stateful" : "Dummy";
      addEntry(Primitive.plain(bundle.inner(), type), bundle.inner(), node, draft.percent(85));
    }
  }

  private void addImplicit(String id, String type, String host) {
    Element entry = entries.resource(histories.get(host), id, Primitive.plain(id, type));
    entries.add(entry, host, Operation.ok("start"));
    entries.add(entry, host, Operation.recurring(60_000, 0));
  }

  private void addTickets() {
    for (String id : new String[] {"ticketA", "ticketB"}) {
      if (draft.percent(70)) {
        Element ticket =
            CibBuilder.add(cib.status.getOrCreateChild("tickets"), "ticket_state")
                .set("id", id)
                .set("granted", Boolean.toString(draft.percent(60)));
        draft.maybeSet(20, ticket, "standby", "true");
        draft.maybeSet(50, ticket, "last-granted", OLD_TIMESTAMP);
      }
    }
  }
}
