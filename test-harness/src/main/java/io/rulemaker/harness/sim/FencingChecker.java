package io.rulemaker.harness.sim;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Incarnation;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.Reply;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks that a watchdog has reset its node when its fencing succeeds, that a fenced instance stays
 * out, and that no later instance counts as fenced.
 */
final class FencingChecker implements Watcher {
  /** How long a leader takes to publish the result of a fencing, in ms. */
  private static final long PUBLICATION_MS = 20;

  private final VirtualCluster cluster;

  /** The last leader with quorum that has admitted each instance. */
  private final Map<String, SimulatedService> admitted = new HashMap<>();

  /** The term in which it did. */
  private final Map<String, Long> admissionTerms = new HashMap<>();

  /** The newest instance of each node when it was last fenced. */
  private final Map<String, SimulatedService> lastFenced = new HashMap<>();

  /** When each node last lost power, in ms. */
  private final Map<String, Long> poweredOffMs = new HashMap<>();

  /** When each leader was last without quorum, in ms. */
  private final Map<SimulatedService, Long> inquorateMs = new HashMap<>();

  private final List<Fencing> pending = new ArrayList<>();

  /** The fencings that a leader with quorum reports as done, although their target still runs. */
  private final List<Fencing> survived = new ArrayList<>();

  /**
   * The fencings after which their leader has activated a resource, so that they must be committed.
   */
  private final Set<Fencing> reliedUpon = new HashSet<>();

  /**
   * A fencing. {@code wasAdmitted} is false for an instance that its leader cannot know: one that
   * had only just started, or that was admitted only in another term and without a commit.
   */
  private record Fencing(
      SimulatedService leader,
      Effect.FenceNode action,
      SimulatedService target,
      boolean wasAdmitted,
      boolean wasOn,
      long beganMs) {}

  FencingChecker(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void fencing(SimulatedService fencer, Effect.FenceNode action) {
    SimulatedMachine machine = cluster.machine(action.request().target());
    SimulatedService target = machine.service();
    if (action.request().unfences()
        && action.key().transition() > 0
        && fencer.leads()
        && reliedUpon.stream().anyMatch(each -> each.target() == target && target.alive())) {
      throw new InvariantViolation(
          "%s unfenced %s, whose resources were recovered elsewhere"
              .formatted(fencer.instance(), target.instance()));
    }
    if (fencer.leads() && target != null && target != fencer && !action.request().unfences()) {
      pending.add(
          new Fencing(
              fencer,
              action,
              target,
              admissionTerms.getOrDefault(target.instance(), 0L) == action.term()
                  || isRecorded(target, fencer),
              machine.isOn(),
              cluster.time().nowMs()));
    }
  }

  private static boolean isRecorded(SimulatedService target, SimulatedService leader) {
    NodeRecords records = NodeRecords.of(leader.machine().disk().durable().cib());
    return target.instance().equals(records.get(target.node()).instance());
  }

  @Override
  public void poweredOff(String node) {
    poweredOffMs.put(node, cluster.time().nowMs());
  }

  @Override
  public void fenced(String node) {
    lastFenced.put(node, cluster.machine(node).service());
  }

  @Override
  public void stepped(String node, MemberInput input) {
    if (input instanceof MemberInput.LocalEvent local
        && local.event() instanceof Event.FencingFinished end
        && end.confirmsTargetDown()) {
      pending.stream()
          .filter(each -> each.action().request() == end.request())
          .forEach(each -> checkSuccess(each, end.result().byWatchdog()));
    }
  }

  /** The leader may reject the result of its fencer, so only what it then reports counts. */
  private void checkSuccess(Fencing fencing, boolean byWatchdog) {
    String node = fencing.target().node();
    Set<String> running = RunQueries.servicesOn(cluster.actualState(), node);
    boolean stayedOn = fencing.wasOn() && poweredOffMs.getOrDefault(node, 0L) < fencing.beganMs();
    boolean lostQuorum = inquorateMs.getOrDefault(fencing.leader(), 0L) > fencing.beganMs();
    Consumer<Reply> check =
        reply -> {
          if (reply instanceof Reply.State state
              && state.term() == fencing.action().term()
              && reportsSuccess(state, node, byWatchdog)) {
            if (byWatchdog && lostQuorum) {
              throw new InvariantViolation(
                  "the watchdog fencing of %s succeeded although the leader had lost quorum"
                      .formatted(node));
            } else if (byWatchdog && stayedOn && !running.isEmpty()) {
              throw new InvariantViolation(
                  "the watchdog fencing of %s succeeded while it was still running %s"
                      .formatted(node, running));
            } else if (!byWatchdog && fencing.wasAdmitted() && state.quorate()) {
              survived.add(fencing);
            }
          }
        };
    cluster.time().after(PUBLICATION_MS, () -> fencing.leader().ask(new Command.Query(), check));
  }

  private static boolean reportsSuccess(Reply.State state, String node, boolean byWatchdog) {
    return state.fencings().stream()
        .filter(each -> each.target().equals(node))
        .reduce((earlier, later) -> later)
        .filter(last -> (last.watchdogWait() != null) == byWatchdog)
        .filter(
            last ->
                last.outcome().equals("done") && !last.detail().contains("repeats it if necessary"))
        .isPresent();
  }

  @Override
  public void sent(SimulatedService service, Message message) {
    if (message instanceof MemberMessage.Heartbeat heartbeat && heartbeat.quorate()) {
      admitted.put(service.instance(), service);
      checkAdmitted(service, heartbeat.term(), heartbeat.respondedMs().keySet());
    } else if (message instanceof MemberMessage.Heartbeat && !RunQueries.claimsQuorum(service)) {
      inquorateMs.put(service, cluster.time().nowMs());
    } else if (message instanceof Effect.PerformOperation action && action.request().activates()) {
      survived.stream()
          .filter(each -> each.action().term() == action.term())
          .forEach(reliedUpon::add);
    } else if (message instanceof MemberMessage.RegisterExecutorResponse response) {
      checkAdmitted(service, response.term(), Set.of(response.instance()));
    } else if (message instanceof MemberMessage.FencedInstance fenced) {
      SimulatedService current = cluster.machine(fenced.node()).service();
      if (current != null
          && current.instance().equals(fenced.instance())
          && !continuesFencedIncarnation(current)) {
        throw new InvariantViolation(
            "%s declared %s fenced, which started after the fencing"
                .formatted(service.instance(), fenced.instance()));
      }
    }
  }

  private boolean continuesFencedIncarnation(SimulatedService service) {
    SimulatedService fenced = lastFenced.get(service.node());
    return fenced != null
        && Incarnation.of(fenced.instance()).equals(Incarnation.of(service.instance()));
  }

  private void checkAdmitted(SimulatedService leader, long term, Set<String> instances) {
    if (survived.stream().anyMatch(each -> each.target() == leader)) {
      // With two_node, it cannot learn whom its peer has fenced. It must only not unfence them.
      return;
    }
    for (Fencing fencing : survived) {
      SimulatedService target = fencing.target();
      if (instances.contains(target.instance())
          && target != leader
          && target.alive()
          && (fencing.leader() == leader || reliedUpon.contains(fencing))
          && term >= fencing.action().term()) {
        boolean own =
            admitted.get(target.instance()) == leader
                && fencing.leader() == leader
                && inquorateMs.getOrDefault(leader, 0L) < fencing.beganMs();
        String history = own ? "that it had removed itself" : "of an earlier quorum";
        throw new InvariantViolation(
            "%s admitted %s, a fenced instance %s"
                .formatted(leader.instance(), target.instance(), history));
      }
    }
    instances.forEach(instance -> admitted.put(instance, leader));
    instances.forEach(instance -> admissionTerms.put(instance, term));
  }
}
