package io.rulemaker.admin.common;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.ExecutorNodes;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reads and copies CIBs. */
public final class Cibs {
  private Cibs() {}

  /** Returns a copy of a CIB, upgraded to the latest schema. */
  public static Element upgraded(Element cib) {
    return upgrade(cib.copy(), notice -> {});
  }

  /** Upgrades a CIB to the latest schema in place, and returns it. */
  public static Element upgrade(Element cib, Consumer<String> notices) {
    try {
      SchemaUpgrade.upgrade(cib, notices);
      return cib;
    } catch (CibException e) {
      throw INVALID_CONFIGURATION.exception(e);
    }
  }

  /** Returns a copy of a CIB's {@code configuration} element. */
  public static Element configuration(Element cib) {
    return new ConfigurationEdit(cib).result();
  }

  /** Returns a copy of a CIB with its configuration replaced. */
  public static Element with(Element cib, Element configuration) {
    Element changed = cib.copy();
    changed.removeChildren(child -> child.is("configuration"));
    changed.insert(0, configuration.copy());
    return changed;
  }

  /** Returns a copy of a CIB without the operation histories, which are most of a large CIB. */
  public static Element withoutHistories(Element cib) {
    Element copy = cib.copyWithoutChildren();
    for (Element child : cib.children()) {
      if (!child.is("lrm")) {
        copy.add(child.is("configuration") ? child.copy() : withoutHistories(child));
      }
    }
    return copy;
  }

  /** Returns the scheduler's view of a CIB at the current time, under the built-in policies. */
  public static Cluster observe(Element cib) {
    return observe(cib, PolicySet.builtIn());
  }

  public static Cluster observe(Element cib, PolicySet policies) {
    return observe(cib, policies, nowSeconds());
  }

  /** Returns the scheduler's view of a CIB at a given time, in seconds since the epoch. */
  public static Cluster observe(Element cib, PolicySet policies, long nowSeconds) {
    return ExecutorNodes.showConnections(
        new Scheduler(policies).observe(new ClusterSnapshot(upgraded(cib), nowSeconds)));
  }

  /** Returns the configured nodes. */
  public static List<Element> nodes(Element cib) {
    return cib.getOrCreateChild("configuration").getOrCreateChild("nodes").children("node");
  }

  public static List<String> nodeNames(Element cib) {
    return nodes(cib).stream().map(node -> node.get("uname", node.id())).toList();
  }

  /** Fails unless the node is a cluster, remote or guest node. */
  public static void requireNode(Element cib, String node) {
    try {
      new ConfigurationEdit(cib).tree().requireRunnableNode(node);
    } catch (EditException e) {
      throw AdminException.of(e);
    }
  }

  /** Returns the configured cluster properties. */
  public static Map<String, String> properties(Element cib) {
    Element section = cib.getOrCreateChild("configuration").getOrCreateChild("crm_config");
    return NameValueBlocks.all(section, "cluster_property_set");
  }

  public static long nowSeconds() {
    return System.currentTimeMillis() / 1000;
  }

  /**
   * Returns the scheduling time recorded in a CIB in epoch seconds, or {@code defaultSeconds} if
   * there is none.
   */
  public static long decisionTime(Element cib, long defaultSeconds) {
    String recorded = cib.get("execution-date", "");
    return recorded.matches("\\d{1,12}") ? Long.parseLong(recorded) : defaultSeconds;
  }
}
