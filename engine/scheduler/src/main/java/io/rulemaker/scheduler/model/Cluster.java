package io.rulemaker.scheduler.model;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Dates;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Conflict;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Problem.Severity;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/** The working set of one scheduler run: its inputs and the results computed so far. */
public final class Cluster {
  /** The {@code <cib>} root element, upgraded to the current schema. */
  public final Element cib;

  /** Looks up the sections of the CIB and resolves {@code id-ref} references. */
  public final CibDocument document;

  /** The current time, in epoch seconds. */
  public final long now;

  /**
   * The time zone for times without an offset (CF-9), and for the calendar used by {@code
   * date_spec} and policies: the {@code time-zone} option, or else this host's zone.
   */
  public final ZoneId zone;

  /** The zone in which a date without a time begins: {@code time-zone}, or else UTC (CF-9). */
  private final ZoneId dateZone;

  public final PolicySet policies;

  /** The conclusions of the custom policies; empty if there are none. */
  public final Conclusions userConclusions = new Conclusions();

  /** The conclusions of the built-in placement rules. */
  public final Conclusions placeConclusions = new Conclusions();

  /** The conclusions of overridden built-in rules. */
  public final Conclusions changedRules = new Conclusions();

  /** The score sources that are custom rules, by label. */
  public final Map<String, RuleSource> ruleSources = new HashMap<>();

  /** The {@code on-fail} values set by custom policies, keyed by {@code resource/operation}. */
  public final Map<String, String> policyOnFail = new HashMap<>();

  /** The {@code migration-threshold} values set by custom policies, by resource. */
  public final Map<Resource, Integer> policyThresholds = new HashMap<>();

  /** Records the reasons for placement decisions, including bans found while reading the status. */
  public final PlacementRecorder placementRecorder;

  /** The nodes whose fencing is blocked by custom policies. */
  public final Set<Node> fencingHeld = new HashSet<>();

  public final boolean quorate;

  /** Whether the values of private parameters may be masked, and so cannot be compared (AC-27). */
  public final boolean sanitizedInput;

  public final NodeList nodes = new NodeList();

  /** The top-level resources, highest priority first (CF-2). */
  public final List<Resource> resources = new ArrayList<>();

  /** All resources by id, including clone instances and group members. */
  public final Map<String, Resource> resourcesById = new HashMap<>();

  /** The configured connections to executors, by id. They are not scheduled as resources. */
  public final Map<String, Primitive> executorConnections = new LinkedHashMap<>();

  /** Maps each tag to the ids that it references, in order. */
  public final Map<String, List<String>> tags = new LinkedHashMap<>();

  /** Maps each template to the ids of the resources based on it, in order. */
  public final Map<String, List<String>> templates = new LinkedHashMap<>();

  public final Map<String, Ticket> tickets = new LinkedHashMap<>();

  private final List<LocationPreference> locationList = new ArrayList<>();
  private final List<Colocation> colocationList = new ArrayList<>();
  private final List<Ordering> orderingList = new ArrayList<>();
  private final List<Action> actionList = new ArrayList<>();

  public final List<LocationPreference> locations = Collections.unmodifiableList(locationList);
  public final List<Colocation> colocations = Collections.unmodifiableList(colocationList);

  /** The stored orderings, in creation order. */
  public final List<Ordering> orderings = Collections.unmodifiableList(orderingList);

  /**
   * All actions, oldest first. Most phases iterate in reverse, because AC-2 specifies newest first.
   */
  public final List<Action> actions = Collections.unmodifiableList(actionList);

  /** The failed operations to show in the cluster status (ST-32). */
  public final List<FailedOperationEntry> failedOperations = new ArrayList<>();

  /**
   * The checks for changed parameters that must wait until after assignment, oldest first
   * (BR-10.6).
   */
  public final List<DeferredCheck> deferredChecks = new ArrayList<>();

  /** The configuration errors and warnings, which are logged and reported by {@code verify}. */
  public final List<Problem> problems = new ArrayList<>();

  private final Map<List<Derivation>, Conflict> conflicts = new LinkedHashMap<>();
  private final Set<Problem> knownProblems = new HashSet<>();
  private final Set<Map.Entry<String, Node>> listedFailures = new HashSet<>();
  private Options options = Options.DEFAULT;
  private QuorumPolicy noQuorumPolicy = QuorumPolicy.STOP;
  private boolean freezesOnlyFencedResources;
  private boolean fencingAvailable;
  private boolean unfencingInUse;

  /** The {@code <date_expression>} elements that have been evaluated. */
  public final Set<Element> evaluatedDates = new LinkedHashSet<>();

  private long recheckAt = Long.MAX_VALUE;
  private Map<String, Clone> clonesByHistoryName;
  private final Map<String, Action> actionsWithoutResource = new HashMap<>();
  private final Map<Class<?>, Object> parts = new HashMap<>();

  public Cluster(Element cib, long now, PolicySet policies) {
    this(cib, now, policies, PlacementRecorder.NONE, false);
  }

  /** Creates an empty working set that reports placement reasons to {@code recorder}. */
  public Cluster(
      Element cib,
      long now,
      PolicySet policies,
      PlacementRecorder recorder,
      boolean sanitizedInput) {
    this.cib = cib;
    this.document = new CibDocument(cib);
    this.now = now;
    Optional<ZoneId> configured = LocalTime.zone(document);
    this.zone = configured.orElseGet(ZoneId::systemDefault);
    this.dateZone = configured.orElse(ZoneOffset.UTC);
    this.policies = policies.withOverrideListener(this::recordOverride);
    this.placementRecorder = recorder;
    this.sanitizedInput = sanitizedInput;
    this.quorate = Booleans.isTrue(cib.get("have-quorum"));
  }

  private void recordOverride(Object conclusion, Derivation rule) {
    if (conclusion instanceof Conflict conflict) {
      report(conflict);
    } else {
      changedRules.add(conclusion, rule);
    }
  }

  /** Records a conflict between two rules, unless one is already recorded for the same rules. */
  public void report(Conflict conflict) {
    if (conflicts.putIfAbsent(List.of(conflict.safer(), conflict.other()), conflict) == null) {
      warn(
          Code.IGNORED_CONCLUSION,
          null,
          conflict.toString(),
          "make the conditions of the rules mutually exclusive");
    }
  }

  /** Returns the conflicts between policies, in the order in which they were found. */
  public List<Conflict> conflicts() {
    return List.copyOf(conflicts.values());
  }

  public Options options() {
    return options;
  }

  /** Sets the parsed options, and whether any resource requires unfencing (CF-28). */
  public void configure(Options read, boolean unfencing) {
    options = read;
    fencingAvailable = read.haveWatchdog;
    unfencingInUse = unfencing;
  }

  /** Returns the effective no-quorum policy, as derived from the option by the policies (CF-26). */
  public QuorumPolicy noQuorumPolicy() {
    return noQuorumPolicy;
  }

  public void noQuorumPolicy(QuorumPolicy policy) {
    noQuorumPolicy = policy;
    freezesOnlyFencedResources = false;
  }

  /** Returns the no-quorum policy of one resource. */
  public QuorumPolicy noQuorumPolicy(Resource resource) {
    boolean unprotected =
        freezesOnlyFencedResources
            && resource.primitives().stream()
                .noneMatch(each -> each.config.needsFencing() || each.config.fenceDevice());
    return unprotected ? QuorumPolicy.STOP : noQuorumPolicy;
  }

  /** Limits a freeze to the resources that no quorum starts without fencing this node. */
  public void freezeOnlyFencedResources() {
    freezesOnlyFencedResources = noQuorumPolicy == QuorumPolicy.FREEZE;
  }

  /** Returns whether a fence device is configured or a watchdog exists. */
  public boolean fencingAvailable() {
    return fencingAvailable;
  }

  public void markFencingAvailable() {
    fencingAvailable = true;
  }

  public boolean unfencingInUse() {
    return unfencingInUse;
  }

  /** Returns the designated controller, or null if it is unknown. */
  public Node dc() {
    return nodes.withId(cib.get("dc-uuid"));
  }

  /** Returns this run's single instance of a helper, such as a cache, creating it on first use. */
  @SuppressWarnings("unchecked")
  public <T> T part(Class<T> type, Function<Cluster, T> factory) {
    T part = (T) parts.get(type);
    if (part == null) {
      part = factory.apply(this);
      parts.put(type, part);
    }
    return part;
  }

  /** Returns the resource with the given id, or null if there is none. */
  public Resource resource(String id) {
    return id == null ? null : resourcesById.get(id);
  }

  /**
   * Returns the resource that a constraint names, or null if there is none (CL-13). If no resource
   * has this id but a clone instance is recorded under it in the history, returns the clone. Call
   * only after the history has been read.
   */
  public Resource named(String id) {
    Resource exact = resource(id);
    if (exact != null || id == null) {
      return exact;
    }
    if (clonesByHistoryName == null) {
      clonesByHistoryName = new HashMap<>();
      for (Primitive primitive : primitives()) {
        Clone clone = primitive.enclosingClone();
        if (clone != null && primitive.seen.historyName() != null) {
          clonesByHistoryName.putIfAbsent(primitive.seen.historyName(), clone);
        }
      }
    }
    return clonesByHistoryName.get(id);
  }

  /** Returns whether an id in a constraint refers to a template or a tag, not a resource. */
  public boolean isTemplateOrTag(String id) {
    return id != null && named(id) == null && (templates.containsKey(id) || tags.containsKey(id));
  }

  /**
   * Returns the member ids of a template or tag, in order. Any other id is returned as a
   * one-element list (CF-60).
   */
  public List<String> expand(String id) {
    List<String> ids =
        isTemplateOrTag(id)
            ? templates.getOrDefault(id, tags.get(id))
            : Collections.singletonList(id);
    return executorConnections.isEmpty()
        ? ids
        : ids.stream().filter(each -> !executorConnections.containsKey(each)).toList();
  }

  /** Returns all primitives in resource order. */
  public List<Primitive> primitives() {
    return resources.stream().flatMap(resource -> resource.primitives().stream()).toList();
  }

  /** Returns the {@code <node_state>} elements of the status section. */
  public List<Element> nodeStates() {
    Element status = document.section("status");
    return status == null ? List.of() : status.children("node_state");
  }

  /**
   * Adds a failed operation to the displayed list, once per key and node. Failures on offline nodes
   * are skipped (ST-32).
   */
  public void addFailedOperation(String key, Resource resource, Node node, Element entry) {
    if (node.online() && listedFailures.add(Map.entry(key, node))) {
      failedOperations.add(new FailedOperationEntry(key, resource.id, node.name, entry));
    }
  }

  /**
   * Parses a configured score. Returns 0 if the score is absent, or reports an error and returns 0
   * if it is invalid.
   */
  public int score(Element where, String text) {
    OptionalInt score = options.score(text);
    if (text != null && score.isEmpty()) {
      error(
          Code.INVALID_VALUE,
          where,
          "invalid score '" + text + "'; using 0",
          "use a number from -1000000 to 1000000, INFINITY or -INFINITY");
    }
    return score.orElse(0);
  }

  /** Returns the number of failures that bans a resource from a node, or 0 if there is no limit. */
  public int migrationThreshold(Resource resource) {
    return policyThresholds.getOrDefault(resource, resource.config.migrationThreshold());
  }

  /**
   * Requests another scheduler run at a time, in epoch seconds, when the decision may change
   * (CF-12).
   */
  public void requestRecheckAt(long epochSeconds) {
    if (epochSeconds > now) {
      recheckAt = Math.min(recheckAt, epochSeconds);
    }
  }

  /** Returns the earliest registered recheck time in epoch seconds; 0 if there is none. */
  public long recheckAt() {
    return recheckAt == Long.MAX_VALUE ? 0 : recheckAt;
  }

  public boolean hasRemoteNodes() {
    return nodes.stream().anyMatch(Node::dependsOnConnection);
  }

  public void prefer(LocationPreference location) {
    locationList.add(location);
  }

  public void colocate(Colocation colocation) {
    colocationList.add(colocation);
  }

  public void order(Ordering ordering) {
    orderingList.add(ordering);
  }

  /** Returns the action that has this key and belongs to no resource, or null if there is none. */
  public Action actionWithoutResource(String key) {
    return actionsWithoutResource.get(key);
  }

  /** Creates an action that belongs to no resource. */
  public Action newAction(String key, String operation, Node node) {
    Action action = append(key, null, operation, 0, node);
    actionsWithoutResource.putIfAbsent(key, action);
    return action;
  }

  /** Creates a resource action and adds it to the actions that share its key. */
  public Action newAction(KeyedActions keyed, Resource resource, String operation, Node node) {
    Action action = append(keyed.key, resource, operation, keyed.intervalMs, node);
    resource.plan.add(action, keyed);
    return action;
  }

  private Action append(
      String key, Resource resource, String operation, long intervalMs, Node node) {
    Action action = new Action(actionList.size() + 1, key, resource, operation, intervalMs, node);
    actionList.add(action);
    return action;
  }

  /**
   * Records a configuration error, which means that a configured value is replaced or ignored.
   * Duplicates are recorded only once.
   *
   * @param where the affected element; null for the whole CIB
   */
  public void error(Code code, Element where, String message, String remedy, Object... arguments) {
    report(Severity.ERROR, code, where, message, remedy, arguments);
  }

  /** Records a warning about a configured value that is probably not what the user intended. */
  public void warn(Code code, Element where, String message, String remedy) {
    report(Severity.WARNING, code, where, message, remedy);
  }

  /** Records that a rule's conclusion names a resource or node that does not exist. */
  public void reportUnknownName(Code code, String rule, String kind, String name) {
    error(
        code,
        null,
        "%s refers to %s '%s', which does not exist; the conclusion is ignored"
            .formatted(rule, kind, name),
        "correct the policy so that it refers to an existing " + kind);
  }

  /** Records a {@link Problem}, unless it is already recorded. */
  public void report(
      Severity severity,
      Code code,
      Element where,
      String message,
      String remedy,
      Object... arguments) {
    Problem problem =
        new Problem(severity, code, Objects.toString(where, null), message, remedy, arguments);
    if (knownProblems.add(problem)) {
      problems.add(problem);
    }
  }

  /** Parses a date or time of the configuration; empty if it is null or invalid. */
  public Optional<ZonedDateTime> date(String text) {
    return Dates.parseZoned(text, now, zone, dateZone);
  }

  /** Like {@link #date}, but returns epoch seconds. */
  public OptionalLong epochSeconds(String text) {
    return date(text).stream().mapToLong(ZonedDateTime::toEpochSecond).findFirst();
  }
}
