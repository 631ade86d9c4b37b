package io.rulemaker.rules;

import io.rulemaker.rules.safety.SafetyOrder;
import io.rulemaker.rules.safety.SafetyOrder.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Two rules that give different values to the same setting.
 *
 * @param safer the rule with the safer value
 * @param outcome the value that applies
 */
public record Conflict(
    String setting,
    Derivation safer,
    String saferValue,
    Derivation other,
    String otherValue,
    String outcome) {

  /** Creates a conflict in which the safer value applies. */
  public Conflict(
      String setting, Derivation safer, String saferValue, Derivation other, String otherValue) {
    this(setting, safer, saferValue, other, otherValue, saferValue);
  }

  private record Candidate<T>(T conclusion, Setting setting, Derivation rule) {}

  /**
   * Returns the safest conclusion for each setting, sorted by setting, and reports the conflicts.
   * Conclusions without a {@link SafetyOrder} are returned unchanged.
   *
   * @param conclusions conclusions of one type, in any order
   * @param rules returns the rule that drew a conclusion
   */
  public static <T> List<T> resolve(
      List<T> conclusions, Function<T, Derivation> rules, Consumer<Conflict> conflicts) {
    if (conclusions.size() < 2 || SafetyOrder.of(conclusions.get(0)).isEmpty()) {
      return conclusions;
    }
    List<Candidate<T>> candidates = new ArrayList<>();
    for (T each : conclusions) {
      candidates.add(new Candidate<>(each, SafetyOrder.of(each).orElseThrow(), rules.apply(each)));
    }
    candidates.sort(
        Comparator.<Candidate<T>, String>comparing(each -> each.setting().name())
            .thenComparingLong(each -> each.setting().rank())
            .thenComparing(each -> each.rule().toString()));
    Map<String, Candidate<T>> safest = new HashMap<>();
    List<T> winners = new ArrayList<>();
    for (Candidate<T> each : candidates) {
      Setting setting = each.setting();
      Candidate<T> winner = safest.putIfAbsent(setting.name(), each);
      if (winner == null) {
        winners.add(each.conclusion());
      } else if (!winner.setting().equals(setting)) {
        conflicts.accept(
            new Conflict(
                setting.name(),
                winner.rule(),
                winner.setting().value(),
                each.rule(),
                setting.value()));
      }
    }
    return winners;
  }

  /** Returns a copy whose outcome is a third value, proposed by neither rule. */
  public Conflict withOutcome(String value) {
    return new Conflict(setting, safer, saferValue, other, otherValue, value);
  }

  @Override
  public String toString() {
    return "%s concludes %s for %s, but %s concludes %s; using %s"
        .formatted(safer, saferValue, setting, other, otherValue, outcome);
  }
}
