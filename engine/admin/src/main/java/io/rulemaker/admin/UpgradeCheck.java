package io.rulemaker.admin;

import static java.util.stream.Collectors.toSet;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.ClusterReleases;
import io.rulemaker.admin.status.HealthVerdict;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.admin.status.Upgrade;
import io.rulemaker.common.release.HostReleases;
import io.rulemaker.common.release.WitnessReleases;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the reasons not to begin an upgrade. */
record UpgradeCheck(Reply.State state, ClusterReleases releases) {
  /** Returns the reasons for which an upgrade would split the cluster or end nowhere. */
  List<String> obstacles() {
    List<String> obstacles = new ArrayList<>();
    List<String> silent =
        onlineNodes().stream().filter(node -> !releases.nodes().containsKey(node)).toList();
    if (!silent.isEmpty()) {
      obstacles.add(
          "no release is reported by %s; to upgrade from 0.4 or earlier, see docs/how-to/upgrade.md"
              .formatted(Upgrade.names(silent)));
    }
    if (programs().size() > 1) {
      obstacles.add(
          "the hosts have different packages, so install the same one everywhere: "
              + String.join("; ", releases.lines()));
    }
    if (UnconfirmedChange.of(state.cib()).isPresent()) {
      obstacles.add("a change is not confirmed; confirm it or undo it");
    }
    return obstacles;
  }

  /** Returns the reasons that an operator may overrule. */
  List<String> risks() {
    List<String> risks = new ArrayList<>();
    List<String> offline = new ArrayList<>(Cibs.nodeNames(state.cib()));
    offline.removeAll(onlineNodes());
    if (!offline.isEmpty()) {
      risks.add(
          "%s would keep the old release, and may be unable to join until you run 'rulemaker cluster upgrade --local' there"
              .formatted(Upgrade.names(offline)));
    }
    Voting.WitnessVerdict witness = state.voting().witness();
    if (witness != null
        && (witness != Voting.WitnessVerdict.WOULD_GRANT || releases.witness().isEmpty())) {
      risks.add("the witness does not answer, or reports no release");
    }
    releases
        .witness()
        .filter(each -> each.shared() && changesProgram(each.releases()))
        .ifPresent(
            each ->
                risks.add(
                    "the witness serves other clusters, which may lose its vote until you upgrade them too"));
    StatusView.of(state).health().problems().stream()
        .filter(problem -> problem.severity() == HealthVerdict.Severity.ERROR)
        .filter(problem -> offline.isEmpty() || !problem.kind().equals("offline"))
        .forEach(problem -> risks.add("the cluster is not healthy: " + problem.message()));
    return risks;
  }

  private static boolean changesProgram(HostReleases host) {
    return !host.running().program().equals(host.installed().program());
  }

  List<String> onlineNodes() {
    return NodeState.all(state.cib()).stream()
        .filter(NodeState::hasJoined)
        .map(NodeState::name)
        .toList();
  }

  /** Returns the installed programs of the hosts that would take part. */
  Set<String> programs() {
    return participants().map(each -> each.installed().program()).collect(toSet());
  }

  boolean isCurrent() {
    return participants().allMatch(HostReleases::isCurrent);
  }

  private Stream<HostReleases> participants() {
    return Stream.concat(
        onlineNodes().stream().map(releases.nodes()::get).filter(Objects::nonNull),
        releases.witness().stream().map(WitnessReleases::releases));
  }
}
