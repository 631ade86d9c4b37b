package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.Elements;
import java.util.List;
import java.util.function.Predicate;

/** Shrinks a CIB by removing ever smaller chunks of elements while a predicate stays true. */
final class Minimizer {
  private static final String SECTIONS =
      "cib|configuration|crm_config|nodes|resources|constraints|status|cluster_property_set";

  private Minimizer() {}

  /** Returns the smallest subset of {@code cib} found for which {@code property} is true. */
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

  /** Removes elements {@code chunk} at a time, keeping each removal that preserves the property. */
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
