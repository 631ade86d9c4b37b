package io.rulemaker.harness.differential;

import static io.rulemaker.harness.differential.KnownDifference.causedBy;
import static io.rulemaker.harness.differential.KnownDifference.causedByColocation;
import static io.rulemaker.harness.differential.KnownDifference.inLines;

import java.util.List;

/** Known differences from {@code crm_simulate} in the placement of primitives and groups. */
final class PlacementDifferences {
  static final List<KnownDifference> ALL =
      List.of(
          inLines(
              "opt-in cluster: merging adds nodes (corpus: asymmetric)",
              "score - (.* allocation score on \\S+:) -INFINITY",
              (cluster, line, all) ->
                  cluster.hasProperty("symmetric-cluster", "false")
                      && all.stream()
                          .noneMatch(other -> other.startsWith("score + " + line.group(1)))),
          causedBy(
              "ties between different capacities are broken by hash table order (PL-48, PL-49)",
              "nvpair",
              (cluster, pair) ->
                  "placement-strategy".equals(pair.get("name"))
                      && !"default".equals(pair.get("value"))
                      && cluster.hasCapacityTie()),
          causedByColocation(
              "colocations are applied in configuration order, not mandatory ones first"
                  + " (PL-30; corpus: group-anticolocation-2)",
              (cluster, colocation) ->
                  !colocation.isMandatory()
                      && colocation.anyResource(cluster::hasMandatoryColocation)),
          // crm_simulate 2.1.5 does not scale preferences along a chain of finite colocations,
          // and does not propagate them through groups.
          causedByColocation(
              "chained colocations, including those of groups, are scored differently"
                  + " (corpus: coloc-dependee-should-stay, group-dependents)",
              (cluster, colocation) ->
                  colocation.hasFiniteScore() && colocation.anyDependent(cluster::hasDependents)
                      || colocation.anyDependent(cluster::isGroupWithDependents)),
          causedByColocation(
              "a mandatory colocation of a later group member does not constrain the"
                  + " first (PL-28; corpus: primitive-with-group-with-clone, coloc-group)",
              (cluster, colocation) ->
                  colocation.anyDependent(cluster::isLaterMember)
                      || colocation.anyPrimary(cluster::isEarlierMember)),
          causedByColocation(
              "a negative colocation applies even if the dependent can run on only one"
                  + " node (PL-38.1)",
              (cluster, colocation) ->
                  colocation.anyScore(score -> score < 0)
                      && colocation.anyDependent(cluster::mayRunOnOneNodeOnly)));

  private PlacementDifferences() {}
}
