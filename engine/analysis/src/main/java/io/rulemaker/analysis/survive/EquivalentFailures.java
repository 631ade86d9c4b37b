package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.survive.ResourceUnits.Unit;
import io.rulemaker.controller.report.FailureForecast;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the resource failures whose forecasts differ only in names, because their units have the
 * same {@link UnitShapes shape}. Only the first of them, the representative, must be simulated.
 */
final class EquivalentFailures {
  static final EquivalentFailures NONE = new EquivalentFailures();

  /** What the failures of two services must have in common. */
  private record Key(int shape, int position, Map<String, Integer> precedingLoad) {}

  /** A service, and the primitives of its unit. */
  private record Member(String service, List<String> primitives) {}

  /** A representative failure, and the exchange of names that leads to an equivalent one. */
  private record Derivation(FailureCase representative, Map<String, String> exchange) {}

  private final Map<String, Derivation> derivations = new HashMap<>();

  private EquivalentFailures() {}

  EquivalentFailures(
      List<Unit> units, UnitShapes shapes, ServiceFailures failures, IndependentParts parts) {
    Map<List<Object>, Integer> numbers = new HashMap<>();
    Map<Key, Member> representatives = new HashMap<>();
    for (Unit unit : units) {
      int shape = numbers.computeIfAbsent(shapes.of(unit), unknown -> numbers.size());
      List<String> primitives = UnitShapes.primitives(unit);
      for (int i = 0; i < primitives.size(); i++) {
        Member member = new Member(primitives.get(i), primitives);
        Key key = new Key(shape, i, parts.precedingLoad(member.service()));
        Member first = representatives.putIfAbsent(key, member);
        if (first != null) {
          derive(first, member, failures);
        }
      }
    }
  }

  private void derive(Member first, Member other, ServiceFailures failures) {
    List<FailureCase> originals = failures.of(first.service());
    List<FailureCase> copies = failures.of(other.service());
    if (originals.size() != copies.size()) {
      return;
    }
    Map<String, String> exchange = new HashMap<>();
    for (int i = 0; i < first.primitives().size(); i++) {
      String one = first.primitives().get(i);
      String two = other.primitives().get(i);
      exchange.putAll(Map.of(one, two, two, one));
      exchange.put(ServiceLocations.promoted(one), ServiceLocations.promoted(two));
      exchange.put(ServiceLocations.promoted(two), ServiceLocations.promoted(one));
    }
    for (int i = 0; i < copies.size(); i++) {
      derivations.put(copies.get(i).name(), new Derivation(originals.get(i), exchange));
    }
  }

  /** Returns whether another failure represents this one. */
  boolean isRepresented(FailureCase failure) {
    return derivations.containsKey(failure.name());
  }

  /**
   * Derives the forecast for a represented failure. Returns empty for an outage or a remedy,
   * because their texts name resources and constraints.
   *
   * @param simulated the forecasts for the representatives, by name
   */
  Optional<FailureForecast> forecast(FailureCase failure, Map<String, FailureForecast> simulated) {
    Derivation derivation = derivations.get(failure.name());
    FailureForecast original = simulated.get(derivation.representative().name());
    if (!original.survived() || original.remedy() != null) {
      return Optional.empty();
    }
    Map<String, String> exchange = derivation.exchange();
    Map<String, Long> downtime = new TreeMap<>();
    original
        .downtimeSeconds()
        .forEach((name, seconds) -> downtime.put(exchange.getOrDefault(name, name), seconds));
    return Optional.of(
        new FailureForecast(
            failure.name(),
            List.of(),
            downtime,
            rename(original.restarted(), exchange),
            rename(original.degraded(), exchange),
            List.of(),
            original.unfenceable(),
            null,
            original.advice(),
            List.of()));
  }

  private static List<String> rename(List<String> names, Map<String, String> exchange) {
    return names.stream().map(name -> exchange.getOrDefault(name, name)).sorted().toList();
  }
}
