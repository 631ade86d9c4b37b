package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.tools.cib.Finding.Level;
import java.util.List;
import java.util.function.Predicate;

/** Finds the messages of Pacemaker that {@link ProblemWording} cannot derive from a problem. */
record FindingSearch(Element cib, Cluster cluster, List<Finding> findings) {
  private static final String DEPRECATED = " is deprecated and will be removed in a future release";

  /** Returns the findings about the options of a CIB that has not been upgraded. */
  void checkOptions() {
    String set = "cluster_property_set";
    pairs(set, "stonith-action", "poweroff"::equals)
        .forEach(
            pair ->
                warnInVersion2(
                    "unpack_config",
                    "Support for stonith-action of 'poweroff'"
                        + DEPRECATED
                        + " (use 'off' instead)"));
    if (!isFencingEnabled() || !pairs(set, "startup-fencing", Booleans::isFalse).isEmpty()) {
      findings.add(
          Finding.logged(Level.REMARK, "unpack_config", "Blind faith: not fencing unseen nodes"));
    }
  }

  /**
   * Returns the other findings.
   *
   * @param hasStatus whether the input had a status section; without one, node states are unknown
   */
  void checkObjects(boolean hasStatus) {
    checkResources();
    checkDevices();
    checkConstraints();
    cluster.primitives().forEach(each -> checkOperations(each.config.definition()));
    if (hasStatus) {
      checkNodes();
    }
  }

  private void checkDevices() {
    if (isFencingEnabled() && !cluster.fencingAvailable()) {
      fail(
          "unpack_resources",
          "Resource start-up disabled since no STONITH resources have been defined");
      fail(
          "unpack_resources",
          "Either configure some or disable STONITH with the stonith-enabled option");
      fail(
          "unpack_resources",
          "NOTE: Clusters with shared data need STONITH to ensure data integrity");
    }
  }

  private void checkResources() {
    String set = "meta_attributes";
    for (String name : List.of("ordered", "collocated")) {
      if (pairs(set, name, Booleans::isFalse).stream().anyMatch(pair -> owner(pair).is("group"))) {
        warn(
            "set_group_flag",
            "Support for the '%s' group meta-attribute%s (use a resource set instead)"
                .formatted(name, DEPRECATED));
      }
    }
    pairs(set, "requires", value -> value.endsWith("fencing") && !isFencingEnabled())
        .forEach(
            pair ->
                warn(
                    "unpack_requires",
                    owner(pair).id() + " requires fencing but fencing is disabled"));
  }

  private void checkOperations(Element primitive) {
    List<Element> recurring =
        primitive.childrenOf("operations", "op").stream().filter(op -> intervalMs(op) > 0).toList();
    for (Element op : recurring) {
      List<Element> same =
          recurring.stream()
              .filter(
                  other ->
                      other.get("name", "").equals(op.get("name"))
                          && intervalMs(other) == intervalMs(op))
              .toList();
      for (Element duplicate : same.subList(1, same.size())) {
        fail(
            "is_op_dup",
            "Operation %s is duplicate of %s (do not use same name and interval combination more than once per resource)"
                .formatted(duplicate.id(), same.get(0).id()));
      }
    }
  }

  private static long intervalMs(Element op) {
    return Durations.interval(op.get("interval", "0")).orElse(0);
  }

  private void checkConstraints() {
    if (cib.descendants("rsc_order").stream()
        .anyMatch(order -> order.has("score") && !order.has("kind"))) {
      warn(
          "get_ordering_type",
          "Support for 'score' in rsc_order" + DEPRECATED + " (use 'kind' instead)");
    }
    for (Element order : cib.descendants("rsc_order")) {
      if (order.has("require-all") && cluster.resource(order.get("first", "")) instanceof Clone) {
        warn(
            "get_minimum_first_instances",
            "Support for require-all in ordering constraints"
                + DEPRECATED
                + " (use clone-min clone meta-attribute instead)");
      }
    }
  }

  private void checkNodes() {
    for (Element state : cluster.nodeStates()) {
      if (state.has("uname")
          && cluster.nodes.withId(state.id()) == null
          && cluster.nodes.named(state.get("uname")) == null) {
        warnInVersion2(
            "unpack_node_state",
            "Ignoring recorded node state for '%s' because it is no longer in the configuration"
                .formatted(state.get("uname")));
      }
    }
    boolean needsQuorum =
        PacemakerRelease.isVersion3()
            && !cluster.quorate
            && cluster.noQuorumPolicy() != QuorumPolicy.IGNORE;
    for (Node node : cluster.nodes) {
      if (!node.remote && node.unclean() && isFencingEnabled()) {
        if (cluster.fencingAvailable() && (node.online() || !needsQuorum)) {
          warnInVersion2("schedule_fencing", "Scheduling node %s for fencing".formatted(node.name));
        } else {
          warn(
              "schedule_fencing_and_shutdowns",
              "Node %s is unclean but cannot be fenced".formatted(node.name));
        }
      }
    }
  }

  private boolean isFencingEnabled() {
    return cluster.options().fencingEnabled;
  }

  private List<Element> pairs(String set, String name, Predicate<String> value) {
    return cib.descendants("nvpair").stream()
        .filter(
            pair ->
                pair.parent().is(set)
                    && name.equals(pair.get("name"))
                    && value.test(pair.get("value", "")))
        .toList();
  }

  private static Element owner(Element pair) {
    return pair.parent().parent();
  }

  private void warn(String source, String message) {
    findings.add(Finding.logged(Level.WARNING, source, message));
  }

  private void warnInVersion2(String source, String message) {
    findings.add(Finding.logged(Level.warningInVersion2(), source, message));
  }

  private void fail(String source, String message) {
    findings.add(Finding.logged(Level.ERROR, source, message));
  }
}
