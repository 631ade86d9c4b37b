package io.rulemaker.analysis.report;

import io.rulemaker.cib.value.NaturalOrder;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes a clone: unusual instances on their own lines, and the others as lists of nodes (SO-17 to
 * SO-19).
 */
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
    lists.put(startedLabel(clone), started);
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

  private String title(Clone clone) {
    List<String> flags = new ArrayList<>();
    if (clone.config.promotable()) {
      flags.add("promotable");
    }
    if (clone.isUnique()) {
      flags.add("unique");
    }
    flags.addAll(ResourceText.collectiveFlags(view, clone));
    return "Clone Set: %s [%s]%s"
        .formatted(
            clone.id,
            clone.settings.child().id(),
            ResourceText.suffix(flags) + ResourceText.descriptionSuffix(view, clone));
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
        || instance.primitives().stream().anyMatch(view.unknown()::covers)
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
        nodes(clone).stream()
            .filter(
                node -> node.online() || clone.isManaged() || view.shows(Show.OFFLINE_INSTANCES))
            .toList();
    boolean disabled = targetRole(clone) == Role.STOPPED;
    Map<String, List<String>> lists = new TreeMap<>();
    for (Node node : candidates(clone)) {
      if (!occupied.contains(node) && view.selection().hasNode(node.name)) {
        String masked = maskedText(clone, node);
        String reason = masked == null && disabled ? "disabled" : masked;
        String status = reason == null ? "Stopped" : "Stopped (" + reason + ")";
        boolean known = !view.unknown().stale() && !view.unknown().mayHold(node, clone);
        lists.computeIfAbsent(known ? status : "UNKNOWN", key -> new ArrayList<>()).add(node.name);
      }
    }
    return lists;
  }

  /** Returns the label of the instances that are active but not promoted. */
  private static String startedLabel(Clone clone) {
    if (!clone.config.promotable()) {
      return "Started";
    }
    return targetRole(clone) == Role.UNPROMOTED ? "Unpromoted (target-role)" : "Unpromoted";
  }

  /** Returns the clone's eligible nodes or, if it has none, the nodes where its state is known. */
  private static Collection<Node> candidates(Clone clone) {
    List<Node> eligible = clone.eligibleNodes();
    return eligible.isEmpty() ? clone.seen.knownOn : eligible;
  }

  /**
   * Returns why the clone's probe found that it cannot run on a node, or null if there is no such
   * probe. Always null for a cloned group, because probes are recorded for its members.
   */
  private String maskedText(Clone clone, Node node) {
    return !clone.instances.isEmpty() && clone.instances.get(0) instanceof Primitive primitive
        ? maskedProbes.text(primitive, node)
        : null;
  }

  /** Returns the target role of the clone, falling back to that of its first instance. */
  static Role targetRole(Clone clone) {
    String role = clone.config.meta("target-role");
    if (role == null && !clone.instances.isEmpty()) {
      role = clone.instances.get(0).config.meta("target-role");
    }
    return Role.parse(role).orElse(Role.UNKNOWN);
  }
}
