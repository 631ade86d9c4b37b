package io.rulemaker.admin.status;

import static io.rulemaker.admin.common.AdminException.Kind.CONDITION_NOT_MET;

import com.google.common.base.Enums;
import com.google.common.base.Splitter;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.common.release.HostReleases;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting;
import io.rulemaker.scheduler.config.ClusterProperties;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An upgrade in progress. It is a cluster property, so that any leader of either release can
 * continue it; its form must stay the same in all releases.
 *
 * @param program the {@link Release#program} to which the services switch
 * @param nodes the nodes that were online at the beginning
 */
public record Upgrade(Phase phase, String program, List<String> nodes) {
  public static final String PROPERTY = ClusterProperties.UPGRADE;
  private static final int MAX_LISTED = 10;
  private static final String NO_MAINTENANCE =
      "maintenance mode; run 'rulemaker cluster upgrade' again";

  /** Each phase is committed before the next one begins. */
  public enum Phase {
    /** Maintenance mode takes effect. */
    PREPARE,
    /** The executors switch, while a leader can still tell them to. */
    EXECUTORS,
    /** The members and the witness switch. */
    MEMBERS
  }

  /** Returns the upgrade that a CIB records, if any. */
  public static Optional<Upgrade> of(Element cib) {
    List<String> words =
        Splitter.on(' ').splitToList(Cibs.properties(cib).getOrDefault(PROPERTY, ""));
    return Enums.getIfPresent(Phase.class, words.get(0))
        .toJavaUtil()
        .filter(phase -> words.size() > 2)
        .map(phase -> new Upgrade(phase, words.get(1), words.subList(2, words.size())));
  }

  /** Returns the value of {@link #PROPERTY}. */
  public String value() {
    return phase + " " + program + " " + String.join(" ", nodes);
  }

  /** Returns the next phase; empty after the last one. */
  public Optional<Upgrade> next() {
    return Stream.of(Phase.values())
        .skip(phase.ordinal() + 1L)
        .findFirst()
        .map(next -> new Upgrade(next, program, nodes));
  }

  /** Returns whether a service must restart now. Without maintenance mode, none may. */
  public boolean restarts(Element cib, HostReleases releases, boolean executor) {
    return phase.compareTo(executor ? Phase.EXECUTORS : Phase.MEMBERS) >= 0
        && releases.mustSwitchFor(program)
        && isInMaintenance(cib);
  }

  /** Throws {@code AdminException} if a configuration would stall an upgrade in progress. */
  public static void requireMaintenance(Element cib, Element configuration) {
    if (of(cib).isEmpty() || !isInMaintenance(cib)) {
      return;
    }
    Element changed = Cibs.with(cib, configuration);
    if (of(changed).isPresent() && !isInMaintenance(changed)) {
      throw CONDITION_NOT_MET.exception(
          "Cannot end maintenance mode, nothing was changed: an upgrade is in progress. Wait for it"
              + " with 'rulemaker cluster upgrade', or end it with --abandon.");
    }
  }

  public static boolean isInMaintenance(Element cib) {
    return ClusterProperties.of(cib, Cibs.nowSeconds()).options().maintenanceMode;
  }

  /** Returns what the current phase waits for; empty if it is complete. */
  public Optional<String> waitingFor(Reply.State state) {
    if (state.leader() == null || !state.quorate()) {
      return Optional.of("a quorum");
    } else if (phase != Phase.MEMBERS && !isInMaintenance(state.cib())) {
      return Optional.of(NO_MAINTENANCE);
    }
    ClusterReleases releases = ClusterReleases.of(state);
    List<String> configured = Cibs.nodeNames(state.cib());
    List<String> late =
        nodes.stream()
            .filter(configured::contains)
            .filter(node -> !isReady(NodeState.of(state.cib(), node), releases.nodes().get(node)))
            .toList();
    if (!late.isEmpty() && !isInMaintenance(state.cib())) {
      return Optional.of(NO_MAINTENANCE);
    } else if (!late.isEmpty()) {
      return Optional.of(names(late) + (phase == Phase.PREPARE ? " to be online" : " to restart"));
    } else if (phase == Phase.MEMBERS && !isWitnessReady(state, releases)) {
      return Optional.of("the witness to restart and vote");
    }
    return state.settled() ? Optional.empty() : Optional.of("the pending actions");
  }

  private boolean isReady(NodeState node, @Nullable HostReleases releases) {
    boolean switched = node.hasJoined() && releases != null && !releases.mustSwitchFor(program);
    return switch (phase) {
      case PREPARE -> node.hasJoined();
      // An executor of the new release may be unable to join the members of the old one.
      case EXECUTORS -> switched || !node.isExecutor() || !node.hasJoined();
      case MEMBERS -> switched;
    };
  }

  private boolean isWitnessReady(Reply.State state, ClusterReleases releases) {
    Voting.WitnessVerdict verdict = state.voting().witness();
    return verdict == null
        || (verdict == Voting.WitnessVerdict.WOULD_GRANT
            && releases
                .witness()
                .filter(each -> !each.releases().mustSwitchFor(program))
                .isPresent());
  }

  /** Lists hosts for an operator. */
  public static String names(List<String> hosts) {
    int more = hosts.size() - MAX_LISTED;
    return more > 0
        ? String.join(", ", hosts.subList(0, MAX_LISTED)) + " and " + more + " more"
        : String.join(", ", hosts);
  }
}
