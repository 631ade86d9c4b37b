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
 * A known deviation of {@code crm_simulate} 2.1.5 from the specification, which describes a later
 * release. A deviation is recognized either by a pattern in the differing lines, or because the
 * difference disappears when its cause is removed from the CIB.
 *
 * @param reason a short description that names the corpus case confirming the specified behavior,
 *     if there is one
 * @param unexplained returns the differing lines that this deviation does not explain
 * @param removeCause removes the cause from a CIB, and returns whether the CIB contained it
 */
record KnownDifference(
    String reason,
    BiFunction<Element, List<String>, List<String>> unexplained,
    Predicate<Element> removeCause) {
  /**
   * An additional check on a differing line that matches the pattern of a known difference. {@code
   * all} contains every differing line that is still unexplained.
   */
  interface LineCondition {
    boolean holds(ClusterShape cluster, MatchResult line, List<String> all);
  }

  /** Creates a known difference that explains each line matching a regex and a condition. */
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

  /** Creates a known difference caused by CIB elements that match a tag regex and a condition. */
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

  /** Creates a known difference caused by the colocations that match a condition. */
  static KnownDifference causedByColocation(
      String reason, BiPredicate<ClusterShape, Colocation> condition) {
    return causedBy(
        reason,
        "rsc_colocation",
        (cluster, element) -> condition.test(cluster, new Colocation(element)));
  }

  /** Creates a known difference that disappears once {@code removeCause} has edited the CIB. */
  static KnownDifference curedBy(String reason, Predicate<Element> removeCause) {
    return new KnownDifference(reason, (cib, lines) -> lines, removeCause);
  }

  boolean removeCauseFrom(Element cib) {
    return removeCause.test(cib);
  }
}
