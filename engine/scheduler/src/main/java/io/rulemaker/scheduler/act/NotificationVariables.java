package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Tasks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The notification variables passed to a clone's instances: the role of each instance and the
 * actions planned for it (AC-51 step 1, AC-52).
 */
final class NotificationVariables {
  /**
   * The names of the resource lists. Every list except {@code inactive} has a matching list of
   * nodes.
   */
  private static final List<String> LISTS =
      List.of("start", "stop", "promote", "demote", "active", "unpromoted", "promoted", "inactive");

  /** A resource on a node. The node is null for an inactive resource. */
  record Entry(Primitive resource, Node node) {
    static final Comparator<Entry> BY_ID =
        Comparator.comparing((Entry entry) -> entry.resource.id)
            .thenComparing(entry -> entry.node == null ? "" : entry.node.id);
  }

  private final Map<String, List<Entry>> lists = new HashMap<>();
  private final Map<String, String> texts = new TreeMap<>();

  /** Collects the variables from all primitives of all instances. */
  NotificationVariables(Cluster cluster, Clone clone) {
    LISTS.forEach(name -> lists.put(name, new ArrayList<>()));
    for (Primitive primitive : clone.primitives()) {
      collectState(primitive);
      collectActions(primitive);
    }
    writeAll(cluster, clone);
  }

  /** Collects the variables for a task that some instances have already completed. */
  NotificationVariables(Cluster cluster, Clone clone, Task task, List<Entry> completed) {
    LISTS.forEach(name -> lists.put(name, new ArrayList<>()));
    clone.primitives().forEach(this::collectState);
    lists.get(task.toString()).addAll(completed);
    writeAll(cluster, clone);
  }

  private void writeAll(Cluster cluster, Clone clone) {
    lists.put("slave", lists.get("unpromoted"));
    lists.put("master", lists.get("promoted"));
    lists.forEach(this::write);
    texts.remove("notify_inactive_uname");
    writeNodes(cluster, clone);
  }

  /** Returns the variables by name, without the {@code CRM_meta_} prefix. */
  Map<String, String> texts() {
    return texts;
  }

  /** Returns whether the task is planned for any instance. */
  boolean isPlanned(Task task) {
    return !lists.get(task.toString()).isEmpty();
  }

  private void collectState(Primitive primitive) {
    List<Node> active = primitive.seen.activeOn;
    Entry entry = new Entry(primitive, active.isEmpty() ? null : active.get(0));
    Role role = primitive.role();
    if (role != Role.UNKNOWN) {
      lists.get(role == Role.STOPPED ? "inactive" : "active").add(entry);
    }
    if (role.above(Role.STARTED)) {
      lists.get(role == Role.PROMOTED ? "promoted" : "unpromoted").add(entry);
    }
  }

  private void collectActions(Primitive primitive) {
    for (Action action : primitive.plan.actions) {
      if (!action.required() || action.node() == null || !Tasks.changesRole(action.task())) {
        continue;
      }
      if (action.runnable() || (action.is(Task.STOP) && action.node().unclean())) {
        lists.get(action.operation()).add(new Entry(primitive, action.node()));
      }
    }
  }

  /**
   * Sets the resource and node variables of one list. A resource with several entries is listed
   * once, with its first node.
   */
  private void write(String name, List<Entry> entries) {
    Map<String, Node> nodes = new LinkedHashMap<>();
    entries.sort(Entry.BY_ID);
    entries.forEach(entry -> nodes.putIfAbsent(entry.resource.id, entry.node));
    put("notify_" + name + "_resource", nodes.keySet().stream());
    put("notify_" + name + "_uname", nodes.values().stream().filter(Objects::nonNull));
  }

  private void writeNodes(Cluster cluster, Clone clone) {
    put("notify_available_uname", clone.eligibleNodes().stream());
    put("notify_all_uname", cluster.nodes.stream());
    if ("host".equals(clone.config.meta("container-attribute-target"))) {
      put("notify_all_hosts", cluster.nodes.stream().map(NotificationVariables::hostOf));
    }
  }

  private static Node hostOf(Node node) {
    Node host = node.isGuest() ? node.connection().launcher().currentNode() : null;
    return host == null ? node : host;
  }

  /** Sets a variable to a list of names. An empty list is passed as a single space. */
  private void put(String variable, Stream<?> names) {
    String text = names.map(Object::toString).collect(Collectors.joining(" "));
    texts.put(variable, text.isEmpty() ? " " : text);
  }
}
