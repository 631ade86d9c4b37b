package io.rulemaker.tools.status;

import io.rulemaker.analysis.report.Activity;
import io.rulemaker.analysis.report.CloneStatusFormatter;
import io.rulemaker.analysis.report.MaskedProbes;
import io.rulemaker.analysis.report.NodeListFormatter;
import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.ResourceListFormatter;
import io.rulemaker.cib.value.NaturalOrder;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes a clone: unusual instances on their own lines, and the others as lists of nodes. */
record CloneText(View view, MaskedProbes maskedProbes, ResourceText instances) {

  void write(Clone clone, OutlineWriter out) {
    List<Resource> ownLine = new ArrayList<>();
    List<String> promoted = new ArrayList<>();
    List<String> started = new ArrayList<>();
    for (Resource instance : clone.instances) {
      if (!view.selection().hasNodeOf(instance) || !view.selection().covers(instance)) {
        continue;
      }
      if (hasOwnLine(clone, instance)) {
        ownLine.add(instance);
      } else if (Activity.isActive(instance)) {
        boolean isPromoted =
            instance.primitives().stream().anyMatch(part -> part.role().above(Role.UNPROMOTED));
        (isPromoted ? promoted : started).add(nodes(instance).get(0).name);
      }
    }
    Map<String, List<String>> lists = new LinkedHashMap<>();
    lists.put("Promoted", promoted);
    lists.put(CloneStatusFormatter.startedLabel(clone), started);
    if (listsStopped(clone) && clone.settings.max() > promoted.size() + started.size()) {
      lists.putAll(stopped(clone));
    }
    lists.values().removeIf(List::isEmpty);
    if (!ownLine.isEmpty()
        || !lists.isEmpty()
        || (listsStopped(clone) && !Activity.isActive(clone) && !clone.instances.isEmpty())) {
      out.begin(title(clone));
      ownLine.forEach(instance -> instances.write(instance, out));
      lists.forEach((label, names) -> out.item(label + ": " + sorted(names)));
      out.end();
    }
  }

  private static String sorted(List<String> names) {
    return NodeListFormatter.bracketed(names.stream().sorted(NaturalOrder.INSTANCE).toList());
  }

  private static String title(Clone clone) {
    List<String> flags = new ArrayList<>();
    if (clone.config.promotable()) {
      flags.add("promotable");
    }
    if (clone.isUnique()) {
      flags.add("unique");
    }
    flags.addAll(ResourceText.collectiveFlags(clone));
    return "Clone Set: %s [%s]%s"
        .formatted(clone.id, clone.settings.child().id(), ResourceListFormatter.suffix(flags));
  }

  private boolean hasOwnLine(Clone clone, Resource instance) {
    if (view.shows(Show.DETAIL)) {
      return true;
    }
    if (clone.isUnique()) {
      return Activity.isActive(instance) || !clone.seen.removed();
    }
    if (view.shows(Show.PENDING) && instance.seen.pendingTask() != null) {
      return true;
    }
    if (!Activity.isActive(instance)) {
      return false;
    }
    List<Node> nodes = nodes(instance);
    return instance.primitives().stream()
            .anyMatch(part -> part.seen.removed() || part.hasFailed() || !part.isManaged())
        || !Activity.isFullyActive(instance)
        || nodes.size() != 1
        || (!nodes.get(0).online() && nodes.get(0).unclean());
  }

  private static List<Node> nodes(Resource resource) {
    return resource.primitives().stream()
        .flatMap(part -> part.seen.activeOn.stream())
        .distinct()
        .toList();
  }

  private boolean listsStopped(Clone clone) {
    return view.shows(Show.INACTIVE) && !view.shows(Show.DETAIL) && !clone.isUnique();
  }

  /** Returns the selected nodes without an active instance, by status. */
  private Map<String, List<String>> stopped(Clone clone) {
    List<Node> occupied =
        nodes(clone).stream().filter(node -> node.online() || clone.isManaged()).toList();
    boolean disabled = CloneStatusFormatter.targetRole(clone) == Role.STOPPED;
    Map<String, List<String>> lists = new TreeMap<>();
    for (Node node : CloneStatusFormatter.candidates(clone)) {
      if (!occupied.contains(node) && view.selection().hasNode(node.name)) {
        String masked = CloneStatusFormatter.maskedText(maskedProbes, clone, node);
        String reason = masked == null && disabled ? "disabled" : masked;
        String status = reason == null ? "Stopped" : "Stopped (" + reason + ")";
        boolean known = !view.unknown().mayHold(node, clone);
        lists.computeIfAbsent(known ? status : "UNKNOWN", key -> new ArrayList<>()).add(node.name);
      }
    }
    return lists;
  }
}
