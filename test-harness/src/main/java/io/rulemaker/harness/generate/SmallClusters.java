package io.rulemaker.harness.generate;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates small clusters from a seed. Every resource can run once all nodes are healthy. Each
 * cluster has a few primitives and optionally a group, a clone and a promotable clone, with acyclic
 * dependencies between them.
 */
public final class SmallClusters extends RandomPicker {

  private final CibBuilder cib = new CibBuilder(false);
  private final List<String> singles = new ArrayList<>();
  private String clone;
  private String promotable;
  private final boolean independent;

  private SmallClusters(long seed, boolean independent) {
    super(new SplittableRandom(seed));
    this.independent = independent;
  }

  /** Returns the CIB of a cluster with the given nodes, with or without fencing. */
  public static Element cib(long seed, List<String> nodes, boolean fencing) {
    return new SmallClusters(seed, false).build(nodes, fencing);
  }

  /** Like {@link #cib}, but the resources are independent and have infinite stickiness. */
  public static Element independent(long seed, List<String> nodes, boolean fencing) {
    return new SmallClusters(seed, true).build(nodes, fencing);
  }

  /** Sets a cluster property in a generated CIB. */
  public static void set(Element cib, String property, String value) {
    Element properties =
        cib.child("configuration").child("crm_config").child("cluster_property_set");
    properties.removeChildren(pair -> property.equals(pair.get("name")));
    CibBuilder.add(properties, "nvpair", "id", property, "name", property, "value", value);
  }

  /** Enables live migration for a top-level primitive of a generated CIB. */
  public static void allowMigration(Element cib, String id) {
    for (Element primitive : cib.child("configuration").child("resources").children("primitive")) {
      if (id.equals(primitive.id())) {
        Element meta = CibBuilder.add(primitive, "meta_attributes", "id", id + "-migration");
        CibBuilder.add(
            meta, "nvpair", "id", id + "-live", "name", "allow-migrate", "value", "true");
      }
    }
  }

  /** Removes the fence device from a generated CIB. */
  public static void removeFenceDevice(Element cib) {
    Element resources = cib.child("configuration").child("resources");
    resources.removeChildren(resource -> "stonith".equals(resource.get("class")));
  }

  private Element build(List<String> nodes, boolean fencing) {
    cib.cib.set("epoch", "1").set("num_updates", "0").set("admin_epoch", "0");
    cib.property("stonith-enabled", Boolean.toString(fencing));
    cib.property("start-failure-is-fatal", Boolean.toString(percent(30)));
    if (percent(30)) {
      cib.property("no-quorum-policy", "stop");
    }
    if (percent(20)) {
      cib.property("priority-fencing-delay", "2s");
    }
    if (percent(15)) {
      cib.property("batch-limit", "3");
    }
    int number = 0;
    for (String node : nodes) {
      CibBuilder.add(cib.nodes, "node", "id", Integer.toString(++number), "uname", node);
    }
    if (independent || percent(60)) {
      Element block = CibBuilder.add(cib.rscDefaults, "meta_attributes", "id", "rsc-options");
      cib.nvpair(block, "resource-stickiness", independent ? "INFINITY" : pick("100", "1"));
    }
    if (fencing) {
      cib.operation(cib.fenceDevice("fencing", "fence_sim"), "monitor", "60s");
    }
    int primitives = 1 + upTo(3);
    for (int i = 1; i <= primitives; i++) {
      addPrimitive(cib.resources, "p" + i, "Dummy");
      singles.add("p" + i);
    }
    if (percent(50)) {
      addGroup("g");
    }
    if (percent(40)) {
      addClone("c", false);
    }
    if (percent(40)) {
      addClone("m", true);
    }
    addLocations(nodes);
    if (!independent) {
      addDependencies();
    }
    return cib.finish();
  }

  private void addPrimitive(Element parent, String id, String type) {
    Element primitive = CibBuilder.primitive(parent, id, "sim", type);
    Element monitor = cib.operation(primitive, "monitor", pick("5s", "10s", "20s"));
    if (type.equals("Stateful")) {
      cib.operation(primitive, "monitor", "11s").set("role", "Promoted");
    } else if (percent(20)) {
      monitor.set("on-fail", pick("fence", "restart", "block", "stop"));
    }
    if (percent(30)) {
      cib.meta(primitive, "migration-threshold", pick("1", "2", "3"));
    }
    if (percent(20)) {
      cib.meta(primitive, "failure-timeout", "30s");
    }
    if (percent(20)) {
      cib.meta(primitive, "priority", pick("1", "5"));
    }
  }

  private void addGroup(String id) {
    Element group = CibBuilder.add(cib.resources, "group", "id", id);
    int members = 2 + upTo(2);
    for (int i = 1; i <= members; i++) {
      addPrimitive(group, id + i, "Dummy");
    }
    singles.add(id);
  }

  private void addClone(String id, boolean isPromotable) {
    Element outer = CibBuilder.add(cib.resources, "clone", "id", id);
    if (percent(50)) {
      cib.meta(outer, "interleave", "true");
    }
    if (isPromotable) {
      cib.meta(outer, "promotable", "true");
      if (percent(30)) {
        cib.meta(outer, "notify", "true");
      }
      promotable = id;
    } else {
      clone = id;
    }
    addPrimitive(outer, id + "1", isPromotable ? "Stateful" : "Dummy");
  }

  private void addLocations(List<String> nodes) {
    for (String single : singles) {
      if (percent(40)) {
        cib.constraint("rsc_location", "location")
            .set("rsc", single)
            .set("node", pick(nodes))
            .set("score", pick("50", "200"));
      }
    }
  }

  private void addDependencies() {
    for (int i = 1; i < singles.size(); i++) {
      String base = singles.get(upTo(i));
      if (percent(35)) {
        colocate(singles.get(i), base, pick("INFINITY", "INFINITY", "20"));
      }
      if (percent(35)) {
        order(base, singles.get(i));
      }
    }
    if (clone != null && percent(50)) {
      order(clone, pick(singles));
    }
    // Pick the first resource as the dependent, because it is not yet colocated with another.
    String dependent = singles.get(0);
    if (promotable != null && percent(60)) {
      colocate(dependent, promotable, "INFINITY").set("with-rsc-role", "Promoted");
      order(promotable, dependent).set("first-action", "promote").set("then-action", "start");
    }
  }

  private Element colocate(String dependent, String primary, String score) {
    return cib.constraint("rsc_colocation", "colocation")
        .set("rsc", dependent)
        .set("with-rsc", primary)
        .set("score", score);
  }

  private Element order(String first, String then) {
    Element order = cib.constraint("rsc_order", "order");
    return order.set("first", first).set("then", then).set("kind", "Mandatory");
  }
}
