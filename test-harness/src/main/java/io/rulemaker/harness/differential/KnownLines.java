package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import java.util.List;

/**
 * A known difference that is recognised by individual lines of the comparison.
 *
 * @param reason why there is a difference
 * @param condition selects the lines
 */
record KnownLines(String reason, Condition condition) implements KnownDifference {
  /** Matches the lines that this reason explains. */
  interface Condition {
    /**
     * Returns whether this reason explains a line.
     *
     * @param all all difference lines that are still unexplained
     */
    boolean holds(ClusterShape cluster, Element cib, List<String> all, String line);
  }

  @Override
  public List<String> unexplained(Element cib, List<String> differences) {
    ClusterShape cluster = new ClusterShape(cib);
    return differences.stream()
        .filter(line -> !condition.holds(cluster, cib, differences, line))
        .toList();
  }
}
