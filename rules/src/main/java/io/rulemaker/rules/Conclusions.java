package io.rulemaker.rules;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The conclusions drawn by the rules of a phase. The order of conclusions of one type is
 * unspecified, so callers sort them by content.
 */
public final class Conclusions {
  private final Map<Class<?>, List<Object>> byType = new LinkedHashMap<>();

  /** For each conclusion, the rules that draw it; never empty. */
  private final Map<Object, List<Support>> supports = new IdentityHashMap<>();

  /** A rule that draws a conclusion, and the facts that it matched, if they were recorded. */
  record Support(Derivation rule, List<Object> matched) {}

  /** Adds a conclusion, or another rule that draws it. */
  void add(Object fact, Support support) {
    List<Support> known = supports.putIfAbsent(fact, List.of(support));
    if (known == null) {
      byType.computeIfAbsent(fact.getClass(), type -> new ArrayList<>()).add(fact);
    } else if (!rulesOf(fact).contains(support.rule)) {
      supports.put(fact, Stream.concat(known.stream(), Stream.of(support)).toList());
    }
  }

  /** Adds a conclusion without the facts that its rule matched. */
  public void add(Object fact, Derivation derivation) {
    add(fact, new Support(derivation, List.of()));
  }

  /** Replaces the rules of a conclusion, if it is present. */
  void replaceSupports(Object fact, List<Support> current) {
    supports.replace(fact, current);
  }

  /** Removes a conclusion, which is compared by identity. */
  public void remove(Object fact) {
    List<Object> list = byType.get(fact.getClass());
    if (list != null) {
      list.removeIf(other -> other == fact);
    }
    supports.remove(fact);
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

  /** Adds the conclusions of another run with those of their rules that match a filter. */
  public void addIf(Conclusions other, BiPredicate<Object, Derivation> filter) {
    for (List<Object> facts : other.byType.values()) {
      for (Object fact : facts) {
        for (Support support : other.supports.get(fact)) {
          if (filter.test(fact, support.rule)) {
            add(fact, support);
          }
        }
      }
    }
  }

  /** Returns the conclusions of exactly this record type, possibly none. */
  @SuppressWarnings("unchecked")
  public <T> List<T> of(Class<T> type) {
    return (List<T>) byType.getOrDefault(type, List.of());
  }

  /** Returns the number of conclusions of all types. */
  int size() {
    return supports.size();
  }

  /** Passes each conclusion to a consumer, once for each of its rules. */
  public void each(BiConsumer<Object, Derivation> consumer) {
    supports.forEach((fact, all) -> all.forEach(support -> consumer.accept(fact, support.rule)));
  }

  /** Returns the rules that drew at least one conclusion. */
  public Set<Derivation> rules() {
    Set<Derivation> rules = new HashSet<>();
    each((fact, rule) -> rules.add(rule));
    return rules;
  }

  /**
   * Returns the facts from which a rule derived a conclusion, or an empty list if they were not
   * recorded. Conclusions are compared by identity.
   */
  List<Object> matchedFor(Object fact, Derivation rule) {
    return supports.getOrDefault(fact, List.of()).stream()
        .filter(support -> support.rule.equals(rule))
        .flatMap(support -> support.matched.stream())
        .toList();
  }

  /** Returns all rules that draw a conclusion, which is compared by identity. */
  public List<Derivation> rulesOf(Object fact) {
    return supports.getOrDefault(fact, List.of()).stream().map(Support::rule).toList();
  }

  /**
   * Returns the first rule that draws a conclusion, or null if the conclusion is unknown.
   * Conclusions are compared by identity.
   */
  public Derivation derivationOf(Object fact) {
    List<Support> all = supports.get(fact);
    return all == null ? null : all.get(0).rule;
  }
}
