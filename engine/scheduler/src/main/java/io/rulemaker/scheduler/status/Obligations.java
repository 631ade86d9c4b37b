package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What earlier decisions still require of an instance, although nothing else in the CIB shows it.
 * The leader records each obligation as an attribute of the instance's history.
 */
public final class Obligations {
  /** The attributes. Each is a list of words that are separated by spaces. */
  public enum Attribute {
    /** The primitives that were started or promoted while this instance should have restarted. */
    RESTART("owed-restart"),
    /** The {@link Notification}s that this instance has not received. */
    NOTIFICATIONS("owed-notifications"),
    /** The primitives on which this one depended before the configuration changed. */
    PREREQUISITES("former-prerequisites"),
    /** The primitives that depended on this one before the configuration changed. */
    DEPENDENTS("former-dependents");

    private final String name;

    Attribute(String name) {
      this.name = name;
    }

    /** Returns a modifiable copy of the words in a history. */
    public Set<String> read(Element history) {
      Set<String> words = new TreeSet<>(Arrays.asList(history.get(name, "").split(" ")));
      words.remove("");
      return words;
    }

    public void write(Element history, Set<String> words) {
      history.set(name, words.isEmpty() ? null : String.join(" ", new TreeSet<>(words)));
    }

    public boolean isIn(Element history) {
      return history.has(name);
    }
  }

  /** The post-notification of a task that an instance has completed on a node. */
  public record Notification(Task task, String node) {
    /** Returns the notification for a word, such as {@code stop:n1}. */
    public static Notification parse(String word) {
      int colon = word.indexOf(':');
      return new Notification(
          Task.of(word.substring(0, Math.max(0, colon))), word.substring(colon + 1));
    }

    public String word() {
      return task + ":" + node;
    }
  }

  /** A dependency that is no longer configured. Primitives have no instance numbers. */
  public record Relation(String dependent, String prerequisite) {}

  private record Instance(Primitive resource, Node node) {}

  private final Map<Instance, Element> histories = new LinkedHashMap<>();

  private Obligations() {}

  public static Obligations of(Cluster cluster) {
    return cluster.part(Obligations.class, any -> new Obligations());
  }

  void read(Primitive resource, Node node, Element history) {
    if (Arrays.stream(Attribute.values()).anyMatch(attribute -> attribute.isIn(history))) {
      histories.put(new Instance(resource, node), history);
    }
  }

  /** Returns the words of an attribute of an instance; empty if it has none. */
  public Set<String> get(Attribute attribute, Primitive resource, Node node) {
    Element history = histories.isEmpty() ? null : histories.get(new Instance(resource, node));
    return history == null ? Set.of() : attribute.read(history);
  }

  public List<Relation> relations() {
    List<Relation> relations = new ArrayList<>();
    histories.forEach(
        (instance, history) -> {
          String id = InstanceIds.stripInstanceNumber(instance.resource().id);
          Attribute.PREREQUISITES
              .read(history)
              .forEach(other -> relations.add(new Relation(id, other)));
          Attribute.DEPENDENTS
              .read(history)
              .forEach(other -> relations.add(new Relation(other, id)));
        });
    return relations;
  }
}
