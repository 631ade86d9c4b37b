package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.Elements;
import java.util.List;
import java.util.function.Predicate;

/**
 * Shrinks a CIB by removing elements, in chunks of decreasing size, as long as a given property
 * still holds.
 */
final class Minimizer {
  private static final String SECTIONS =
      "cib|configuration|crm_config|nodes|resources|constraints|status|cluster_property_set";

  private Minimizer() {}

  /** Returns the smallest reduction of {@code cib} found that still satisfies {@code property}. */
  static Element minimize(Element cib, Predicate<Element> property) {
    Element best = cib;
    for (int chunk = removable(cib).size() / 2; chunk > 1; chunk /= 2) {
      best = withoutChunks(best, chunk, property);
    }
    Element smaller = withoutChunks(best, 1, property);
    while (smaller != best) {
      best = smaller;
      smaller = withoutChunks(best, 1, property);
    }
    return best;
  }

  /**
   * Removes each run of {@code chunk} consecutive elements whose removal preserves the property.
   */
  private static Element withoutChunks(Element cib, int chunk, Predicate<Element> property) {
    Element best = cib;
    int parts = removable(best).size();
    for (int from = 0; from < parts; ) {
      Element candidate = best.copy();
      List<Element> elements = removable(candidate);
      elements.subList(from, Math.min(from + chunk, parts)).forEach(Element::detach);
      if (property.test(candidate)) {
        best = candidate;
        parts = removable(best).size();
      } else {
        from += chunk;
      }
    }
    return best;
  }

  /** Returns all elements except the sections of the CIB, parents first. */
  private static List<Element> removable(Element cib) {
    return Elements.find(cib, element -> !element.name().matches(SECTIONS));
  }
}
