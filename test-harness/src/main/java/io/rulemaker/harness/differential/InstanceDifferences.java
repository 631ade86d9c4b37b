package io.rulemaker.harness.differential;

import static io.rulemaker.harness.differential.ClusterShape.withoutInstance;
import static io.rulemaker.harness.differential.KnownDifference.causedBy;
import static io.rulemaker.harness.differential.KnownDifference.causedByColocation;
import static io.rulemaker.harness.differential.KnownDifference.inLines;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import java.util.List;
import java.util.regex.MatchResult;

/** Known differences from {@code crm_simulate} in placing and promoting clones and bundles. */
final class InstanceDifferences {
  static final List<KnownDifference> ALL =
      List.of(
          inLines(
              "instances are assigned in a single pass (corpus: 594,"
                  + " clone-fail-block-colocation)",
              "(?:action|edge) \\+ .*cancel\\[(.+)_monitor_\\d+]@\\S+"
                  + "|score \\+ (pcmk__(?:primitive|group)_assign: (\\S+) allocation score on \\S+:) \\S+",
              InstanceDifferences::isRepeatedPlacementAttempt),
          causedBy(
              "instances are assigned in a single pass, which causes unnecessary moves"
                  + " (corpus: clone-recover-no-shuffle-7, bug-5143-ms-shuffle)",
              "rsc_location|nvpair",
              InstanceDifferences::isClonePreference),
          causedByColocation(
              "clones that run everywhere merge their dependents' preferences"
                  + " differently (corpus: unrunnable-2, probe-2, novell-239087)",
              InstanceDifferences::isColocationWithClone),
          causedByColocation(
              "a failed assignment attempt leaves colocation scores on the instance"
                  + " (CL-19; corpus: migrate-start-complex)",
              (cluster, colocation) ->
                  colocation.hasFiniteScore()
                      && colocation.anyDependent(cluster::hasRetriedInstance)),
          causedByColocation(
              "colocations of the promoted role are ignored for cloned groups (CL-31;"
                  + " corpus: coloc-cloned-group-promoted-dependent1 and -2)",
              (cluster, colocation) ->
                  isOfPromotedRole(colocation) && colocation.anyDependent(cluster::isClonedGroup)),
          causedByColocation(
              "colocations of the promoted role add the primary's preferences to"
                  + " promotion scores (CL-33; corpus:"
                  + " coloc-optional-promoted-dependent-stays-2)",
              (cluster, colocation) ->
                  isOfPromotedRole(colocation) && colocation.anyDependent(cluster::isClone)),
          causedByColocation(
              "group members after an unmanaged one also inherit their clone's mandatory"
                  + " colocations (PL-28, no corpus case)",
              (cluster, colocation) ->
                  colocation.anyScore(score -> score >= Score.INFINITY)
                      && colocation.anyDependent(cluster::isClonedGroupWithUnmanagedMember)),
          causedBy(
              "instances of cloned groups are assigned in a single pass and can stay"
                  + " unassigned (CL-21; corpus: promoted-failed-demote,"
                  + " promoted-failed-demote-2)",
              "lrm_resource",
              (cluster, history) ->
                  cluster.isInClonedGroup(withoutInstance(history.id()))
                      && cluster.isRetried(withoutInstance(history.id()))),
          causedByColocation(
              "colocations with a bundle's role are scored differently (BR-15, BR-16;"
                  + " corpus: bundle-promoted-colocation-1 to -4)",
              (cluster, colocation) ->
                  (colocation.element().has("rsc-role")
                          || colocation.element().has("with-rsc-role"))
                      && colocation.anyResource(cluster::isBundle)),
          inLines(
              "a group member that lacked capacity in an assignment attempt is treated"
                  + " as stopped (PL-41, CL-30, no corpus case)",
              "score ([+-]) ((\\S+):\\d+ promotion score on \\S+:) \\S+",
              InstanceDifferences::isPromotionWithoutCapacity),
          causedByColocation(
              "containers ignore the preferences of resources colocated with their"
                  + " bundle (BR-15; corpus: bundle-order-partial-start-2, route-remote-notify)",
              (cluster, colocation) -> colocation.anyPrimary(cluster::isBundle)),
          causedBy(
              "promotion scores: single-pass instance assignment causes unnecessary"
                  + " moves (corpus: clone-recover-no-shuffle-7, -9 and -10)",
              "nvpair",
              (cluster, pair) -> pair.get("name", "").matches("(?:master|promoted)-.+")),
          inLines(
              "a bundle is reassigned for each resource colocated with it (BR-24;"
                  + " corpus: bundle-order-fencing, bundle-order-stop)",
              "score - pcmk__bundle_assign: (\\S+) allocation score on \\S+: \\S+",
              (cluster, line, all) ->
                  cluster.isPartOfPrimaryBundle(withoutInstance(line.group(1)))),
          inLines(
              "containers are assigned in a single pass (corpus: clone-recover-no-shuffle-3)",
              "score ([+-]) (pcmk__primitive_assign: (\\S+) allocation score on \\S+:) \\S+",
              InstanceDifferences::isRepeatedContainerScore));

  private InstanceDifferences() {}

  /**
   * Returns whether a differing line is a side effect of Rulemaker retrying an instance's
   * placement. A retry prints extra score lines and, in a cloned group, may cancel an unconfigured
   * monitor. Returns false if {@code all} contains any other kind of difference.
   */
  private static boolean isRepeatedPlacementAttempt(
      ClusterShape cluster, MatchResult line, List<String> all) {
    if (all.stream().anyMatch(other -> !other.startsWith("score") && !other.contains("cancel["))) {
      return false;
    }
    if (line.group(1) != null) {
      return cluster.isInClonedGroup(withoutInstance(line.group(1)));
    }
    return cluster.isInClone(withoutInstance(line.group(3)))
        && all.stream().noneMatch(other -> other.startsWith("score - " + line.group(2) + " "));
  }

  /**
   * Returns whether an element can give a clone or bundle a node preference: a location constraint,
   * or a node health attribute, which applies to every resource.
   */
  private static boolean isClonePreference(ClusterShape cluster, Element element) {
    String resource = element.get("rsc");
    return element.is("rsc_location")
        ? resource == null || cluster.isClone(resource) || cluster.isBundle(resource)
        : element.get("name", "").startsWith("#health") && cluster.hasClones();
  }

  /**
   * Returns whether a positive colocation involves a clone that runs on all nodes. Both schedulers
   * agree on negative colocations and on clones with fewer instances than nodes.
   */
  private static boolean isColocationWithClone(ClusterShape cluster, Colocation colocation) {
    return colocation.anyScore(score -> score > 0)
        && (colocation.anyPrimary(cluster::isSpreadOverAllNodes)
            || colocation.hasFiniteScore()
                && colocation.anyDependent(cluster::isSpreadOverAllNodes));
  }

  private static boolean isOfPromotedRole(Colocation colocation) {
    return colocation.element().get("rsc-role", "").matches("Promoted|Master");
  }

  private static boolean isPromotionWithoutCapacity(
      ClusterShape cluster, MatchResult line, List<String> all) {
    String banned = "score - " + line.group(2) + " -INFINITY";
    return cluster.isGroup(line.group(3))
        && cluster.hasCapacities()
        && (line.group().equals(banned) || (line.group(1).equals("+") && all.contains(banned)));
  }

  /** Returns whether the schedulers differ only in how often they print a container's score. */
  private static boolean isRepeatedContainerScore(
      ClusterShape cluster, MatchResult line, List<String> all) {
    String opposite = "score " + (line.group(1).equals("+") ? "-" : "+") + " " + line.group(2);
    return cluster.isContainer(line.group(3))
        && all.stream().allMatch(other -> other.startsWith("score") && !other.startsWith(opposite));
  }
}
