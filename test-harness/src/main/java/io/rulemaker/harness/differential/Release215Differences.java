package io.rulemaker.harness.differential;

import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the known differences between release 2.1.5 and the specification, which describes a later
 * release. Each entry names a conformance corpus case whose expected decision shows that the later
 * release behaves as specified, or notes that no such case exists.
 */
final class Release215Differences {
  private Release215Differences() {}

  static List<KnownDifference> differences() {
    return Stream.of(
            OrderDifferences.all(),
            StatusDifferences.all(),
            PlacementDifferences.all(),
            InstanceDifferences.all())
        .flatMap(List::stream)
        .toList();
  }
}
