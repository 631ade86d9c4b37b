package io.rulemaker.harness.generate;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Searches XML element trees. */
public final class Elements {
  private Elements() {}

  /** Returns the elements of a tree that match a condition, in document order. */
  public static List<Element> find(Element root, Predicate<Element> condition) {
    List<Element> found = new ArrayList<>();
    root.walk(
        element -> {
          if (condition.test(element)) {
            found.add(element);
          }
        });
    return found;
  }
}
