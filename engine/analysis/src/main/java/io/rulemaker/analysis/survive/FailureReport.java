package io.rulemaker.analysis.survive;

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
import io.rulemaker.scheduler.model.Cluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

  /**
   * The maximum number of services for which {@link Search#FAST} finds all moves that only balance
   * the load. That takes a simulation of the whole cluster for each failure.
   */
  private static final int MAX_BALANCED_SERVICES = 50;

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

  /** The parts on which {@link Search#FAST} simulates the failure of a resource. */
  private final IndependentParts fastParts;

  /** Whether the result of a resource failure is independent of the resource's position. */
  private final boolean hasEquivalentFailures;

  private final List<List<String>> disks;
  private final FailureForecaster forecaster;
  private final boolean witnessVotes;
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
    this(cib, now, policies, runtimeFacts, /* witnessVotes= */ true);
  }

  /**
   * Creates a report for a cluster whose witness may be down.
   *
   * @param witnessVotes whether the vote of the witness, if there is one, is available
   * @throws CibException if the CIB cannot be scheduled
   */
  public FailureReport(
      Element cib, long now, PolicySet policies, RuntimeFacts runtimeFacts, boolean witnessVotes)
      throws CibException {
    this.runtimeFacts = runtimeFacts;
    this.witnessVotes = witnessVotes;
    Scheduler scheduler = new Scheduler(policies);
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
    this.votes = new SurvivingVotes(cluster, runtimeFacts.quorum(), witnessVotes);
    this.serviceFailures = new ServiceFailures(cluster, services);
    this.scenarios = new FailureScenarios(cluster, runtimeFacts, votes, serviceFailures);
    scenarios.all().forEach(failure -> failures.put(failure.name(), failure));
    this.disks = SharedDisks.of(cluster);
    Consequences consequences =
        new Consequences(cluster, services, serviceFailures, disks, expendable);
    this.forecaster = new FailureForecaster(cluster, policies, now, durations, votes, consequences);
    Cluster placed = scheduler.schedule(new ClusterSnapshot(this.cib, now)).cluster();
    this.parts =
        new IndependentParts(
            placed, this.cib, services.keySet(), disks, /* ignoresBalancing= */ false);
    boolean balances = IndependentParts.balancesLoad(placed);
    this.hasEquivalentFailures =
        !IndependentParts.isCoupled(placed)
            && (!balances || services.size() > MAX_BALANCED_SERVICES);
    this.fastParts =
        balances && hasEquivalentFailures
            ? new IndependentParts(
                placed, this.cib, services.keySet(), disks, /* ignoresBalancing= */ true)
            : parts;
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
    FailureForecast now = forecast(failure, Search.FAST);
    if (now.survived()) {
      return Optional.empty();
    }
    FailureForecast then =
        before.forecast(
            before.failures.getOrDefault(now.failure(), FailureCase.NOTHING), Search.FAST);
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
    return pairs(Progress.NONE);
  }

  /** Like {@link #pairs()}, but reports its progress. */
  public List<FailureForecast> pairs(Progress progress) {
    List<FailureCase> singles = scenarios.all();
    List<FailureCase> pairs = new ArrayList<>(scenarios.doubleFailures());
    for (int i = 0; i < singles.size(); i++) {
      singles.subList(i + 1, singles.size()).stream().map(singles.get(i)::and).forEach(pairs::add);
    }
    Runnable done = progress.counter(pairs.size());
    return inParallel(pairs, failure -> forecaster.forecast(failure, parts), done).stream()
        .sorted()
        .toList();
  }

  /**
   * Returns the forecasts for all single failures, most severe first. The failures are simulated in
   * parallel, each on its own copy of the cluster.
   */
  public List<FailureForecast> singles() {
    return singles(Search.FAST, Progress.NONE);
  }

  /** Like {@link #singles()}, but selects how much is simulated, and reports its progress. */
  public List<FailureForecast> singles(Search search, Progress progress) {
    Remedies remedies = new Remedies(cluster, serviceFailures.unmonitored());
    Map<Step.Change, Optional<FailureReport>> remediedReports = new ConcurrentHashMap<>();
    Function<FailureCase, FailureForecast> simulate =
        failure -> forecastWithRemedy(failure, search, remedies, remediedReports);
    EquivalentFailures equivalent = equivalentFailures(search);
    List<FailureCase> all = scenarios.all();
    Runnable done = progress.counter(all.size());
    Map<Boolean, List<FailureCase>> represented =
        all.stream().collect(Collectors.partitioningBy(equivalent::isRepresented));
    List<FailureForecast> forecasts =
        new ArrayList<>(inParallel(represented.get(false), simulate, done));
    Map<String, FailureForecast> simulated = new HashMap<>();
    forecasts.forEach(forecast -> simulated.put(forecast.failure(), forecast));
    forecasts.addAll(
        inParallel(
            represented.get(true),
            failure ->
                equivalent.forecast(failure, simulated).orElseGet(() -> simulate.apply(failure)),
            done));
    return forecasts.stream().sorted().toList();
  }

  private EquivalentFailures equivalentFailures(Search search) {
    return search == Search.FAST && hasEquivalentFailures
        ? new EquivalentFailures(
            ResourceUnits.of(cib.getOrCreateChild("configuration"), disks),
            new UnitShapes(cluster, durations, disks),
            serviceFailures,
            fastParts)
        : EquivalentFailures.NONE;
  }

  /** Each thread takes the next failure, because the expensive ones are adjacent in the list. */
  private static List<FailureForecast> inParallel(
      List<FailureCase> failures, Function<FailureCase, FailureForecast> forecast, Runnable done) {
    FailureForecast[] forecasts = new FailureForecast[failures.size()];
    AtomicInteger next = new AtomicInteger();
    IntStream.range(0, forecasts.length)
        .parallel()
        .forEach(
            unused -> {
              int index = next.getAndIncrement();
              forecasts[index] = forecast.apply(failures.get(index));
              done.run();
            });
    return List.of(forecasts);
  }

  private FailureForecast forecastWithRemedy(
      FailureCase failure,
      Search search,
      Remedies remedies,
      Map<Step.Change, Optional<FailureReport>> remediedReports) {
    FailureForecast forecast = forecast(failure, search);
    if (forecast.survived() && forecast.restarted().isEmpty()) {
      return forecast;
    }
    List<String> harmed =
        Stream.of(forecast.stopped(), forecast.multipleActive(), forecast.restarted())
            .flatMap(List::stream)
            .toList();
    Predicate<String> isRelevant =
        id -> search == Search.EXHAUSTIVE || fastParts.mayAffect(id, harmed);
    for (Step remedy : remedies.of(failure, isRelevant)) {
      Optional<FailureReport> report =
          remediedReports.computeIfAbsent(remedy.change(), this::after);
      if (report.isPresent()
          && report.get().forecastAgain(failure, search).isBetterThan(forecast)) {
        return forecast.withRemedy(remedy.command());
      }
    }
    return forecast;
  }

  /** Simulates a failure from another report. A new monitor changes how it is injected. */
  private FailureForecast forecastAgain(FailureCase failure, Search search) {
    return forecast(
        failure.failed().isEmpty() ? failure : failures.getOrDefault(failure.name(), failure),
        search);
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
      return Optional.of(
          new FailureReport(changed, now, cluster.policies, runtimeFacts, witnessVotes));
    } catch (CibException e) {
      throw new IllegalStateException("Cannot reload a CIB that was already scheduled", e);
    }
  }

  private FailureForecast forecast(FailureCase failure, Search search) {
    boolean ofService = failure.failed().stream().anyMatch(services::containsKey);
    return forecaster.forecast(failure, search == Search.FAST && ofService ? fastParts : parts);
  }

  /**
   * Simulates all single failures and summarizes them. The verdict omits {@link UnwritableMembers},
   * because a disk fails or recovers without a new analysis.
   */
  public ResilienceSummary summary() {
    return summary(Progress.NONE);
  }

  /** Like {@link #summary()}, and reports its progress. */
  public ResilienceSummary summary(Progress progress) {
    List<FailureForecast> forecasts = singles(Search.FAST, progress);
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
        simulatedVerdict(forecasts, kind), cib, runtimeFacts, votes.nodes(), witnessVotes);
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
