package io.rulemaker.harness.generate;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Makes random choices. Changing the number or order of calls changes what a seed generates. */
class RandomPicker {
  private final RandomGenerator random;

  RandomPicker(RandomGenerator random) {
    this.random = random;
  }

  boolean percent(int probability) {
    return upTo(100) < probability;
  }

  /** Returns a number from 0 (inclusive) to {@code bound} (exclusive). */
  int upTo(int bound) {
    return random.nextInt(bound);
  }

  <T> T pick(List<T> choices) {
    return choices.get(upTo(choices.size()));
  }

  String pick(String... choices) {
    return pick(List.of(choices));
  }

  /**
   * Returns a random element that matches a condition, or an empty optional if the tree has no such
   * element.
   */
  Optional<Element> any(Element root, Predicate<Element> condition) {
    List<Element> found = Elements.find(root, condition);
    return found.isEmpty() ? Optional.empty() : Optional.of(pick(found));
  }

  /** Sets an attribute with the given probability in percent. */
  void maybeSet(int probability, Element element, String attribute, String value) {
    if (percent(probability)) {
      element.set(attribute, value);
    }
  }

  /** Sets an attribute to one of several values, with the given probability in percent. */
  void maybeSetAny(int probability, Element element, String attribute, String... values) {
    if (percent(probability)) {
      element.set(attribute, pick(values));
    }
  }
}
