package io.rulemaker.harness.sim;

import static io.rulemaker.harness.sim.ServiceTruth.State.DOWN;
import static io.rulemaker.harness.sim.ServiceTruth.State.UP;

import io.rulemaker.analysis.history.IncidentFinder;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incident.Interruption;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.RunPeriod;
import io.rulemaker.harness.sim.ServiceTruth.Period;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Records the timeline on one member, as the node service does, and compares the timeline and its
 * incidents with the actual state. The README of this module lists the exemptions.
 */
final class DowntimeChecker {
  private static final long RESPONSE_TIMEOUT_MS = 10_000;

  private final VirtualCluster cluster;
  private final ServiceTruth truth;
  private final SimulatedMachine observer;
  private final boolean fencing;
  private final TreeSet<Long> segmentsMs = new TreeSet<>();
  private final TreeSet<Long> confirmedMs = new TreeSet<>();
  private final Set<Long> recordedTerms = new HashSet<>();

  /** Whether the recorded leader had quorum, over time. */
  private final TreeMap<Long, Boolean> quorate = new TreeMap<>();

  private TimelineBuilder builder;
  private SimulatedService service;
  private Reply.Recorded position;
  private long requests;
  private long askedMs = -1;
  private long detectionMs;
  private long skewMs;
  private boolean clockStepped;

  DowntimeChecker(
      VirtualCluster cluster, ServiceTruth truth, SimulatedMachine observer, boolean fencing) {
    this.cluster = cluster;
    this.truth = truth;
    this.observer = observer;
    this.fencing = fencing;
    this.builder = new TimelineBuilder(cluster.lossDetectionMs());
  }

  /** Polls the leader now, and again after each interval. */
  void start() {
    cluster.time().after(TimelineBuilder.POLL_INTERVAL_MS, this::start);
    detectionMs = Math.max(detectionMs, cluster.lossDetectionMs());
    for (SimulatedMachine machine : cluster.all()) {
      clockStepped |= machine.wallMs() != machine.nowMs();
      skewMs = Math.max(skewMs, Math.abs(machine.nowMs() - cluster.time().nowMs()));
    }
    if (!observer.serves()) {
      return;
    }
    if (service != observer.service()) {
      restart();
    }
    if (askedMs < 0 || cluster.time().nowMs() - askedMs > RESPONSE_TIMEOUT_MS) {
      poll();
    }
  }

  /**
   * Switches to a new builder that has only the data that a restarted service would read from disk.
   */
  private void restart() {
    service = observer.service();
    position = new Reply.Recorded("", 0, 0, List.of(), false, 0);
    askedMs = -1;
    long fromMs = builder.build().fromMs();
    if (fromMs >= 0) {
      Timeline saved = builder.checkpoint(fromMs);
      builder = new TimelineBuilder(service.lossDetection().ms());
      builder.resume(saved);
    }
  }

  private void poll() {
    long request = ++requests;
    askedMs = cluster.time().nowMs();
    service.ask(
        new Command.GetRecording(position.term(), position.last(), /* fencingOnly= */ true),
        reply -> {
          if (request == requests) {
            askedMs = -1;
            if (reply instanceof Reply.Recorded page) {
              take(page);
            }
          }
        });
  }

  private void take(Reply.Recorded page) {
    position = page;
    if (cluster.quorum().twoNode() && hasRival(page.leader())) {
      segmentsMs.add(cluster.time().nowMs()); // It does not learn what the other leader starts.
    }
    builder.setFailureDetectionMs(service.lossDetection().ms());
    for (Recording line : page.lines()) {
      builder.take(line);
      if (line instanceof Recording.SegmentBegun segment) {
        segmentsMs.add(segment.atMs());
        recordedTerms.add(segment.controller().term());
        quorate.put(segment.atMs(), Booleans.isTrue(segment.cib().get("have-quorum")));
      } else if (line instanceof Recording.StepTaken step) {
        step.events().forEach(event -> recordQuorum(step.atMs(), event));
      }
    }
    if (page.completeMs() > 0) {
      builder.confirm(page.completeMs());
      confirmedMs.add(cluster.time().nowMs());
    } else if (!page.lines().isEmpty()) {
      poll();
    }
  }

  /** Returns whether another member leads too, and need not fence this one, or already has. */
  private boolean hasRival(String leader) {
    return (!fencing || !cluster.actualState().canWrite(leader))
        && cluster.machines().stream()
            .anyMatch(
                each -> !each.name().equals(leader) && each.serves() && each.service().leads());
  }

  private void recordQuorum(long atMs, Event event) {
    if (event instanceof Event.MembershipChanged change
        && change.quorate() != quorate.lastEntry().getValue()) {
      quorate.put(atMs, change.quorate());
    }
  }

  /** Checks the history recorded so far. The cluster must have converged. */
  void inspect() {
    if (service == null) {
      return; // The checker was not started.
    }
    cluster.pass(2 * TimelineBuilder.POLL_INTERVAL_MS);
    Timeline timeline = builder.build().until(builder.completeMs());
    if (clockStepped || timeline.fromMs() < 0) {
      return;
    }
    Stream.of(timeline.runPeriods(), timeline.events())
        .flatMap(List::stream)
        .forEach(entry -> cluster.trace().log("timeline", entry::toString));
    List<Interruption> outages =
        IncidentFinder.in(timeline).stream().flatMap(each -> each.outages().stream()).toList();
    outages.stream()
        .filter(each -> !endsOnLostNode(each, timeline))
        .forEach(this::checkNotInvented);
    truth.services().forEach(name -> checkNotMissed(name, timeline, outages));
  }

  /**
   * Returns whether the member's last observation was that a service's node is lost, in a cluster
   * without fencing. The member could not know whether the service kept running there.
   */
  private boolean endsOnLostNode(Interruption outage, Timeline timeline) {
    return !fencing
        && outage.ongoing()
        && !observer.serves()
        && timeline.events().stream()
            .filter(event -> event.subject().equals(outage.from()))
            .reduce((earlier, later) -> later)
            .filter(event -> event.code() == Timeline.Code.NODE_LOST)
            .isPresent();
  }

  /** Checks that the service of a reported outage was down, and still is if that is reported. */
  private void checkNotInvented(Interruption outage) {
    long fromMs = (outage.ongoing() ? outage.endMs() : outage.confirmedMs()) - toleranceMs();
    // The last observation is part of the outage, which may have begun in the same millisecond.
    long toMs = outage.endMs() + skewMs + (outage.to().equals(Incident.UNOBSERVED) ? 1 : 0);
    // Without fencing, the cluster recovers a service that may still be running on a lost node.
    String node = fencing || outage.ongoing() ? null : outage.to();
    if (truth.totalMs(outage.service(), node, UP, fromMs, toMs) == toMs - fromMs) {
      throw violation(outage, "was running", fromMs, toMs);
    }
  }

  /**
   * Checks that each long outage of a service that was running and is still required is reported.
   * If the member could not observe it, the service must at least not be shown as running.
   */
  private void checkNotMissed(String name, Timeline timeline, List<Interruption> outages) {
    for (Period real : truth.periods(name, null, timeline.fromMs(), timeline.toMs())) {
      if (real.state() != DOWN || real.ms() <= Incident.QUIET_MS + toleranceMs()) {
        continue;
      }
      long fromMs = real.fromMs() - toleranceMs();
      long toMs = real.toMs() + toleranceMs();
      RunPeriod last =
          timeline.runPeriods().stream()
              .filter(
                  period ->
                      period.service().equals(name) && period.fromMs() < real.fromMs() + skewMs)
              .max(Comparator.comparingLong(RunPeriod::toMs))
              .orElse(null);
      if (last == null || last.neededMs() < toMs) {
        continue;
      }
      if (last.toMs() > toMs) {
        throw violation(last, "was down", real.fromMs(), real.toMs());
      }
      Stream<Interruption> unknown =
          truth.wasUnverifiable(name, real)
              ? IncidentFinder.in(timeline).stream().flatMap(each -> each.unknown().stream())
              : Stream.empty();
      boolean reported =
          Stream.concat(outages.stream(), unknown)
              .filter(each -> each.service().equals(name))
              .anyMatch(each -> each.confirmedMs() < toMs && each.endMs() > fromMs);
      if (!reported && (wasObserved(fromMs, toMs) || sawRecovery(name, real, timeline.toMs()))) {
        throw violation("no outage of " + name, "was down", real.fromMs(), real.toMs());
      }
    }
  }

  /** Returns whether the member observed an operation that ended a real outage and proves it. */
  private boolean sawRecovery(String name, Period outage, long endMs) {
    List<Period> next = truth.periods(name, null, outage.toMs(), endMs);
    return next.size() > 1
        && next.get(1).state() == UP
        && !truth.wasUnverifiable(name, outage)
        && truth.recoveryTerm(name, outage).map(recordedTerms::contains).orElse(true)
        && wasObserved(outage.toMs() - skewMs, next.get(1).fromMs() + toleranceMs());
  }

  /** Returns whether the member followed one leader with quorum throughout a period. */
  private boolean wasObserved(long fromMs, long toMs) {
    Long confirmed = confirmedMs.ceiling(toMs);
    Map.Entry<Long, Boolean> quorum = quorate.floorEntry(toMs);
    return confirmed != null
        && segmentsMs.subSet(fromMs, confirmed + skewMs + 1).isEmpty()
        && quorum != null
        && quorum.getValue()
        && quorum.getKey() <= fromMs;
  }

  /** Returns one detection interval, plus the clock error at both ends of a period. */
  private long toleranceMs() {
    return detectionMs + 2 * skewMs;
  }

  private InvariantViolation violation(Object reported, String real, long fromMs, long toMs) {
    return new InvariantViolation(
        "%s reports %s from %d to %d ms, but the service %s"
            .formatted(
                observer.name(),
                reported,
                fromMs - SimulationRun.START_MS,
                toMs - SimulationRun.START_MS,
                real));
  }
}
