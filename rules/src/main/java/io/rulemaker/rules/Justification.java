package io.rulemaker.rules;

import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.ClusterOption;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.LastPromotion;
import io.rulemaker.rules.fact.LastStart;
import io.rulemaker.rules.fact.NodeAttribute;
import io.rulemaker.rules.fact.Quorum;
import io.rulemaker.rules.fact.ResourceMeta;
import io.rulemaker.rules.fact.ResourceParameter;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The justification of a conclusion, as shown to operators.
 *
 * @param rule the name of the rule that drew the conclusion
 * @param file the file that contains the rule, such as {@code place/stickiness.drl}
 * @param facts the matched facts as plain sentences, such as {@code web runs on n1}
 * @param values the part of {@code facts} that describes attributes, settings and events
 */
public record Justification(String rule, String file, List<String> facts, List<String> values) {
  private static final int MAX_NEAR_MISSES = 3;
  private static final Pattern NON_WORD = Pattern.compile("\\W+");

  /** Creates a justification from a rule, its file, the facts that it matched, and all facts. */
  static Justification of(
      String rule, PolicySource source, List<Object> matched, Supplier<List<Object>> all) {
    String[] after = source.text().split("rule\\s+\"" + Pattern.quote(rule) + "\"", 2);
    String text = after[after.length - 1].split("(?m)^rule\\b", 2)[0];
    List<String> words = List.of(NON_WORD.split(text));
    Set<String> facts = new LinkedHashSet<>();
    Set<String> values = new LinkedHashSet<>();
    for (Object fact : matched) {
      String shown = shown(fact, words);
      boolean object = fact instanceof ClusterNode || fact instanceof ConfiguredResource;
      if (!object) {
        values.add(shown);
      }
      // That a node or resource merely exists explains nothing.
      if (!object || !usedFields(fact, words).isEmpty()) {
        facts.add(shown);
      }
    }
    for (Negation negation : all == null ? List.<Negation>of() : Negation.in(text, matched)) {
      // A condition on a parameter may contain a password.
      if (!negation.type().equals("ResourceParameter")) {
        List<String> actual = nearMisses(negation, all.get(), words);
        facts.add(negation + (actual.isEmpty() ? "" : ": " + String.join(", ", actual)));
        values.addAll(actual);
      }
    }
    return new Justification(rule, source.file(), List.copyOf(facts), List.copyOf(values));
  }

  /** Describes the facts about the same object as a negation, which fail its other constraints. */
  private static List<String> nearMisses(Negation negation, List<Object> all, List<String> words) {
    Map<String, String> keys = negation.keys();
    if (negation.type().equals("Running")) {
      return List.of(); // These facts change during placement.
    }
    List<String> found =
        all.stream()
            .filter(fact -> fact.getClass().getSimpleName().equals(negation.type()))
            .filter(
                fact ->
                    keys.keySet().stream().allMatch(key -> keys.get(key).equals(field(fact, key))))
            .map(fact -> shown(fact, words))
            .sorted()
            .limit(MAX_NEAR_MISSES)
            .toList();
    String owner = keys.getOrDefault("node", keys.get("resource"));
    return found.isEmpty() && owner != null && keys.containsKey("name")
        ? List.of(keys.get("name") + " is not set on " + owner)
        : found;
  }

  /** Returns a field of a fact; null if there is no such field, or if it may be a password. */
  static Object field(Object fact, String name) {
    for (RecordComponent component : fact.getClass().getRecordComponents()) {
      if (component.getName().equals(name)
          && !(fact instanceof ResourceParameter && name.equals("value"))) {
        return value(component, fact);
      }
    }
    return null;
  }

  private static String shown(Object fact, List<String> words) {
    if (fact instanceof Running it) {
      String state = it.role() == ResourceRole.PROMOTED ? "is promoted" : "runs";
      state = it.planned() ? "is to start" : state;
      state = it.lost() ? "was lost" : it.failed() ? "has failed" : state;
      return "%s %s on %s".formatted(it.resource(), state, it.node());
    } else if (fact instanceof NodeAttribute it) {
      return "%s has %s=%s".formatted(it.node(), it.name(), it.value());
    } else if (fact instanceof ResourceParameter it) {
      return "%s has the parameter %s".formatted(it.resource(), it.name());
    } else if (fact instanceof ResourceMeta it) {
      return "%s has %s=%s".formatted(it.resource(), it.name(), it.value());
    } else if (fact instanceof ClusterOption it) {
      return "the cluster has %s=%s".formatted(it.name(), it.value());
    } else if (fact instanceof Quorum it) {
      return it.quorate() ? "the partition has quorum" : "the partition has no quorum";
    } else if (fact instanceof FailCount it) {
      return "%s has the fail count %s on %s".formatted(it.resource(), it.count(), it.node());
    } else if (fact instanceof LastStart it) {
      return "%s last started on %s".formatted(it.resource(), it.node());
    } else if (fact instanceof LastPromotion it) {
      return "%s was last promoted on %s".formatted(it.resource(), it.node());
    } else if (fact instanceof ConfiguredResource it) {
      return describe("resource " + it.id(), fact, words);
    } else if (fact instanceof ClusterNode it) {
      return describe("node " + it.name(), fact, words);
    }
    String type = plain(fact.getClass().getSimpleName());
    return describe(
        fact instanceof ClusterEvent ? "the event '" + type + "'" : "the " + type, fact, words);
  }

  private static String describe(String subject, Object fact, List<String> words) {
    String fields = usedFields(fact, words);
    return subject + (fields.isEmpty() ? " exists" : fields);
  }

  /** Describes the components of a fact that the words of a rule name, and that have a value. */
  private static String usedFields(Object fact, List<String> words) {
    String key =
        fact instanceof ConfiguredResource ? "id" : fact instanceof ClusterNode ? "name" : "";
    List<String> states = new ArrayList<>();
    List<String> values = new ArrayList<>();
    for (RecordComponent component : fact.getClass().getRecordComponents()) {
      String name = component.getName();
      Object value = words.contains(name) && !name.equals(key) ? value(component, fact) : "";
      if (Boolean.TRUE.equals(value)) {
        states.add(plain(name));
      } else if (!Boolean.FALSE.equals(value) && !"".equals(value)) {
        values.add(plain(name) + " " + value);
      }
    }
    String is = states.isEmpty() ? "" : " is " + String.join(", ", states);
    String has = values.isEmpty() ? "" : " has " + String.join(", ", values);
    return is + (is.isEmpty() || has.isEmpty() ? has : " and" + has);
  }

  private static Object value(RecordComponent component, Object fact) {
    try {
      return component.getAccessor().invoke(fact);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot read fact field " + component, e);
    }
  }

  /** Converts a Java name such as {@code migrationThreshold} to lower-case words. */
  private static String plain(String name) {
    return name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
  }
}
