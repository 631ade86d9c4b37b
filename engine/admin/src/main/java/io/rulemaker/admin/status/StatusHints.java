package io.rulemaker.admin.status;

import io.rulemaker.controller.Members;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.summary.OperatorHints;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes the problems that require operator action, each with its remedy. */
record StatusHints(Reply.State state, Cluster cluster) {
  List<String> all() {
    List<String> hints = problems();
    if (brokerHint().isEmpty()) {
      quorumHint().ifPresent(hints::add);
    }
    hints.addAll(failedFencingHints());
    UnconfirmedChange.of(state.cib()).map(StatusHints::revertHint).ifPresent(hints::add);
    return hints;
  }

  /** Returns the hints for which {@link HealthVerdict} has no problem of its own. */
  List<String> problems() {
    List<String> hints = new ArrayList<>(OperatorHints.of(cluster));
    fencingSetupHint().ifPresent(hints::add);
    brokerHint().ifPresent(hints::add);
    hints.addAll(new VotingText(state).problems());
    hints.addAll(failedDeviceHints());
    IntegrationStates.of(state, cluster.now).stream()
        .filter(each -> !each.problem().isEmpty())
        .forEach(each -> hints.add("Integration " + each.id() + " is failing: " + each.problem()));
    return hints;
  }

  /**
   * Returns a hint for a new cluster. {@link OperatorHints} covers one that has resources. A member
   * that knows no nodes has not received the configuration yet.
   */
  private Optional<String> fencingSetupHint() {
    return cluster.options().fencingEnabled
            && !cluster.fencingAvailable()
            && cluster.resources.isEmpty()
            && !cluster.nodes.isEmpty()
        ? Optional.of(
            "Fencing is not configured, so no resources will start: "
                + FenceDeviceCoverage.NO_DEVICE_REMEDY)
        : Optional.empty();
  }

  private static String revertHint(UnconfirmedChange change) {
    return "The unconfirmed change (version %s) will be reverted at %s unless you run 'rulemaker configure confirm'."
        .formatted(change.after(), Instant.ofEpochSecond(change.untilMs() / 1000));
  }

  /** Returns a hint if this node cannot use the brokers, and so knows nothing about other nodes. */
  private Optional<String> brokerHint() {
    String hint =
        "Restore access to the Kafka brokers at %s. The other nodes may be healthy, but this node"
            + " cannot see them: %s";
    return state.links().stream()
        .filter(link -> link.node().equals(PeerLink.BROKERS))
        .map(link -> hint.formatted(link.address(), link.obstacle()))
        .findFirst();
  }

  /**
   * Returns a hint that names the missing members and explains how to restore quorum, or empty if
   * no hint applies.
   */
  private Optional<String> quorumHint() {
    List<String> members =
        cluster.nodes.stream()
            .filter(node -> !node.remote)
            .map(node -> node.name)
            .sorted()
            .toList();
    String missing =
        members.stream()
            .filter(name -> !state.members().contains(name))
            .collect(Collectors.joining(", "));
    if (state.quorate() || state.leader() == null || missing.isEmpty()) {
      return Optional.empty();
    }
    if (state.links().stream().anyMatch(PeerLink::rejected)) {
      return Optional.of(
          "No quorum without %s. Fix the authentication failure that 'rulemaker cluster links' reports."
              .formatted(missing));
    }
    String advice =
        "Members with a majority of the votes must be connected. If too many are permanently lost, see 'rulemaker cluster recover --help'.";
    if (state.links().stream().anyMatch(l -> l.node().equals(PeerLink.WITNESS) && l.awaited())) {
      missing += " or the witness";
      advice =
          "If the missing members and the witness are permanently lost, see the troubleshooting guide.";
    } else if (state.voting().witness() != null && members.size() <= 2) {
      advice = "One member alone needs the vote of the witness.";
    } else if (state.voting().witness() != null && 2 * state.members().size() == members.size()) {
      advice = "Half of the members need the vote of the witness.";
    } else if (members.size() <= 2 && Members.of(state.cib()).map(Members::twoNode).orElse(true)) {
      advice =
          "If you have verified that it is powered off, run 'rulemaker fence confirm "
              + missing
              + " --force' to start its resources here.";
    }
    return Optional.of(
        "No quorum without %s. Power on the hosts that are off%s, or repair the network. %s"
            .formatted(missing, powerCheckHint(), advice));
  }

  /**
   * Returns a hint on how to check the power state of hosts, or an empty string if no fence device
   * is configured.
   */
  private String powerCheckHint() {
    return FenceVerificationHistory.hasDevice(cluster)
        ? " ('rulemaker fence check' shows their power state)"
        : "";
  }

  /** Returns a hint for each lost node whose last fencing attempt failed. */
  private List<String> failedFencingHints() {
    if (!state.quorate() && cluster.noQuorumPolicy() != QuorumPolicy.IGNORE) {
      return List.of(); // The lost nodes may be the healthy majority.
    }
    String repair =
        FenceVerificationHistory.hasDevice(cluster)
            ? "Repair the fence device (test it with 'rulemaker fence check')"
            : "Fix the cause (see 'rulemaker fence history')";
    Map<String, String> outcomes = new HashMap<>();
    state.fencings().forEach(fencing -> outcomes.put(fencing.target(), fencing.outcome()));
    List<String> hints = new ArrayList<>();
    for (Node node : cluster.nodes) {
      if (node.unclean() && !node.online() && "failed".equals(outcomes.get(node.name))) {
        hints.add(
            ("%1$s is lost and could not be fenced, so its resources cannot start elsewhere. %2$s"
                    + " and run 'rulemaker fence node %1$s'. If you have verified that the host is"
                    + " powered off, run 'rulemaker fence confirm %1$s --force' instead. If only its"
                    + " service is stopped, start it.")
                .formatted(node.name, repair));
      }
    }
    return hints;
  }

  /** Returns a hint for each node whose fence device failed and has not been verified since. */
  private List<String> failedDeviceHints() {
    Map<String, Reply.Fencing> last = new TreeMap<>();
    state.fencings().stream()
        .filter(Reply.Fencing::fellBack)
        .forEach(fencing -> last.put(fencing.target(), fencing));
    if (!last.isEmpty()) {
      Map<String, Long> verifiedAt = FenceVerificationHistory.of(state, cluster);
      last.keySet().removeIf(node -> verifiedAt.getOrDefault(node, 1L) > 0);
    }
    return last.values().stream()
        .map(
            fencing ->
                "Fencing of %s %s. Repair the failed device and run 'rulemaker fence check'."
                    .formatted(fencing.target(), fencing.detail()))
        .toList();
  }
}
