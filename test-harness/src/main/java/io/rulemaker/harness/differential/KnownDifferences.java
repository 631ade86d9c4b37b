package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Classifies differences from {@code crm_simulate} 2.1.5. The differences count as known if every
 * line matches a known reason, or if they disappear when the causes of known differences are
 * removed from the CIB.
 */
record KnownDifferences(Comparison comparison) {
  private static final List<KnownDifference> EXPLANATIONS =
      Stream.of(
              OrderDifferences.ALL,
              StatusDifferences.ALL,
              PlacementDifferences.ALL,
              InstanceDifferences.ALL)
          .flatMap(List::stream)
          .toList();

  /** Returns the known reasons for a cluster's differences, or empty if any is unexplained. */
  Optional<Set<String>> reasons(Element cib, List<String> differences) {
    Set<String> reasons = new TreeSet<>();
    if (unexplained(cib, differences, reasons).isEmpty()) {
      return Optional.of(reasons);
    }
    // Remove each cause from the same copy in turn, because one removal may reveal another cause.
    List<KnownDifference> causes = new ArrayList<>();
    Element cured = cib.copy();
    for (KnownDifference explanation : EXPLANATIONS) {
      if (explanation.removeCauseFrom(cured)) {
        causes.add(explanation);
      }
    }
    if (causes.isEmpty() || !isResolvedByRemoving(cib, causes, reasons)) {
      return Optional.empty();
    }
    // Keep only the causes that must be removed for the differences to disappear.
    for (KnownDifference cause : List.copyOf(causes)) {
      List<KnownDifference> fewer = new ArrayList<>(causes);
      fewer.remove(cause);
      if (!fewer.isEmpty() && isResolvedByRemoving(cib, fewer, reasons)) {
        causes = fewer;
      }
    }
    causes.forEach(cause -> reasons.add(cause.reason()));
    return Optional.of(reasons);
  }

  /** Returns the difference lines that match no known reason. */
  List<String> findUnexplained(Element cib, List<String> differences) {
    return unexplained(cib, differences, new TreeSet<>());
  }

  /** Returns a copy of the CIB with the causes of all known differences removed. */
  Element withoutCauses(Element cib) {
    Element cured = cib.copy();
    EXPLANATIONS.forEach(explanation -> explanation.removeCauseFrom(cured));
    return cured;
  }

  private boolean isResolvedByRemoving(
      Element cib, List<KnownDifference> causes, Set<String> reasons) {
    Element cured = cib.copy();
    causes.forEach(cause -> cause.removeCauseFrom(cured));
    Optional<List<String>> left = comparison.of(cured);
    return left.isPresent() && unexplained(cured, left.get(), reasons).isEmpty();
  }

  private List<String> unexplained(Element cib, List<String> differences, Set<String> reasons) {
    List<String> left = differences;
    for (KnownDifference explanation : EXPLANATIONS) {
      if (left.isEmpty()) {
        break;
      }
      List<String> fewer = explanation.unexplained().apply(cib, left);
      if (fewer.size() < left.size()) {
        reasons.add(explanation.reason());
      }
      left = fewer;
    }
    return left;
  }
}
