package io.rulemaker.harness.sim;

import static io.rulemaker.harness.sim.ServiceTruth.State.DOWN;
import static io.rulemaker.harness.sim.ServiceTruth.State.UP;

import io.rulemaker.analysis.history.IncidentFinder;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incident.Outage;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.RunPeriod;
import io.rulemaker.harness.sim.ServiceTruth.Period;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scenarios.virtual.InvariantViolation;
import io.rulemaker.scenarios.virtual.SimulatedMachine;
import io.rulemaker.scenarios.virtual.SimulatedService;
import io.rulemaker.scenarios.virtual.VirtualCluster;
import java.util.List;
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
  private final TreeSet<Long> segmentsMs = new TreeSet<>();
  private final TreeSet<Long> confirmedMs = new TreeSet<>();
  private TimelineBuilder builder;
  private SimulatedService service;
  private Reply.Recorded position;
  private long requests;
  private long askedMs = -1;
  private long detectionMs;
  private long skewMs;
  private boolean clockStepped;

  DowntimeChecker(VirtualCluster cluster, ServiceTruth truth, SimulatedMachine observer) {
    this.cluster = cluster;
    this.truth = truth;
    this.observer = observer;
    this.builder = new TimelineBuilder(cluster.failureTimeoutMs());
  }

  /** Polls the leader now, and again after each interval. */
  void start() {
    cluster.time().after(TimelineBuilder.POLL_INTERVAL_MS, this::start);
    detectionMs = Math.max(detectionMs, cluster.failureTimeoutMs());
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
      builder = new TimelineBuilder(service.failureTimeoutMs());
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
    builder.setFailureDetectionMs(service.failureTimeoutMs());
    for (Recording line : page.lines()) {
      builder.take(line);
      if (line instanceof Recording.SegmentBegun segment) {
        segmentsMs.add(segment.atMs());
      }
    }
    if (page.completeMs() > 0) {
      builder.confirm(page.completeMs(), page.settled());
      confirmedMs.add(cluster.time().nowMs());
    } else if (!page.lines().isEmpty()) {
      poll();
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
    Stream.of(timeline.runPeriods(), timeline.unknownPeriods(), timeline.events())
        .flatMap(List::stream)
        .forEach(entry -> cluster.trace().log("timeline", entry::toString));
    List<Outage> outages =
        IncidentFinder.in(timeline).stream().flatMap(each -> each.outages().stream()).toList();
    timeline.runPeriods().forEach(period -> checkRunPeriod(period, timeline.toMs()));
    outages.forEach(this::checkBounds);
    truth.services().forEach(name -> checkCompleteness(name, timeline, outages));
  }

  /** Checks that no service was down while the timeline shows it as running. */
  private void checkRunPeriod(RunPeriod period, long endMs) {
    long fromMs = period.fromMs() + skewMs;
    long toMs = Math.min(period.toMs(), endMs) - skewMs;
    long downMs = truth.totalMs(period.service(), period.node(), DOWN, fromMs, toMs);
    if (truth.services().contains(period.service()) && downMs > detectionMs + skewMs) {
      throw violation(period, "was down for " + downMs + " ms", period.fromMs(), toMs);
    }
  }

  /**
   * Checks that the real downtime is within the reported bounds, and that the upper bound is not
   * inflated.
   */
  private void checkBounds(Outage outage) {
    if (!truth.services().contains(outage.service())) {
      return; // Connections to executors are not simulated as services.
    }
    long toMs = outage.fromMs() + outage.durationMs();
    long upMs = truth.totalMs(outage.service(), null, UP, outage.fromMs(), toMs);
    if (outage.durationMs() - upMs < outage.minDurationMs() - toleranceMs()) {
      throw violation(outage, "was up for " + upMs + " ms of that", outage.fromMs(), toMs);
    }
    cluster.all().forEach(machine -> checkNotInvented(outage, machine.name()));
  }

  /**
   * Checks that no reported outage covers a time at which the cluster could have known that the
   * service was running.
   */
  private void checkNotInvented(Outage outage, String node) {
    long fromMs = outage.fromMs();
    long toMs = fromMs + outage.durationMs();
    long marginMs = toleranceMs() + TimelineBuilder.POLL_INTERVAL_MS;
    long roleChangedMs = truth.roleChangedMs(outage.service(), node, toMs + marginMs);
    if (truth.wasDoubted(outage.service(), node, fromMs - marginMs, toMs + marginMs)
        || (roleChangedMs > toMs - marginMs && wasMissed(roleChangedMs))) {
      return;
    }
    for (Period real : truth.periods(outage.service(), node, fromMs - marginMs, toMs + marginMs)) {
      long upMs = Math.min(real.toMs(), toMs) - Math.max(real.fromMs(), fromMs);
      boolean began = real.fromMs() > fromMs - marginMs;
      boolean ended = real.toMs() < toMs + marginMs;
      // The operation history has only the last operation, and a lost node reports nothing.
      boolean missedStart =
          began
              && (hasGap(real.fromMs() - marginMs, toMs + marginMs)
                  || truth.resumedMs(node, toMs + skewMs) > real.fromMs());
      boolean followed =
          ended
              ? wasObserved(fromMs - marginMs, real.toMs())
              : node.equals(outage.to()) && !lostHistory(node, toMs);
      if (real.state() == UP && upMs > marginMs && !missedStart && followed) {
        throw violation(outage, "ran on " + node + " for " + upMs + " ms of that", fromMs, toMs);
      }
    }
  }

  /**
   * Returns whether a node is an executor whose result arrived during a gap in the recording. An
   * executor keeps no history, so nothing shows what it ran before that result.
   */
  private boolean lostHistory(String node, long resultMs) {
    return !cluster.machine(node).votes() && wasMissed(resultMs);
  }

  /**
   * Returns whether all nodes were connected throughout a period, and the leader was responsive at
   * its end. A leader that has just resumed needs one failure timeout to notice earlier failures.
   */
  private boolean wasObserved(long fromMs, long toMs) {
    return truth.wasConnected(fromMs, toMs)
        && wasConfirmedJustBefore(toMs)
        && wasConfirmedJustBefore(toMs - detectionMs);
  }

  private boolean wasConfirmedJustBefore(long atMs) {
    return !confirmedMs.subSet(atMs - TimelineBuilder.POLL_INTERVAL_MS, atMs).isEmpty();
  }

  /**
   * Returns whether the recording has a gap at the given time, that is, whether it resumes only
   * with a new segment.
   */
  private boolean wasMissed(long atMs) {
    Long confirmed = confirmedMs.ceiling(atMs);
    return confirmed == null || hasGap(atMs - skewMs, confirmed + skewMs + 1);
  }

  private boolean hasGap(long fromMs, long toMs) {
    return !segmentsMs.subSet(fromMs, toMs).isEmpty();
  }

  /**
   * Checks that an incident covers each long outage of a service that was running and is still
   * required.
   */
  private void checkCompleteness(String name, Timeline timeline, List<Outage> outages) {
    for (Period real : truth.periods(name, null, timeline.fromMs(), timeline.toMs())) {
      if (real.state() != DOWN || real.ms() <= Incident.QUIET_MS + toleranceMs()) {
        continue;
      }
      long middleMs = (real.fromMs() + real.toMs()) / 2;
      RunPeriod last =
          timeline.runPeriods().stream()
              .filter(period -> period.service().equals(name) && period.fromMs() < middleMs)
              .reduce((one, other) -> one.toMs() > other.toMs() ? one : other)
              .orElse(null);
      if (last == null || last.neededMs() < real.toMs() + toleranceMs()) {
        continue;
      }
      long reportedMs =
          outages.stream()
              .filter(each -> each.service().equals(name) && each.fromMs() < real.toMs())
              .filter(each -> each.fromMs() + each.durationMs() > real.fromMs())
              .mapToLong(Outage::durationMs)
              .sum();
      if (reportedMs < real.ms() - toleranceMs()) {
        String what = "an outage of " + name + " of at most " + reportedMs + " ms";
        throw violation(what, "was down for " + real.ms() + " ms", real.fromMs(), real.toMs());
      }
    }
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
