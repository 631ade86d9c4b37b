package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.CurrentNode;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The notification variables passed to a clone's instances: the role of each instance and the
 * actions planned for it (AC-51 step 1, AC-52).
 */
final class NotificationVariables {
  /**
   * The notification lists. Each has resource names and, except for the inactive list, node names.
   */
  private enum NotificationList {
    START,
    STOP,
    PROMOTE,
    DEMOTE,
    ACTIVE,
    UNPROMOTED,
    PROMOTED,
    INACTIVE
  }

  /** A resource on a node. The node is null for an inactive resource. */
  private record Entry(Primitive resource, Node node) {
    static final Comparator<Entry> BY_ID =
        Comparator.comparing((Entry entry) -> entry.resource.id)
            .thenComparing(entry -> entry.node == null ? "" : entry.node.id);
  }

  private final Map<NotificationList, List<Entry>> lists = new EnumMap<>(NotificationList.class);
  private final Map<String, String> texts = new TreeMap<>();

  /** Collects the variables from all primitives of all instances. */
  NotificationVariables(Cluster cluster, Clone clone) {
    for (NotificationList topic : NotificationList.values()) {
      lists.put(topic, new ArrayList<>());
    }
    for (Primitive primitive : clone.primitives()) {
      collectState(primitive);
      collectActions(primitive);
    }
    write("start", NotificationList.START);
    write("stop", NotificationList.STOP);
    write("promote", NotificationList.PROMOTE);
    write("demote", NotificationList.DEMOTE);
    write("active", NotificationList.ACTIVE);
    write("unpromoted", NotificationList.UNPROMOTED);
    write("slave", NotificationList.UNPROMOTED);
    write("promoted", NotificationList.PROMOTED);
    write("master", NotificationList.PROMOTED);
    write("inactive", NotificationList.INACTIVE);
    texts.remove("notify_inactive_uname");
    writeNodes(cluster, clone);
  }

  /** Returns the variables by name, without the {@code CRM_meta_} prefix. */
  Map<String, String> texts() {
    return texts;
  }

  /** Returns whether the task is planned for any instance. */
  boolean concerns(Task task) {
    return switch (task) {
      case START -> !lists.get(NotificationList.START).isEmpty();
      case STOP -> !lists.get(NotificationList.STOP).isEmpty();
      case PROMOTE -> !lists.get(NotificationList.PROMOTE).isEmpty();
      default -> !lists.get(NotificationList.DEMOTE).isEmpty();
    };
  }

  private void collectState(Primitive primitive) {
    List<Node> active = primitive.seen.activeOn;
    Entry entry = new Entry(primitive, active.isEmpty() ? null : active.get(0));
    switch (primitive.role()) {
      case STOPPED -> lists.get(NotificationList.INACTIVE).add(entry);
      case STARTED -> lists.get(NotificationList.ACTIVE).add(entry);
      case UNPROMOTED -> {
        lists.get(NotificationList.UNPROMOTED).add(entry);
        lists.get(NotificationList.ACTIVE).add(entry);
      }
      case PROMOTED -> {
        lists.get(NotificationList.PROMOTED).add(entry);
        lists.get(NotificationList.ACTIVE).add(entry);
      }
      case UNKNOWN -> {}
    }
  }

  private void collectActions(Primitive primitive) {
    for (Action action : primitive.plan.actions) {
      if (!action.required() || action.node() == null) {
        continue;
      }
      if (action.runnable() || (action.is(Task.STOP) && action.node().unclean())) {
        NotificationList topic = topicOf(action.task());
        if (topic != null) {
          lists.get(topic).add(new Entry(primitive, action.node()));
        }
      }
    }
  }

  private static NotificationList topicOf(Task task) {
    return switch (task) {
      case START -> NotificationList.START;
      case STOP -> NotificationList.STOP;
      case PROMOTE -> NotificationList.PROMOTE;
      case DEMOTE -> NotificationList.DEMOTE;
      default -> null;
    };
  }

  private void write(String name, NotificationList topic) {
    List<Entry> entries = lists.get(topic);
    entries.sort(Entry.BY_ID);
    StringBuilder resources = new StringBuilder();
    StringBuilder nodes = new StringBuilder();
    String last = null;
    for (Entry entry : entries) {
      if (entry.resource.id.equals(last)) {
        continue;
      }
      last = entry.resource.id;
      append(resources, last);
      if (entry.node != null) {
        append(nodes, entry.node.name);
      }
    }
    texts.put("notify_" + name + "_resource", orBlank(resources));
    texts.put("notify_" + name + "_uname", orBlank(nodes));
  }

  private void writeNodes(Cluster cluster, Clone clone) {
    StringBuilder available = new StringBuilder();
    StringBuilder all = new StringBuilder();
    StringBuilder hosts = new StringBuilder();
    List<Node> eligible = clone.eligibleNodes();
    for (Node node : cluster.nodes) {
      if (eligible.contains(node)) {
        append(available, node.name);
      }
      append(all, node.name);
      append(hosts, hostOf(node).name);
    }
    texts.put("notify_available_uname", orBlank(available));
    texts.put("notify_all_uname", orBlank(all));
    if ("host".equals(clone.config.meta("container-attribute-target"))) {
      texts.put("notify_all_hosts", orBlank(hosts));
    }
  }

  private static Node hostOf(Node node) {
    Node host = node.isGuest() ? CurrentNode.of(node.connection().launcher()) : null;
    return host == null ? node : host;
  }

  private static void append(StringBuilder list, String word) {
    if (list.length() > 0) {
      list.append(' ');
    }
    list.append(word);
  }

  private static String orBlank(StringBuilder list) {
    return list.length() == 0 ? " " : list.toString();
  }
}
