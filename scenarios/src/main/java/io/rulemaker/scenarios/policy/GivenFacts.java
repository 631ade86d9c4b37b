package io.rulemaker.scenarios.policy;

import static io.rulemaker.cib.value.InstanceIds.stripInstanceNumber;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.event.OperationFailed;
import io.rulemaker.rules.event.ResourcePromoted;
import io.rulemaker.rules.event.ResourceStarted;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.ResourceKind;
import io.rulemaker.rules.fact.ResourceMeta;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.scheduler.place.CollectiveFacts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Adds the implied facts to those of a test case, so that a pattern finds a resource under the same
 * names as in a cluster. The structure comes from instance numbers, from the {@code parent} of each
 * {@link ConfiguredResource}, and from the {@code partOf} of each {@link Running}.
 */
final class GivenFacts {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<Object> given;
  private final Map<String, ConfiguredResource> resources = new LinkedHashMap<>();

  private GivenFacts(List<Object> given) {
    this.given = given;
    for (Object fact : given) {
      if (fact instanceof ConfiguredResource resource) {
        resources.put(resource.id(), resource);
      }
    }
  }

  /** Returns the given facts, and the implied facts that no given fact replaces. */
  static List<Object> withImplied(List<Object> given) {
    return new GivenFacts(given).complete();
  }

  private List<Object> complete() {
    List<Object> facts = new ArrayList<>(given.stream().map(this::withPartOf).toList());
    List<Object> direct =
        facts.stream().filter(fact -> !values(fact).path("implied").asBoolean()).toList();
    List<Object> implied =
        new ArrayList<>(CollectiveFacts.of(this::enclosing, UnaryOperator.identity(), direct));
    for (Object fact : direct) {
      if (fact instanceof ClusterEvent && values(fact).has("resource")) {
        namesOfEvent(fact).forEach(name -> implied.add(impliedCopy(fact, name)));
      }
    }
    implied.addAll(inheritedMeta());
    Set<List<Object>> known = new HashSet<>(facts.stream().map(GivenFacts::key).toList());
    implied.stream().filter(fact -> known.add(key(fact))).forEach(facts::add);
    return facts;
  }

  /** Returns the names that include a resource, innermost first. */
  private List<String> enclosing(String id) {
    Set<String> names = new LinkedHashSet<>();
    for (String name = id; !name.isEmpty() && !names.contains(name); name = parent(name)) {
      names.addAll(List.of(name, stripInstanceNumber(name)));
    }
    for (Object fact : given) {
      if (fact instanceof Running running && running.resource().equals(id)) {
        names.addAll(running.partOf());
      }
    }
    names.remove(id);
    return List.copyOf(names);
  }

  /** Returns the parent of a resource, or of the resource that it is an instance of, or "". */
  private String parent(String id) {
    return resources.values().stream()
        .filter(each -> stripInstanceNumber(each.id()).equals(stripInstanceNumber(id)))
        .map(ConfiguredResource::parent)
        .findFirst()
        .orElse("");
  }

  private Object withPartOf(Object fact) {
    return fact instanceof Running it
        ? JSON.convertValue(values(it).putPOJO("partOf", enclosing(it.resource())), Running.class)
        : fact;
  }

  /**
   * Returns the other names of an event. A group starts or is promoted with its last given member,
   * and stops or moves with its first.
   */
  private List<String> namesOfEvent(Object event) {
    String id = values(event).get("resource").asText();
    ConfiguredResource parent = resources.get(parent(id));
    if (parent == null || parent.kind() != ResourceKind.GROUP || event instanceof OperationFailed) {
      return enclosing(id);
    }
    List<String> members =
        resources.values().stream()
            .filter(each -> each.parent().equals(parent.id()))
            .map(each -> stripInstanceNumber(each.id()))
            .toList();
    boolean last = event instanceof ResourceStarted || event instanceof ResourcePromoted;
    return members.get(last ? members.size() - 1 : 0).equals(stripInstanceNumber(id))
        ? enclosing(id)
        : List.of();
  }

  /** Returns the meta-attributes that resources inherit, those of the nearest ancestor first. */
  private List<Object> inheritedMeta() {
    List<Object> inherited = new ArrayList<>();
    for (String id : resources.keySet()) {
      for (String ancestor : enclosing(id)) {
        for (Object fact : given) {
          if (fact instanceof ResourceMeta meta && meta.resource().equals(ancestor)) {
            inherited.add(impliedCopy(meta, id));
            inherited.add(impliedCopy(meta, stripInstanceNumber(id)));
          }
        }
      }
    }
    return inherited;
  }

  private static Object impliedCopy(Object fact, String resource) {
    return JSON.convertValue(
        values(fact).put("resource", resource).put("implied", true), fact.getClass());
  }

  /** Returns what identifies a fact, so that a given fact replaces the implied one. */
  private static List<Object> key(Object fact) {
    return List.of(fact.getClass(), values(fact).retain("resource", "node", "name", "timestamp"));
  }

  private static ObjectNode values(Object fact) {
    return JSON.valueToTree(fact);
  }
}
