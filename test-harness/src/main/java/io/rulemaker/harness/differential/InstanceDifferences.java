package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Differences in how the instances of clones and bundles are placed and promoted. */
final class InstanceDifferences {
  private InstanceDifferences() {}

  static List<KnownDifference> all() {
    return List.of(
        new KnownLines(
            "instances are assigned in a single pass (corpus: 594,"
                + " clone-fail-block-colocation)",
            InstanceDifferences::isRepeatedPlacementAttempt),
        new KnownCause(
            "instances are assigned in a single pass, which causes unnecessary moves"
                + " (corpus: clone-recover-no-shuffle-7, bug-5143-ms-shuffle)",
            InstanceDifferences::isClonePreference),
        new KnownCause(
            "clones that run everywhere merge their dependents' preferences"
                + " differently (corpus: unrunnable-2, probe-2, novell-239087)",
            InstanceDifferences::isColocationWithClone),
        new KnownCause(
            "a failed assignment attempt leaves colocation scores on the instance"
                + " (CL-19; corpus: migrate-start-complex)",
            InstanceDifferences::isColocationOfRetriedInstance),
        new KnownCause(
            "colocations of the promoted role are ignored for cloned groups (CL-31;"
                + " corpus: coloc-cloned-group-promoted-dependent1 and -2)",
            InstanceDifferences::isColocationOfPromotedGroup),
        new KnownCause(
            "colocations of the promoted role add the primary's preferences to"
                + " promotion scores (CL-33; corpus:"
                + " coloc-optional-promoted-dependent-stays-2)",
            InstanceDifferences::isColocationOfPromotedRole),
        new KnownCause(
            "group members after an unmanaged one also inherit their clone's mandatory"
                + " colocations (PL-28, no corpus case)",
            InstanceDifferences::isColocationOfUnmanagedGroup),
        new KnownCause(
            "instances of cloned groups are assigned in a single pass and can stay"
                + " unassigned (CL-21; corpus: promoted-failed-demote,"
                + " promoted-failed-demote-2)",
            InstanceDifferences::isRetriedInstance),
        new KnownCause(
            "colocations with a bundle's role are scored differently (BR-15, BR-16;"
                + " corpus: bundle-promoted-colocation-1 to -4)",
            InstanceDifferences::isColocationWithBundleRole),
        new KnownLines(
            "a group member that lacked capacity in an assignment attempt is treated"
                + " as stopped (PL-41, CL-30, no corpus case)",
            InstanceDifferences::isPromotionWithoutCapacity),
        new KnownCause(
            "containers ignore the preferences of resources colocated with their"
                + " bundle (BR-15; corpus: bundle-order-partial-start-2, route-remote-notify)",
            InstanceDifferences::isColocationWithBundle),
        new KnownCause(
            "promotion scores: single-pass instance assignment causes unnecessary"
                + " moves (corpus: clone-recover-no-shuffle-7, -9 and -10)",
            InstanceDifferences::isPromotionScore),
        new KnownLines(
            "a bundle is reassigned for each resource colocated with it (BR-24;"
                + " corpus: bundle-order-fencing, bundle-order-stop)",
            InstanceDifferences::isRepeatedBundleScore),
        new KnownLines(
            "containers are assigned in a single pass (corpus: clone-recover-no-shuffle-3)",
            InstanceDifferences::isRepeatedContainerScore));
  }

  /**
   * Returns whether a line results from this scheduler's repeated placement attempts for an
   * instance: either a score line that the peer prints fewer times, or the cancellation of an
   * unconfigured monitor, because members of a cloned group keep state from an earlier attempt. No
   * other kind of difference may be present.
   */
  private static boolean isRepeatedPlacementAttempt(
      ClusterShape cluster, Element cib, List<String> all, String line) {
    if (all.stream().anyMatch(l -> !l.startsWith("score") && !l.contains("cancel["))) {
      return false;
    }
    Matcher cancel =
        Pattern.compile("(?:action|edge) \\+ .*cancel\\[(.+)_monitor_\\d+]@\\S+").matcher(line);
    if (cancel.matches()) {
      return cluster.isInClonedGroup(ClusterShape.withoutInstance(cancel.group(1)));
    }
    Matcher score =
        Pattern.compile(
                "score \\+ (pcmk__(?:primitive|group)_assign: (\\S+) allocation score on \\S+:)"
                    + " \\S+")
            .matcher(line);
    if (!score.matches() || !cluster.isInClone(ClusterShape.withoutInstance(score.group(2)))) {
      return false;
    }
    String otherValue = "score - " + score.group(1) + " ";
    return all.stream().noneMatch(l -> l.startsWith(otherValue));
  }

  /**
   * Returns whether an element gives a clone or bundle a location score, or is a node health
   * attribute, which scores every resource.
   */
  private static boolean isClonePreference(ClusterShape cluster, Element element) {
    return element.is("rsc_location")
            && (!element.has("rsc")
                || cluster.isClone(element.get("rsc"))
                || cluster.isBundle(element.get("rsc")))
        || element.is("nvpair")
            && element.get("name", "").startsWith("#health")
            && cluster.hasClones();
  }

  /**
   * Returns whether an element is a colocation with a clone, or of a clone itself. Clones with
   * fewer instances than nodes are treated alike, and so are negative colocations.
   */
  private static boolean isColocationWithClone(ClusterShape cluster, Element element) {
    return element.is("rsc_colocation")
        && Colocations.highestScore(element) > 0
        && (Colocations.anyPrimary(element, cluster::isSpreadOverAllNodes)
            || Colocations.isFinite(element)
                && Colocations.anyDependent(element, cluster::isSpreadOverAllNodes));
  }

  /**
   * Returns whether an element is the operation history of a cloned group member that only this
   * scheduler tried to place repeatedly.
   */
  private static boolean isRetriedInstance(ClusterShape cluster, Element element) {
    return element.is("lrm_resource")
        && cluster.isInClonedGroup(ClusterShape.withoutInstance(element.id()))
        && cluster.isRetried(ClusterShape.withoutInstance(element.id()));
  }

  private static boolean isColocationWithBundleRole(ClusterShape cluster, Element element) {
    return element.is("rsc_colocation")
        && (element.has("rsc-role") || element.has("with-rsc-role"))
        && Stream.concat(
                Colocations.dependents(element).stream(), Colocations.primaries(element).stream())
            .anyMatch(cluster::isBundle);
  }

  private static boolean isPromotionWithoutCapacity(
      ClusterShape cluster, Element cib, List<String> all, String line) {
    Matcher score =
        Pattern.compile("score ([+-]) ((\\S+):\\d+ promotion score on \\S+:) (\\S+)").matcher(line);
    if (!score.matches() || !cluster.isGroup(score.group(3)) || !cluster.hasCapacities()) {
      return false;
    }
    String banned = "score - " + score.group(2) + " -INFINITY";
    return line.equals(banned) || (score.group(1).equals("+") && all.contains(banned));
  }

  private static boolean isColocationWithBundle(ClusterShape cluster, Element element) {
    return element.is("rsc_colocation") && Colocations.anyPrimary(element, cluster::isBundle);
  }

  private static boolean isPromotionScore(ClusterShape cluster, Element element) {
    return element.is("nvpair") && element.get("name", "").matches("(?:master|promoted)-.+");
  }

  /**
   * Returns whether a line is a score line that only the peer prints, for a bundle that is the
   * primary of a colocation.
   */
  private static boolean isRepeatedBundleScore(
      ClusterShape cluster, Element cib, List<String> all, String line) {
    Matcher score =
        Pattern.compile("score - pcmk__bundle_assign: (\\S+) allocation score on \\S+: \\S+")
            .matcher(line);
    return score.matches()
        && cluster.isPartOfPrimaryBundle(ClusterShape.withoutInstance(score.group(1)));
  }

  /**
   * Returns whether a line is a container's score line that one scheduler merely prints fewer times
   * than the other.
   */
  private static boolean isRepeatedContainerScore(
      ClusterShape cluster, Element cib, List<String> all, String line) {
    if (all.stream().anyMatch(l -> !l.startsWith("score"))) {
      return false;
    }
    Matcher score =
        Pattern.compile(
                "score ([+-]) (pcmk__primitive_assign: (\\S+) allocation score on \\S+:) \\S+")
            .matcher(line);
    if (!score.matches() || !cluster.isContainer(score.group(3))) {
      return false;
    }
    String opposite = "score " + (score.group(1).equals("+") ? "-" : "+") + " " + score.group(2);
    return all.stream().noneMatch(l -> l.startsWith(opposite));
  }

  /**
   * Returns whether an element is a finite colocation that is applied again when placement of an
   * instance is retried.
   */
  private static boolean isColocationOfRetriedInstance(ClusterShape cluster, Element element) {
    return element.is("rsc_colocation")
        && Colocations.isFinite(element)
        && Colocations.anyDependent(element, cluster::hasRetriedInstance);
  }

  private static boolean isColocationOfPromotedGroup(ClusterShape cluster, Element element) {
    return isColocationOfPromotedRole(cluster, element)
        && Colocations.anyDependent(element, id -> cluster.isClonedGroup(id, false));
  }

  private static boolean isColocationOfPromotedRole(ClusterShape cluster, Element element) {
    return element.is("rsc_colocation")
        && element.get("rsc-role", "").matches("Promoted|Master")
        && Colocations.anyDependent(element, cluster::isClone);
  }

  private static boolean isColocationOfUnmanagedGroup(ClusterShape cluster, Element element) {
    return element.is("rsc_colocation")
        && Colocations.highestScore(element) >= Score.INFINITY
        && Colocations.anyDependent(element, id -> cluster.isClonedGroup(id, true));
  }
}
