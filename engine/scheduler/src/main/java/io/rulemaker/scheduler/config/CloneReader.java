package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceConfig;
import java.util.ArrayList;
import java.util.List;

/** Reads the limits of a clone and creates its instances (CF-48 to CF-51, CL-1 to CL-5). */
final class CloneReader {
  /**
   * The maximum number of instances of one clone. A larger {@code clone-max} is assumed to be a
   * mistake, and would exhaust the scheduler's memory.
   */
  static final int MAX_INSTANCES = 10_000;

  /** The maximum total number of instances across all clones. */
  static final int MAX_TOTAL_INSTANCES = 200_000;

  private final Cluster cluster;
  private final ResourceConfig config;
  private Element child;
  private int max;
  private int nodeMax;
  private boolean forcedAnonymous;

  private static final class InstanceCounter {
    private int instances;
  }

  private static InstanceCounter counter(Cluster cluster) {
    return cluster.part(InstanceCounter.class, c -> new InstanceCounter());
  }

  CloneReader(Cluster cluster, ResourceConfig config) {
    this.cluster = cluster;
    this.config = config;
  }

  /** Reads the limits and modes of a clone. Returns null if the clone is invalid. */
  Clone.Settings read() {
    if (!readChild()) {
      return null;
    }
    readLimits();
    if (!applyAgentRestrictions()) {
      return null;
    }
    limitInstances();
    config.meta().putIfAbsent("resource-stickiness", "1");
    config.meta().put("globally-unique", Boolean.toString(isUnique()));
    boolean promotable = config.promotable();
    return new Clone.Settings(
        child,
        max,
        nodeMax,
        promotable ? count(valueOrLegacy("promoted-max", "master-max"), 1) : 0,
        promotable ? count(valueOrLegacy("promoted-node-max", "master-node-max"), 1) : 0,
        forcedAnonymous);
  }

  private boolean isUnique() {
    return config.unique() && !forcedAnonymous;
  }

  /** Creates the instances of a clone. Returns false if the cloned resource is invalid. */
  static boolean createInstances(Cluster cluster, Clone clone) {
    int max = clone.settings.max();
    for (int i = 0; i < Math.max(1, max); i++) {
      if (createInstance(cluster, clone, max == 0) == null) {
        return false;
      }
    }
    return true;
  }

  private boolean readChild() {
    for (Element written : config.definition().children()) {
      if (written.is("primitive") || written.is("group")) {
        child = expanded(written);
        return child != null;
      }
    }
    return problem(
        Code.MISSING_SETTING,
        "the clone is ignored because it contains no primitive or group",
        "add a primitive or group");
  }

  /**
   * Returns the cloned primitive or group with its templates expanded. All instances share the
   * result.
   */
  private Element expanded(Element child) {
    if (child.is("primitive")) {
      return TemplateExpansion.expand(cluster, child);
    }
    if (child.children().stream().noneMatch(member -> member.has("template"))) {
      return child;
    }
    Element group = child.copyWithoutChildren();
    for (Element part : child.children()) {
      Element member = part.is("primitive") ? TemplateExpansion.expand(cluster, part) : part;
      if (member != null) {
        group.add(member == part ? part.copy() : member);
      }
    }
    return group;
  }

  private void readLimits() {
    max = count("clone-max", Math.max(1, cluster.nodes.size()));
    nodeMax = count("clone-node-max", 1);
    if (!isUnique() && nodeMax > 1) {
      problem(
          Code.CONFLICTING_SETTINGS,
          "clone-node-max '" + nodeMax + "' is not supported for an anonymous clone; using 1",
          "set globally-unique=true");
      nodeMax = 1;
    }
  }

  private String valueOrLegacy(String name, String older) {
    return config.meta(name) == null && config.meta(older) != null ? older : name;
  }

  private int count(String name, int absent) {
    String text = config.meta(name);
    if (text != null && Integers.parse(text).orElse(-1) < 0) {
      problem(
          Code.INVALID_VALUE,
          "invalid " + name + " '" + text + "'; using 0",
          "use a non-negative integer",
          name);
    }
    return Integers.count(text, absent);
  }

  /**
   * Checks that the agents support the clone's unique and promotable modes (CF-44). Drops group
   * members that cannot be promoted. Returns false if a promotable clone's only child is a
   * primitive that cannot be promoted.
   */
  private boolean applyAgentRestrictions() {
    List<String> unpromotable = new ArrayList<>();
    for (Element primitive : child.is("primitive") ? List.of(child) : child.children("primitive")) {
      String agentClass = primitive.get("class", "");
      if (isUnique() && !mayBeUnique(agentClass)) {
        problem(
            Code.CONFLICTING_SETTINGS,
            "agents of class '%s' do not support unique clones; treating the clone as anonymous"
                .formatted(agentClass),
            "set globally-unique=false",
            "globally-unique",
            agentClass,
            config.definition().id());
        forceAnonymous();
      }
      if (config.promotable() && !agentClass.equalsIgnoreCase("ocf")) {
        problem(
            Code.CONFLICTING_SETTINGS,
            "'%s' is ignored because agents of class '%s' cannot be promoted"
                .formatted(primitive.id(), agentClass),
            "only ocf agents can be promoted");
        unpromotable.add(primitive.id());
      }
    }
    if (unpromotable.isEmpty()) {
      return true;
    }
    if (child.is("primitive")) {
      return false;
    }
    child = child.copy();
    child.removeChildren(part -> part.is("primitive") && unpromotable.contains(part.id()));
    return true;
  }

  private void forceAnonymous() {
    forcedAnonymous = true;
    nodeMax = 1;
    max = Math.min(max, cluster.nodes.size());
  }

  private void limitInstances() {
    int useful = (int) Math.min(MAX_INSTANCES, (long) cluster.nodes.size() * nodeMax);
    int room = MAX_TOTAL_INSTANCES - counter(cluster).instances;
    int bound = max <= Math.min(MAX_INSTANCES, room) ? max : Math.min(useful, room);
    if (bound < max) {
      problem(
          Code.LIMIT_EXCEEDED,
          "clone-max '" + max + "' exceeds the limit; creating '" + bound + "' instances",
          "use at most " + MAX_INSTANCES);
      max = bound;
    }
  }

  private boolean problem(Code code, String message, String remedy, Object... arguments) {
    cluster.error(code, config.definition(), message, remedy, arguments);
    return false;
  }

  /** Adds and returns the next instance of a clone; null if the cloned resource is invalid. */
  static Resource createInstance(Cluster cluster, Clone clone, boolean removed) {
    String number = Integer.toString(clone.instances.size());
    Resource instance = ResourceReader.read(cluster, clone.settings.child(), clone, number);
    if (instance == null) {
      return null;
    }
    counter(cluster).instances++;
    instance.config.meta().put("clone-max", Integer.toString(clone.settings.max()));
    if (clone.settings.forcedAnonymous()) {
      propagateAnonymity(clone, instance);
    }
    clone.instances.add(instance);
    if (removed) {
      instance.subtree().forEach(part -> part.seen.remove());
    }
    return instance;
  }

  /**
   * Makes instances anonymous because an agent in the clone does not support {@code
   * globally-unique}. Earlier instances become anonymous entirely. In the new instance, {@code
   * latest}, only the primitives that use such an agent become anonymous. History matching and
   * status output rely on this difference.
   */
  private static void propagateAnonymity(Clone clone, Resource latest) {
    for (Resource earlier : clone.instances) {
      earlier.subtree().forEach(Resource::makeAnonymous);
    }
    for (Primitive primitive : latest.primitives()) {
      if (!mayBeUnique(primitive.config.agent().agentClass())) {
        primitive.makeAnonymous();
      }
    }
  }

  private static boolean mayBeUnique(String agentClass) {
    return agentClass.equalsIgnoreCase("ocf") || agentClass.equalsIgnoreCase("stonith");
  }
}
