package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * A known difference that is caused by certain CIB elements and can affect the entire decision.
 *
 * @param reason why there is a difference
 * @param causes selects the elements that cause it
 */
record KnownCause(String reason, BiPredicate<ClusterShape, Element> causes)
    implements KnownDifference {
  @Override
  public boolean removeCause(Element cib) {
    ClusterShape cluster = new ClusterShape(cib);
    List<Element> found = new ArrayList<>();
    cib.walk(
        element -> {
          if (causes.test(cluster, element)) {
            found.add(element);
          }
        });
    found.forEach(Element::detach);
    return !found.isEmpty();
  }
}
