package io.rulemaker.harness.lab.application;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.harness.lab.LabException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The resource status as reported by a cluster.
 *
 * @param roles the role of each active resource, by resource and then by node
 * @param clones resources that should be active on every node
 * @param attributes node attributes, by node and then by name
 * @param failures failed actions, one line each
 */
record ReportedStatus(
    Map<String, Map<String, String>> roles,
    Set<String> clones,
    Map<String, Map<String, String>> attributes,
    List<String> failures) {
  /** Parses the XML output of {@code crm_mon} or {@code rulemaker status}, which share a format. */
  static ReportedStatus read(String xml) throws LabException {
    ReportedStatus status =
        new ReportedStatus(new TreeMap<>(), new HashSet<>(), new TreeMap<>(), new ArrayList<>());
    try {
      Element root = CibReader.parse(xml, "status", "pacemaker-result");
      status.addAll(root.child("resources"), false);
      for (Element section : root.children("node_attributes")) {
        section.children("node").forEach(status::addAttributes);
      }
      root.descendants("failure").forEach(status::addFailure);
      return status;
    } catch (CibException e) {
      throw new LabException("cannot parse the status: " + e.getMessage(), e);
    }
  }

  private void addAll(Element parent, boolean inClone) {
    for (Element child : parent.children()) {
      if (!child.is("resource")) {
        addAll(child, inClone || child.is("clone"));
        continue;
      }
      String id = child.id().replaceFirst(":\\d+$", "");
      Map<String, String> places = roles.computeIfAbsent(id, key -> new TreeMap<>());
      if (inClone) {
        clones.add(id);
      }
      for (Element node : child.children("node")) {
        places.put(node.get("name"), child.get("role"));
      }
    }
  }

  private void addAttributes(Element node) {
    Map<String, String> values = attributes.computeIfAbsent(node.get("name"), k -> new TreeMap<>());
    for (Element attribute : node.children("attribute")) {
      values.put(attribute.get("name"), attribute.get("value"));
    }
  }

  private void addFailure(Element failure) {
    String result = failure.get("exitstatus") + " " + failure.get("exitreason");
    failures.add("%s on %s: %s".formatted(failure.get("op_key"), failure.get("node"), result));
  }

  /** Returns the value of a node attribute; an empty string if it is not set. */
  String attribute(String node, String name) {
    return attributes.getOrDefault(node, Map.of()).getOrDefault(name, "");
  }

  /** Returns the nodes where a resource is active. */
  Set<String> nodesOf(String resource) {
    return roles.getOrDefault(resource, Map.of()).keySet();
  }

  /** Returns the nodes where a resource is promoted. */
  Set<String> promotedOn(String resource) {
    return nodesOf(resource).stream()
        .filter(node -> Set.of("Promoted", "Master").contains(roles.get(resource).get(node)))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
