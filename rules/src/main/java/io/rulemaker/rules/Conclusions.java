package io.rulemaker.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * The conclusions drawn by the rules of a phase. The order of conclusions of one type is
 * unspecified, so callers sort them by content.
 */
public final class Conclusions {
  private final Map<Class<?>, List<Object>> byType = new LinkedHashMap<>();
  private final Map<Object, Derivation> derivations = new IdentityHashMap<>();
  private final Map<Object, List<Object>> matched = new IdentityHashMap<>();

  /**
   * Adds a conclusion with the rule that derived it.
   *
   * @param from the facts that the rule matched; null if justifications are not needed
   */
  void add(Object fact, Derivation derivation, List<Object> from) {
    byType.computeIfAbsent(fact.getClass(), type -> new ArrayList<>()).add(fact);
    derivations.put(fact, derivation);
    if (from != null) {
      matched.put(fact, from);
    }
  }

  /** Adds a conclusion that was drawn in an earlier decision. */
  public void add(Object fact, Derivation derivation) {
    add(fact, derivation, null);
  }

  /** Removes a conclusion, which is compared by identity. */
  public void remove(Object fact) {
    List<Object> list = byType.get(fact.getClass());
    if (list != null) {
      list.removeIf(other -> other == fact);
    }
    derivations.remove(fact);
    matched.remove(fact);
  }

  /** Removes the conclusions that also occur in {@code others}, to avoid counting them twice. */
  public void removeSame(Conclusions others) {
    for (Class<?> type : List.copyOf(byType.keySet())) {
      Set<Object> known = new HashSet<>(others.of(type));
      List.copyOf(of(type)).stream().filter(known::contains).forEach(this::remove);
    }
  }

  /** Adds all conclusions of another run, for example a run of the custom policies. */
  public void addAll(Conclusions other) {
    addIf(other, (fact, rule) -> true);
  }

  /** Adds the conclusions of another run that match a filter. */
  public void addIf(Conclusions other, BiPredicate<Object, Derivation> filter) {
    other.byType.values().stream()
        .flatMap(Collection::stream)
        .filter(fact -> filter.test(fact, other.derivations.get(fact)))
        .forEach(fact -> add(fact, other.derivations.get(fact), other.matched.get(fact)));
  }

  /** Returns the conclusions of exactly this record type, possibly none. */
  @SuppressWarnings("unchecked")
  public <T> List<T> of(Class<T> type) {
    return (List<T>) byType.getOrDefault(type, List.of());
  }

  /** Returns the number of conclusions of all types. */
  int size() {
    return derivations.size();
  }

  /** Passes each conclusion with its rule to a consumer. */
  public void each(BiConsumer<Object, Derivation> consumer) {
    derivations.forEach(consumer);
  }

  /** Returns the rules that drew at least one conclusion. */
  public Set<Derivation> rules() {
    return new HashSet<>(derivations.values());
  }

  /**
   * Returns the facts from which a conclusion was derived, or an empty list if they were not
   * recorded. Conclusions are compared by identity.
   */
  List<Object> matchedFor(Object fact) {
    return matched.getOrDefault(fact, List.of());
  }

  /**
   * Returns the rule that derived a conclusion, or null if the conclusion is unknown. Conclusions
   * are compared by identity.
   */
  public Derivation derivationOf(Object fact) {
    return derivations.get(fact);
  }
}
