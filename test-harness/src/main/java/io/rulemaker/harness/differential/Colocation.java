package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the resources and scores of an {@code rsc_colocation} element. */
record Colocation(Element element) {
  /** Returns the dependent resources, including all members of sets. */
  List<String> dependents() {
    return resources("rsc");
  }

  /** Returns the primary resources, including all members of sets. */
  List<String> primaries() {
    return resources("with-rsc");
  }

  private List<String> resources(String attribute) {
    return Stream.concat(
            Stream.ofNullable(element.get(attribute)),
            element.descendants("resource_ref").stream().map(Element::id))
        .flatMap(this::expandTag)
        .toList();
  }

  /** Expands a tag id to its resources. Any other id is returned unchanged. */
  private Stream<String> expandTag(String id) {
    for (Element tags : element.parent().parent().children("tags")) {
      for (Element tag : tags.children("tag")) {
        if (tag.id().equals(id)) {
          return tag.children("obj_ref").stream().map(Element::id);
        }
      }
    }
    return Stream.of(id);
  }

  boolean anyDependent(Predicate<String> condition) {
    return dependents().stream().anyMatch(condition);
  }

  boolean anyPrimary(Predicate<String> condition) {
    return primaries().stream().anyMatch(condition);
  }

  boolean anyResource(Predicate<String> condition) {
    return anyDependent(condition) || anyPrimary(condition);
  }

  /** Returns the constraint's own score, ignoring the scores of its resource sets. */
  int score() {
    return score(element);
  }

  private static int score(Element scored) {
    return Score.parse(scored.get("score", "0")).orElse(0);
  }

  boolean isMandatory() {
    return Math.abs(score()) >= Score.INFINITY;
  }

  /** Returns whether the score of the constraint, or of one of its sets, matches a condition. */
  boolean anyScore(IntPredicate condition) {
    return condition.test(score())
        || element.children("resource_set").stream()
            .anyMatch(set -> set.has("score") && condition.test(score(set)));
  }

  boolean hasFiniteScore() {
    return anyScore(score -> Math.abs(score) < Score.INFINITY);
  }
}
