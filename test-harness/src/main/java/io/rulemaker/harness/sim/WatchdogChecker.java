package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.fencing.watchdog.WatchdogState;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the promise on which watchdog fencing relies: one wait after a member last had standing,
 * it runs no resource. A fencing could have begun at that moment, so the promise must hold even if
 * none did.
 */
final class WatchdogChecker implements Watcher {
  private final VirtualCluster cluster;

  /** The timeout of each armed watchdog, in ms. */
  private final Map<String, Long> timeoutsMs = new HashMap<>();

  /** The time by which each member that has promised a reset must run no resource, in ms. */
  private final Map<String, Long> deadlinesMs = new TreeMap<>();

  WatchdogChecker(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void stepped(String node, MemberInput input) {
    if (input instanceof MemberInput.WatchdogArmed armed) {
      timeoutsMs.put(node, armed.timeoutMs());
      if (armed.timeoutMs() == 0 && deadlinesMs.containsKey(node) && isReleased(node)) {
        deadlinesMs.remove(node); // A leader can fail before its heartbeat reports the release.
      }
    } else if (input instanceof MemberInput.ResourcesInherited && runningOn(node).isEmpty()) {
      deadlinesMs.remove(node); // A new service that has nothing to protect disarms the device.
    } else if (isVote(input) && deadlinesMs.containsKey(node)) {
      extend(node, cluster.machine(node).service().lossDetection());
    } else if (input instanceof MemberInput.Stored && deadlinesMs.containsKey(node)) {
      cluster
          .machine(node)
          .power()
          .after(LossDetection.WATCHDOG_FEED_INTERVAL_MS, () -> checkDeadline(node));
    } else if (input instanceof MemberInput.MessageReceived received
        && received.message() instanceof MemberMessage.Heartbeat heartbeat
        && heartbeat.followers().contains(node)) {
      observe(node, heartbeat);
    }
  }

  @Override
  public void sent(SimulatedService service, Message message) {
    if (message instanceof MemberMessage.Heartbeat heartbeat) {
      observe(service.node(), heartbeat);
    } else if (message instanceof Effect.PerformOperation action
        && RunQueries.claimsQuorum(service)
        && deadlinesMs.containsKey(action.node())) {
      // A leader that gains quorum dispatches actions before its next heartbeat.
      if (action.request().type().isActivating()) {
        extend(action.node(), service.lossDetection());
      }
    }
  }

  /** A vote can give a leader standing before its next heartbeat. */
  private static boolean isVote(MemberInput input) {
    return (input instanceof MemberInput.WitnessResponded witness
            && witness.response().refusal() == null)
        || (input instanceof MemberInput.MessageReceived received
            && received.message() instanceof MemberMessage.FetchResponse);
  }

  private void observe(String node, MemberMessage.Heartbeat heartbeat) {
    long deviceMs = timeoutsMs.getOrDefault(node, 0L);
    if (heartbeat.watchdogsReleased() || deviceMs == 0) {
      deadlinesMs.remove(node);
    } else if (heartbeat.quorate()
        && !heartbeat.fencingTargets().contains(node)
        && (deadlinesMs.containsKey(node) || isPromisedOn(cluster.machine(node), node))) {
      extend(node, heartbeat.lossDetection());
    }
  }

  private void extend(String node, LossDetection timeout) {
    // The shorter wait, because no other leader can prolong this standing; plus 1% of clock drift.
    long waitMs = timeout.watchdogWaitMs(timeoutsMs.get(node), /* witnessPair= */ true) * 101 / 100;
    deadlinesMs.merge(node, cluster.time().nowMs() + waitMs, Math::max);
  }

  /**
   * A configuration on a member's own disk must not end its promise, because it may never be
   * committed.
   */
  private void checkDeadline(String node) {
    SimulatedMachine machine = cluster.machine(node);
    Element cib = machine.disk().durable().cib();
    boolean feedsForever =
        machine
            .watchdog()
            .load()
            .filter(state -> state.feedUntilMs() == WatchdogState.NO_DEADLINE)
            .isPresent();
    if (feedsForever
        && deadlinesMs.containsKey(node)
        && (!usesWatchdogs(cib) || lacksWitnessOfTwoNodes(cib))
        && !mayBeReleased(machine, cib)) {
      throw new InvariantViolation(
          node + " gave up its watchdog deadline before a leader released it");
    }
  }

  private boolean lacksWitnessOfTwoNodes(Element cib) {
    return cluster.quorum().twoNode() && CibQueries.property(cib, "witness") == null;
  }

  private boolean isReleased(String node) {
    Element cib = cluster.machine(node).disk().durable().cib();
    return !usesWatchdogs(cib) && mayBeReleased(cluster.machine(node), cib);
  }

  /** Returns whether a quorum has stored the end of a promise. A lone member uses the witness. */
  private boolean mayBeReleased(SimulatedMachine member, Element cib) {
    boolean alone =
        cluster.machines().stream().anyMatch(other -> !member.service().sees(other.name()));
    return new QuorumOracle(
            cluster,
            voter ->
                voter.startsWith(QuorumOracle.WITNESS)
                    ? alone
                    : !isPromisedOn(cluster.machine(voter), member.name()))
        .hasJointQuorum(cib);
  }

  private static boolean usesWatchdogs(Element cib) {
    return new WatchdogOptions(name -> CibQueries.property(cib, name)).isActive();
  }

  private static boolean isPromisedOn(SimulatedMachine member, String node) {
    MemberDocument stored = member.disk().durable();
    return stored != null
        && NodeRecords.of(stored.cib()).get(node).watchdog() != null
        && usesWatchdogs(stored.cib());
  }

  @Override
  public void poweredOff(String node) {
    deadlinesMs.remove(node);
    timeoutsMs.remove(node);
  }

  @Override
  public void left(String node, MemberOutput.Leave leave) {
    if (leave.released()) {
      if (!runningOn(node).isEmpty() && isInNewest(cluster.machines().stream(), node)) {
        throw new InvariantViolation(
            "%s disarmed the watchdog that it has promised, and still runs %s"
                .formatted(node, runningOn(node)));
      }
      poweredOff(node);
    }
  }

  @Override
  public void check() {
    deadlinesMs.forEach(
        (node, deadlineMs) -> {
          if (cluster.time().nowMs() > deadlineMs) {
            checkIdle(node);
          }
        });
  }

  private Set<String> runningOn(String node) {
    return RunQueries.servicesOn(cluster.actualState(), node);
  }

  private void checkIdle(String node) {
    Set<String> running = runningOn(node);
    if (!running.isEmpty()
        && isInNewest(
            cluster.machines().stream().filter(other -> !other.name().equals(node)), node)) {
      throw new InvariantViolation(
          "%s still runs %s one watchdog wait after it lost its quorum".formatted(node, running));
    }
  }

  /** Returns whether the newest configuration of some members contains a node's promise. */
  private static boolean isInNewest(Stream<SimulatedMachine> members, String node) {
    return members
        .map(other -> other.disk().durable())
        .filter(Objects::nonNull)
        .max(Comparator.comparing(ConfigurationVersion::of))
        .filter(newest -> NodeRecords.of(newest.cib()).get(node).watchdog() != null)
        .isPresent();
  }
}
