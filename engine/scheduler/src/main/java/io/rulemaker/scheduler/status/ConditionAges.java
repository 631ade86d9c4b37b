package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.PercentEncoding;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.demand.TimedCondition;
import io.rulemaker.rules.fact.ConditionAge;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.status.RecordedEvent.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Measures how long each {@link TimedCondition} has held. A decision determines which conditions
 * hold. The leader keeps an entry for each in the event history, whose time is its beginning.
 */
@NullMarked
public final class ConditionAges {
  /** The longest chain of conditions that each depend on the age of the previous one. */
  private static final int MAX_EVALUATIONS = 10;

  private final long now;
  private final Element cib;

  /** When the recorded conditions began, in epoch seconds. */
  private final Map<TimedCondition, Long> since = new HashMap<>();

  private Set<TimedCondition> holding = Set.of();

  private ConditionAges(Cluster cluster) {
    this.now = cluster.now;
    this.cib = cluster.cib;
  }

  public static ConditionAges of(Cluster cluster) {
    return cluster.part(ConditionAges.class, ConditionAges::new);
  }

  /**
   * Evaluates the custom rules with an age for exactly the conditions that they conclude, so that a
   * condition has no age in the decision in which it ends.
   *
   * @param facts the facts of the cluster; any ages among them are replaced
   * @throws PolicyFailure if a condition contradicts its own age
   */
  public Conclusions derive(
      UserPolicies policies, List<Object> facts, Function<List<Object>, Conclusions> rules) {
    if (!policies.match(ConditionAge.class)) {
      return rules.apply(facts);
    }
    for (RecordedEvent entry : RecordedEvent.in(cib)) {
      if (entry.type() == Type.CONDITION) {
        since.put(decode(entry.detail()), entry.timeMs() / 1000);
      }
    }
    holding = Set.copyOf(since.keySet());
    for (int evaluations = 1; ; evaluations++) {
      List<Object> all = new ArrayList<>(facts);
      all.removeIf(ConditionAge.class::isInstance);
      all.addAll(facts());
      Conclusions conclusions = rules.apply(all);
      Set<TimedCondition> concluded = new HashSet<>(conclusions.of(TimedCondition.class));
      if (concluded.equals(holding)) {
        return conclusions;
      }
      if (evaluations >= MAX_EVALUATIONS) {
        failIfAdded(policies, conclusions);
      }
      holding = concluded;
    }
  }

  private void failIfAdded(UserPolicies policies, Conclusions conclusions) {
    for (TimedCondition condition : conclusions.of(TimedCondition.class)) {
      if (!holding.contains(condition)) {
        Derivation rule = conclusions.derivationOf(condition);
        String problem =
            ": the condition '%s' is ended or renamed by its own age; remove ConditionAge from this"
                + " rule";
        throw new PolicyFailure(
            rule.policy(),
            policies.line(rule),
            rule.rule(),
            problem.formatted(condition.name()),
            null);
      }
    }
  }

  /** Returns the ages of the conditions that held in the last evaluation. */
  public List<ConditionAge> facts() {
    return holding.stream()
        .map(
            each ->
                new ConditionAge(
                    each.name(), each.subject(), Math.max(0, now - since.getOrDefault(each, now))))
        .sorted(Comparator.comparing(ConditionAge::name).thenComparing(ConditionAge::subject))
        .toList();
  }

  /** Returns the conditions that hold, each as the detail of its entry in the event history. */
  public SortedSet<String> details() {
    SortedSet<String> details = new TreeSet<>();
    holding.forEach(each -> details.add(encode(each)));
    return details;
  }

  /** Returns whether a condition has begun or ended since the event history was written. */
  public boolean hasChanged() {
    return !holding.equals(since.keySet());
  }

  /** Returns a CIB with the entries that the leader will record: a copy, if it lacks them. */
  public Element recordedIn(Element other) {
    if (!hasChanged()) {
      return other;
    }
    Element copy = other.copy();
    Element section = RecordedEvent.sectionOf(copy.getOrCreateChild("status"));
    section.removeChildren(entry -> Type.CONDITION.text().equals(entry.get("type")));
    for (TimedCondition each : holding) {
      long timeMs = since.getOrDefault(each, now) * 1000;
      section.add(
          new RecordedEvent(Type.CONDITION, timeMs, "", "", encode(each), null, 0, null)
              .toElement());
    }
    return copy;
  }

  private static String encode(TimedCondition condition) {
    return PercentEncoding.encode(condition.name(), " :")
        + ":"
        + PercentEncoding.encode(condition.subject(), " :");
  }

  private static TimedCondition decode(String detail) {
    int colon = detail.indexOf(':');
    return new TimedCondition(
        PercentEncoding.decode(detail.substring(0, Math.max(0, colon))),
        PercentEncoding.decode(detail.substring(colon + 1)));
  }
}
