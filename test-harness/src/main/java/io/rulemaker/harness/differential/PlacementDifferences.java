package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Known differences in the placement of resources other than clones and bundles. */
final class PlacementDifferences {
  private PlacementDifferences() {}

  static List<KnownDifference> all() {
    return List.of(
        new KnownLines(
            "opt-in cluster: merging adds nodes (corpus: asymmetric)",
            PlacementDifferences::isNodeOfOptInCluster),
        new KnownCause(
            "ties between different capacities are broken by hash table order (PL-48, PL-49)",
            PlacementDifferences::isCapacityTie),
        new KnownCause(
            "colocations are applied in configuration order, not mandatory ones first"
                + " (PL-30; corpus: group-anticolocation-2)",
            PlacementDifferences::isOptionalWithMandatoryColocation),
        new KnownCause(
            "chained colocations, including those of groups, are scored differently"
                + " (corpus: coloc-dependee-should-stay, group-dependents)",
            PlacementDifferences::isColocationOfPrimary),
        new KnownCause(
            "a mandatory colocation of a later group member does not constrain the"
                + " first (PL-28; corpus: primitive-with-group-with-clone, coloc-group)",
            PlacementDifferences::isColocationOfMember),
        new KnownCause(
            "a negative colocation applies even if the dependent can run on only one"
                + " node (PL-38.1)",
            PlacementDifferences::isAntiColocationOfPinnedResource));
  }

  /** Returns whether a line is a -INFINITY score that only the peer lists in an opt-in cluster. */
  private static boolean isNodeOfOptInCluster(
      ClusterShape cluster, Element cib, List<String> all, String line) {
    Matcher score =
        Pattern.compile("score - (.* allocation score on \\S+:) -INFINITY").matcher(line);
    return score.matches()
        && cluster.hasProperty("symmetric-cluster", "false")
        && all.stream().noneMatch(l -> l.startsWith("score + " + score.group(1)));
  }

  private static boolean isCapacityTie(ClusterShape cluster, Element element) {
    return element.is("nvpair")
        && "placement-strategy".equals(element.get("name"))
        && !"default".equals(element.get("value"))
        && cluster.hasCapacityTie();
  }

  /**
   * Returns whether an element is a finite colocation involving a resource that is also part of a
   * mandatory colocation.
   */
  private static boolean isOptionalWithMandatoryColocation(ClusterShape cluster, Element element) {
    return element.is("rsc_colocation")
        && Math.abs(Colocations.score(element)) < Score.INFINITY
        && Stream.concat(
                Colocations.dependents(element).stream(), Colocations.primaries(element).stream())
            .anyMatch(cluster::hasMandatoryColocation);
  }

  /**
   * Returns whether an element is a finite colocation of a resource that has dependents of its own
   * (the factors are not multiplied), or any colocation of a group that has dependents (their
   * preferences are not propagated).
   */
  private static boolean isColocationOfPrimary(ClusterShape cluster, Element element) {
    return element.is("rsc_colocation")
        && (Colocations.isFinite(element)
                && Colocations.anyDependent(element, cluster::hasDependents)
            || Colocations.anyDependent(element, cluster::isGroupWithDependents));
  }

  /**
   * Returns whether an element is a colocation whose dependent is a group member other than the
   * first, or whose primary is a member other than the last.
   */
  private static boolean isColocationOfMember(ClusterShape cluster, Element element) {
    return element.is("rsc_colocation")
        && (Colocations.anyDependent(element, cluster::isLaterMember)
            || Colocations.anyPrimary(element, cluster::isEarlierMember));
  }

  /**
   * Returns whether an element is a negative colocation whose dependent can run on only one node
   * before colocations are applied.
   */
  private static boolean isAntiColocationOfPinnedResource(ClusterShape cluster, Element element) {
    return element.is("rsc_colocation")
        && Colocations.lowestScore(element) < 0
        && Colocations.anyDependent(element, cluster::mayRunOnOneNodeOnly);
  }
}
