package io.rulemaker.analysis.report;

import io.rulemaker.cib.value.NaturalOrder;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Formats the status of a clone: instances in an unusual state get their own line, and the others
 * are summarized as node lists (SO-17 to SO-19).
 */
public record CloneStatusFormatter(
    MaskedProbes maskedProbes,
    boolean showPending,
    Uncertainty unknown,
    BiConsumer<Resource, OutlineWriter> writer) {

  /** How an instance is shown. */
  private enum Display {
    OWN_LINE,
    STOPPED,
    PROMOTED,
    STARTED,
    HIDDEN
  }

  void write(Clone clone, OutlineWriter out) {
    out.begin(title(clone));
    List<String> promoted = new ArrayList<>();
    List<String> started = new ArrayList<>();
    for (Resource instance : clone.instances) {
      switch (displayMode(clone, instance)) {
        case OWN_LINE -> writer.accept(instance, out);
        case PROMOTED -> promoted.add(activeNodes(instance).iterator().next().name);
        case STARTED -> started.add(activeNodes(instance).iterator().next().name);
        case STOPPED, HIDDEN -> {} // Stopped instances are listed separately, by node.
      }
    }
    writeList(out, "Promoted", promoted);
    writeList(out, startedLabel(clone), started);
    if (!clone.isUnique() && clone.settings.max() > promoted.size() + started.size()) {
      stoppedLists(clone).forEach((status, names) -> writeList(out, status, names));
    }
    out.end();
  }

  private static String title(Clone clone) {
    List<String> flags = new ArrayList<>();
    if (clone.config.promotable()) {
      flags.add("promotable");
    }
    if (clone.isUnique()) {
      flags.add("unique");
    }
    flags.addAll(ResourceListFormatter.collectiveFlags(clone));
    return "Clone Set: "
        + clone.id
        + " ["
        + clone.settings.child().id()
        + "]"
        + ResourceListFormatter.suffix(flags);
  }

  /** Returns the label of the instances that are active but not promoted. */
  public static String startedLabel(Clone clone) {
    if (!clone.config.promotable()) {
      return "Started";
    }
    return targetRole(clone) == Role.UNPROMOTED ? "Unpromoted (target-role)" : "Unpromoted";
  }

  private static void writeList(OutlineWriter out, String label, List<String> names) {
    if (!names.isEmpty()) {
      names.sort(NaturalOrder.INSTANCE);
      out.item(label, NodeListFormatter.bracketed(names));
    }
  }

  private Display displayMode(Clone clone, Resource instance) {
    if (clone.isUnique()) {
      return clone.seen.removed() && !Activity.isActive(instance)
          ? Display.HIDDEN
          : Display.OWN_LINE;
    }
    if (showPending && instance.seen.pendingTask() != null) {
      return Display.OWN_LINE;
    }
    List<Primitive> parts = instance.primitives();
    if (!Activity.isActive(instance)) {
      return parts.stream().anyMatch(part -> part.seen.removed())
          ? Display.HIDDEN
          : Display.STOPPED;
    }
    if (parts.stream()
        .anyMatch(part -> part.seen.removed() || part.hasFailed() || !part.isManaged())) {
      return Display.OWN_LINE;
    }
    Collection<Node> nodes = activeNodes(instance);
    if (!Activity.isFullyActive(instance) || nodes.size() != 1) {
      return Display.OWN_LINE;
    }
    Node node = nodes.iterator().next();
    if (parts.stream().anyMatch(unknown::covers) || (!node.online() && node.unclean())) {
      return Display.OWN_LINE;
    }
    return parts.stream().anyMatch(part -> part.role().above(Role.UNPROMOTED))
        ? Display.PROMOTED
        : Display.STARTED;
  }

  private static Collection<Node> activeNodes(Resource resource) {
    Set<Node> nodes = new HashSet<>();
    resource.primitives().forEach(part -> nodes.addAll(part.seen.activeOn));
    return nodes;
  }

  /**
   * Returns the names of the nodes without an active instance, grouped and sorted by status text.
   */
  private Map<String, List<String>> stoppedLists(Clone clone) {
    Collection<Node> occupied = activeNodes(clone);
    String plain = targetRole(clone) == Role.STOPPED ? "Stopped (disabled)" : "Stopped";
    Map<String, List<String>> lists = new TreeMap<>();
    for (Node node : candidates(clone)) {
      if (!occupied.contains(node)) {
        String masked = maskedText(maskedProbes, clone, node);
        String status = masked == null ? plain : "Stopped (" + masked + ")";
        boolean known = !unknown.stale() && !unknown.mayHold(node, clone);
        lists.computeIfAbsent(known ? status : "UNKNOWN", s -> new ArrayList<>()).add(node.name);
      }
    }
    return lists;
  }

  /** Returns the clone's eligible nodes or, if it has none, the nodes where its state is known. */
  public static Collection<Node> candidates(Clone clone) {
    List<Node> eligible = clone.eligibleNodes();
    return eligible.isEmpty() ? clone.seen.knownOn : eligible;
  }

  /**
   * Returns why the clone's probe found that it cannot run on a node, or null if there is no such
   * probe. Always null for a cloned group, because probes are recorded for its members.
   */
  public static String maskedText(MaskedProbes maskedProbes, Clone clone, Node node) {
    return !clone.instances.isEmpty() && clone.instances.get(0) instanceof Primitive primitive
        ? maskedProbes.text(primitive, node)
        : null;
  }

  /** Returns the target role of the clone, falling back to that of its first instance. */
  public static Role targetRole(Clone clone) {
    String role = clone.config.meta("target-role");
    if (role == null && !clone.instances.isEmpty()) {
      role = clone.instances.get(0).config.meta("target-role");
    }
    return Role.parse(role).orElse(Role.UNKNOWN);
  }
}
