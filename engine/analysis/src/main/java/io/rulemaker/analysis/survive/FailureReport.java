package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.simulate.UnsetAttribute;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.report.SurvivalVerdict;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.scheduler.model.Cluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Determines which failures a cluster survives by simulating each one on a copy, using the real
 * scheduler.
 */
public final class FailureReport {
  /**
   * The maximum number of forecasts in a summary. The summary is sent to every member, so it must
   * stay small.
   */
  private static final int MAX_FORECASTS = 200;

  /** The maximum number of stopped services whose cause a forecast includes. */
  private static final int MAX_CAUSES = 5;

  private final PolicySet policies;
  private final Scheduler scheduler;
  private final long now;
  private final RuntimeFacts runtimeFacts;
  private final Element cib;
  private final EstimatedDurations durations;
  private final Cluster cluster;
  private final Map<String, Set<String>> services;
  private final Set<String> expendable;
  private final SurvivingVotes votes;
  private final ServiceFailures serviceFailures;
  private final FailureScenarios scenarios;

  /** The single failures by name, for comparisons with another report. */
  private final Map<String, FailureCase> failures = new HashMap<>();

  private final IndependentParts parts;
  private final Consequences consequences;
  private final String version;
  private final String basis;

  /** The nodes that are already lost and not yet fenced. */
  private final List<String> unfenced;

  /** Whether the CIB comes from a cluster whose agents have run and set their attributes. */
  private final boolean hasHistory;

  /**
   * Creates a report by simulating a copy of the cluster until it converges.
   *
   * @param cib a CIB including status; it is not modified
   * @param now the time of all scheduler runs in epoch seconds
   * @throws CibException if the CIB cannot be scheduled
   */
  public FailureReport(Element cib, long now, PolicySet policies, RuntimeFacts runtimeFacts)
      throws CibException {
    this.runtimeFacts = runtimeFacts;
    this.policies = policies;
    this.scheduler = new Scheduler(policies);
    this.now = now;
    this.cib = cib.copy();
    this.durations = new EstimatedDurations(cib, runtimeFacts);
    SchemaUpgrade.upgrade(this.cib, notice -> {});
    this.version = CibVersion.of(cib).configuration();
    this.basis = ResilienceSummary.basisOf(cib);
    BaselineSimulation baseline = new BaselineSimulation(scheduler, this.cib, now, durations);
    this.unfenced = baseline.unfencedNodes();
    this.hasHistory = baseline.hasHistory();
    this.cluster = baseline.converge();
    this.services = ServiceLocations.of(cluster);
    this.expendable = ServiceLocations.expendable(cluster);
    this.votes = new SurvivingVotes(cluster, runtimeFacts.quorum());
    this.serviceFailures = new ServiceFailures(cluster, services);
    this.scenarios = new FailureScenarios(cluster, runtimeFacts, votes, serviceFailures);
    scenarios.all().forEach(failure -> failures.put(failure.name(), failure));
    List<List<String>> disks = SharedDisks.of(cluster);
    this.consequences = new Consequences(cluster, services, serviceFailures, disks, expendable);
    Cluster placed = scheduler.schedule(new ClusterSnapshot(this.cib, now)).cluster();
    this.parts = new IndependentParts(placed, this.cib, services.keySet(), disks);
  }

  /** Returns the services that are not running even before any failure. */
  public List<String> idle() {
    return cluster.primitives().stream()
        .filter(ServiceLocations::isService)
        .map(primitive -> InstanceIds.stripInstanceNumber(primitive.id))
        .filter(name -> !services.containsKey(name))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns whether a stop of a service is no outage. Forecasts list it as degraded instead. */
  public boolean isExpendable(String service) {
    return expendable.contains(service);
  }

  /** Returns the enabled services that are already down, except for the expendable ones. */
  public List<String> down() {
    return ServiceLocations.wantedOrBlocked(cluster).stream()
        .filter(name -> !services.containsKey(name) && !isExpendable(name))
        .toList();
  }

  /**
   * The failures that a configuration change has made worse.
   *
   * @param forecasts node failures first. Each lists only the newly affected services, without
   *     those that were not running before the change.
   * @param complete false if a limit ended the search, so that there may be more
   */
  public record Regressions(List<FailureForecast> forecasts, boolean complete) {}

  /**
   * Simulates the failures that a configuration change can affect, before and after the change.
   *
   * @param before the report for the same cluster at the same time, without the change
   * @param limit the maximum number of failures to simulate
   * @param inTime checked before each failure; once it returns {@code false}, the remaining
   *     failures are skipped
   */
  public Regressions findRegressions(FailureReport before, int limit, BooleanSupplier inTime) {

    List<FailureForecast> worse = new ArrayList<>();
    int simulated = 0;
    for (FailureCase failure : scenarios.all()) {
      if (!inTime.getAsBoolean()) {
        return new Regressions(worse, false);
      }
      if (!isAcceptedRisk(failure, before) && !isUnaffectedByChange(failure, before)) {
        if (simulated++ == limit) {
          return new Regressions(worse, false);
        }
        regression(failure, before).ifPresent(worse::add);
      }
    }
    return new Regressions(worse, true);
  }

  /**
   * Returns whether a host already depended on its management controller before a change. Each move
   * of a service to that host would otherwise cause a warning.
   */
  private static boolean isAcceptedRisk(FailureCase failure, FailureReport before) {
    return failure.excludedBy().equals(Optional.of(Assumption.REDUNDANT_POWER))
        && before.failures.containsKey(failure.name());
  }

  private Optional<FailureForecast> regression(FailureCase failure, FailureReport before) {
    FailureForecast now = forecast(failure);
    if (now.survived()) {
      return Optional.empty();
    }
    FailureForecast then =
        before.forecast(before.failures.getOrDefault(now.failure(), FailureCase.NOTHING));
    return Optional.of(now.beyond(then, before.services.keySet()))
        .filter(added -> !added.survived());
  }

  /**
   * Returns whether a configuration change cannot alter the forecast for a failure, because the
   * affected part of the CIB is identical before and after the change.
   */
  private boolean isUnaffectedByChange(FailureCase failure, FailureReport before) {
    Set<String> affected = parts.partsAffectedBy(failure);
    return affected.equals(before.parts.partsAffectedBy(failure))
        && parts.excerpt(affected).contentEquals(before.parts.excerpt(affected));
  }

  /** Returns the forecasts for all pairs of failures, most severe first, without remedies. */
  public List<FailureForecast> pairs() {
    List<FailureCase> singles = scenarios.all();
    List<FailureCase> pairs = new ArrayList<>(scenarios.doubleFailures());
    for (int i = 0; i < singles.size(); i++) {
      singles.subList(i + 1, singles.size()).stream().map(singles.get(i)::and).forEach(pairs::add);
    }
    return pairs.parallelStream().map(this::forecast).sorted().toList();
  }

  /**
   * Returns the forecasts for all single failures, most severe first. The failures are simulated in
   * parallel, each on its own copy of the cluster.
   */
  public List<FailureForecast> singles() {
    Remedies remedies = new Remedies(cluster, serviceFailures.unmonitored());
    Map<Step.Change, Optional<FailureReport>> remediedReports = new ConcurrentHashMap<>();
    return scenarios.all().parallelStream()
        .map(
            failure -> {
              FailureForecast forecast = forecast(failure);
              return forecast.survived() && forecast.restarted().isEmpty()
                  ? forecast
                  : forecast.withRemedy(remedy(failure, forecast, remedies, remediedReports));
            })
        .sorted()
        .toList();
  }

  private String remedy(
      FailureCase failure,
      FailureForecast baseline,
      Remedies remedies,
      Map<Step.Change, Optional<FailureReport>> remediedReports) {
    for (Step remedy : remedies.of(failure)) {
      Optional<FailureReport> report =
          remediedReports.computeIfAbsent(remedy.change(), this::after);
      if (report.isPresent() && report.get().forecastAgain(failure).isBetterThan(baseline)) {
        return remedy.command();
      }
    }
    return null;
  }

  /** Simulates a failure from another report. A new monitor changes how it is injected. */
  private FailureForecast forecastAgain(FailureCase failure) {
    return forecast(
        failure.failed().isEmpty() ? failure : failures.getOrDefault(failure.name(), failure));
  }

  /** Returns the report for the cluster with a remedy applied; empty if it cannot be applied. */
  private Optional<FailureReport> after(Step.Change change) {
    ConfigurationEdit edit = new ConfigurationEdit(cib);
    try {
      change.apply(edit);
    } catch (EditException e) {
      return Optional.empty();
    }
    Element changed = cib.copy();
    changed.child("configuration").detach();
    changed.insert(0, edit.result());
    try {
      return Optional.of(new FailureReport(changed, now, cluster.policies, runtimeFacts));
    } catch (CibException e) {
      throw new IllegalStateException("Cannot reload a CIB that was already scheduled", e);
    }
  }

  /**
   * Simulates a failure. If the lost nodes might still be running in another partition, also
   * simulates that partition.
   */
  private FailureForecast forecast(FailureCase failure) {
    FailureForecast forecast = simulateAffectedParts(failure);
    return votes
        .fromOtherPartition(failure)
        .map(other -> forecast.withMultipleActive(simulateAffectedParts(other).multipleActive()))
        .orElse(forecast);
  }

  /**
   * Simulates a failure on a CIB that contains only the affected {@link IndependentParts}. If a
   * node is fenced, the other parts on that node are affected too, so the simulation is repeated
   * with them.
   */
  private FailureForecast simulateAffectedParts(FailureCase failure) {
    boolean quorate = votes.isQuorate(failure.nodes());
    Set<String> affected = new TreeSet<>(quorate ? parts.partsAffectedBy(failure) : parts.all());
    while (true) {
      Element document = parts.excerpt(affected);
      if (!quorate) {
        document.set("have-quorum", "0");
      }
      FailureSimulation simulation = new FailureSimulation(now, durations).countingVotes(votes);
      Map<String, Set<String>> after =
          simulation.run(new SchedulerSession(scheduler), document, cluster, failure);
      if (watchdogsResetMembers(document)) {
        after.values().forEach(nodes -> nodes.removeAll(votes.nodes()));
      }
      if (!affected.addAll(
          simulation.hasClusterWideEffect() ? parts.all() : parts.on(simulation.fenced()))) {
        FailureForecast forecast =
            consequences.of(failure, simulation, parts.services(affected), after);
        List<String> stopped = forecast.stopped().stream().limit(MAX_CAUSES).toList();
        return stopped.isEmpty()
            ? forecast
            : forecast.withCauses(Explainer.of(document, policies, now).outageCauses(stopped));
      }
    }
  }

  /** A member that keeps resources without quorum is reset, even under {@code freeze} (L-32). */
  private boolean watchdogsResetMembers(Element afterFailure) {
    return "0".equals(afterFailure.get("have-quorum"))
        && cluster.options().haveWatchdog
        && new WatchdogOptions(ClusterProperties.of(cib, now)::value).isActive();
  }

  /**
   * Simulates all single failures and summarizes them. The verdict omits {@link UnwritableMembers},
   * because a disk fails or recovers without a new analysis.
   */
  public ResilienceSummary summary() {
    List<FailureForecast> forecasts = singles();
    return new ResilienceSummary(
        version,
        basis,
        simulatedVerdict(forecasts, "single failure"),
        runtimeFacts,
        forecasts.size(),
        countOutages(forecasts),
        idle(),
        forecasts.subList(0, Math.min(MAX_FORECASTS, forecasts.size())));
  }

  /**
   * Returns whether the cluster survives all of the given failures. The answer is no if the cluster
   * already has an outage, and unknown if that may be due to an agent that is not simulated.
   *
   * @param kind the name of such a failure, such as {@code single failure}
   */
  public SurvivalVerdict verdict(List<FailureForecast> forecasts, String kind) {
    return UnwritableMembers.correct(
        simulatedVerdict(forecasts, kind),
        cib,
        runtimeFacts,
        votes.nodes(),
        /* witnessVotes= */ true);
  }

  private SurvivalVerdict simulatedVerdict(List<FailureForecast> forecasts, String kind) {
    if (!cluster.quorate) {
      return SurvivalVerdict.NO_QUORUM;
    }
    if (!unfenced.isEmpty()) {
      return SurvivalVerdict.no(listed(unfenced) + " waiting to be fenced");
    }
    List<String> down = down();
    if (!down.isEmpty()) {
      List<String> unset = hasHistory ? List.of() : UnsetAttribute.affecting(cluster, down);
      return unset.isEmpty()
          ? SurvivalVerdict.no(listed(down) + " not running")
          : SurvivalVerdict.unknown(
              listed(down) + " not running: " + UnsetAttribute.describe(unset));
    }
    if (services.isEmpty()) {
      return SurvivalVerdict.unknown("no service is running");
    }
    int outages = countOutages(forecasts);
    if (outages > 0) {
      String reason = "%s of %s %ss cause an outage or split brain";
      return new SurvivalVerdict("no", reason.formatted(outages, forecasts.size(), kind), outages);
    }
    return SurvivalVerdict.yes(
        forecasts.stream()
            .filter(each -> !each.survived())
            .flatMap(each -> assumptionThatExcludes(each).stream())
            .distinct()
            .sorted()
            .map(assumption -> "if " + assumption.condition())
            .collect(Collectors.joining(", and ")));
  }

  /** Counts the failures that are not survived, and that no {@link Assumption} excludes. */
  private int countOutages(List<FailureForecast> forecasts) {
    return (int)
        forecasts.stream()
            .filter(each -> !each.survived() && assumptionThatExcludes(each).isEmpty())
            .count();
  }

  private Optional<Assumption> assumptionThatExcludes(FailureForecast forecast) {
    return failures.getOrDefault(forecast.failure(), FailureCase.NOTHING).excludedBy();
  }

  private static String listed(List<String> names) {
    return names.get(0) + (names.size() == 1 ? " is" : " and " + (names.size() - 1) + " more are");
  }
}
