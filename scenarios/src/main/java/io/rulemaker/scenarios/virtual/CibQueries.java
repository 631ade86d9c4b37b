package io.rulemaker.scenarios.virtual;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.membership.executor.ConnectionAgent;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Helper methods that query a CIB for the simulation. */
public final class CibQueries {
  /**
   * The prefix of the dummy cluster option that each simulated change adds so that it can be
   * identified later.
   */
  public static final String MARKER_PREFIX = "change-";

  private CibQueries() {}

  public static boolean fencingEnabled(Element cib) {
    return !"false".equals(property(cib, "stonith-enabled"));
  }

  /** Returns the value of a cluster option; null if it is not set. */
  public static String property(Element cib, String name) {
    Element options = cib.getOrCreateChild("configuration").getOrCreateChild("crm_config");
    return NameValueBlocks.get(options, "cluster_property_set", name);
  }

  /** Returns the markers of the simulated changes that a configuration contains. */
  public static Set<String> markers(Element cib) {
    Element options = cib.getOrCreateChild("configuration").getOrCreateChild("crm_config");
    Set<String> markers =
        new TreeSet<>(NameValueBlocks.all(options, "cluster_property_set").keySet());
    markers.removeIf(name -> !name.startsWith(MARKER_PREFIX));
    return markers;
  }

  /** Returns whether a node is in the configuration. Executors are added when they first join. */
  public static boolean hasNode(Element cib, String name) {
    return cib.getOrCreateChild("configuration").getOrCreateChild("nodes").children("node").stream()
        .anyMatch(node -> name.equals(node.get("uname")));
  }

  /** Returns whether a primitive is the connection to an executor rather than a service. */
  public static boolean isConnection(Element primitive) {
    return ConnectionAgent.isFor(
        new AgentId(primitive.get("class"), primitive.get("provider"), primitive.get("type")));
  }

  /**
   * Returns the top-level resources that can be moved: primitives and groups, excluding fence
   * devices.
   */
  public static List<String> movableResources(Element cib) {
    List<String> ids = new ArrayList<>();
    for (Element top :
        cib.getOrCreateChild("configuration").getOrCreateChild("resources").children()) {
      boolean device = "stonith".equals(top.get("class"));
      if ((top.is("primitive") || top.is("group")) && !device) {
        ids.add(top.id());
      }
    }
    return ids;
  }

  /** Returns all primitives that are neither fence devices nor connections. */
  public static List<String> services(Element cib) {
    List<String> ids = new ArrayList<>();
    cib.getOrCreateChild("configuration")
        .getOrCreateChild("resources")
        .walk(
            element -> {
              boolean device = "stonith".equals(element.get("class"));
              if (element.is("primitive") && !device && !isConnection(element)) {
                ids.add(element.id());
              }
            });
    return ids;
  }

  /** Returns the node states in a canonical text form. */
  public static String status(Element cib) {
    Element status = cib.child("status");
    List<String> lines = new ArrayList<>();
    if (status != null) {
      for (Element state : status.children("node_state")) {
        state.walk(
            element -> {
              if (!element.is("lrm") && !element.is("lrm_resources")) {
                lines.add(path(element) + CibWriter.write(element.copyWithoutChildren()));
              }
            });
      }
    }
    lines.sort(null);
    return String.join("", lines);
  }

  private static String path(Element element) {
    StringBuilder path = new StringBuilder();
    for (Element e = element.parent(); e != null && !e.is("status"); e = e.parent()) {
      path.insert(0, e.id() + "/");
    }
    return path.toString();
  }

  /** Returns the configuration section of a CIB as text. */
  public static String text(Element cib) {
    Element configuration = cib.child("configuration");
    return configuration == null ? "" : CibWriter.write(configuration);
  }
}
