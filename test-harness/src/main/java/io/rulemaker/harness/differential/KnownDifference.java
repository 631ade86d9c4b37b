package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.Elements;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Explains why release 2.1.5 of the peer scheduler deviates from the specification, which describes
 * a later release. Some differences are recognized by the form of their lines. Others can affect
 * the entire decision and are recognized because they disappear when their cause is removed from
 * the CIB.
 *
 * @param reason a short description that names the corpus case confirming the specified behavior,
 *     if there is one
 * @param unexplained returns the difference lines of a CIB that this reason does not explain
 * @param removeCause removes the cause from a CIB, and returns whether the CIB contained it
 */
record KnownDifference(
    String reason,
    BiFunction<Element, List<String>, List<String>> unexplained,
    Predicate<Element> removeCause) {
  /**
   * Decides whether a known difference explains a line that matches its pattern. {@code all} holds
   * all lines that are still unexplained.
   */
  interface LineCondition {
    boolean holds(ClusterShape cluster, MatchResult line, List<String> all);
  }

  /** Returns a difference that appears only in lines that match a pattern and a condition. */
  static KnownDifference inLines(String reason, String regex, LineCondition condition) {
    Pattern pattern = Pattern.compile(regex);
    return new KnownDifference(
        reason,
        (cib, all) -> {
          ClusterShape cluster = new ClusterShape(cib);
          return all.stream()
              .filter(
                  line -> {
                    Matcher match = pattern.matcher(line);
                    return !match.matches() || !condition.holds(cluster, match, all);
                  })
              .toList();
        },
        cib -> false);
  }

  /** Returns a difference that is caused by elements that match a tag pattern and a condition. */
  static KnownDifference causedBy(
      String reason, String tags, BiPredicate<ClusterShape, Element> condition) {
    return curedBy(
        reason,
        cib -> {
          ClusterShape cluster = new ClusterShape(cib);
          List<Element> causes =
              Elements.find(
                  cib, element -> element.name().matches(tags) && condition.test(cluster, element));
          causes.forEach(Element::detach);
          return !causes.isEmpty();
        });
  }

  /** Returns a difference that is caused by the colocations that match a condition. */
  static KnownDifference causedByColocation(
      String reason, BiPredicate<ClusterShape, Colocation> condition) {
    return causedBy(
        reason,
        "rsc_colocation",
        (cluster, element) -> condition.test(cluster, new Colocation(element)));
  }

  /** Returns a difference that disappears after an edit of the CIB. */
  static KnownDifference curedBy(String reason, Predicate<Element> removeCause) {
    return new KnownDifference(reason, (cib, lines) -> lines, removeCause);
  }

  /** Removes the cause of this difference from a CIB, and returns whether the CIB contained it. */
  boolean removeCauseFrom(Element cib) {
    return removeCause.test(cib);
  }
}
