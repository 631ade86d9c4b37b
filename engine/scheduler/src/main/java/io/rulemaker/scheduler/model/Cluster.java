package io.rulemaker.scheduler.model;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Problem.Severity;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The working set of one scheduler run: all inputs that were read and all results being computed.
 */
public final class Cluster {
  /** The {@code <cib>} root element, upgraded to the current schema. */
  public final Element cib;

  /** The sections of the CIB and the targets of its references. */
  public final CibDocument document;

  /** The current time, in seconds since the Unix epoch. */
  public final long now;

  /**
   * The time zone for times without an offset (CF-9), and for the calendar used by {@code
   * date_spec} and policies: the {@code time-zone} option, or else this host's zone.
   */
  public final ZoneId zone;

  /** The active policies. */
  public final PolicySet policies;

  /** The conclusions of the user policies; empty if there are none. */
  public final Conclusions userConclusions = new Conclusions();

  /** The conclusions of the built-in placement rules. */
  public final Conclusions placeConclusions = new Conclusions();

  /**
   * The derivation of each conclusion drawn by a built-in rule that the user changed, keyed by
   * identity.
   */
  public final Map<Object, Derivation> changedRules = new IdentityHashMap<>();

  /** The {@code on-fail} values set by user policies, keyed by {@code resource/operation}. */
  public final Map<String, String> policyOnFail = new HashMap<>();

  /** The {@code migration-threshold} values set by user policies, by resource. */
  public final Map<Resource, Integer> policyThresholds = new HashMap<>();

  /** Records placement reasons, the first of which arise while the status is being read. */
  public final PlacementRecorder placementRecorder;

  /** The nodes whose fencing is blocked by user policies. */
  public final Set<Node> fencingHeld = new HashSet<>();

  public final boolean quorate;

  public final NodeList nodes = new NodeList();

  /** Top-level resources in resource order (CF-2). */
  public final List<Resource> resources = new ArrayList<>();

  /** All resources by id, including clone instances and group members. */
  public final Map<String, Resource> resourcesById = new HashMap<>();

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

  /** Stored orderings in creation order. */
  public final List<Ordering> orderings = Collections.unmodifiableList(orderingList);

  /** All actions, oldest first. */
  public final List<Action> actions = Collections.unmodifiableList(actionList);

  /** Failed operations to be shown (ST-32). */
  public final List<FailedOperationEntry> failedOperations = new ArrayList<>();

  /** Parameter checks that must wait for assignment (BR-10.6), in the order found. */
  public final List<DeferredCheck> deferredChecks = new ArrayList<>();

  /** Configuration errors and warnings found while reading, for the log and for verify. */
  public final List<Problem> problems = new ArrayList<>();

  private final Set<Problem> knownProblems = new HashSet<>();
  private Options options = Options.DEFAULT;
  private QuorumPolicy noQuorumPolicy = QuorumPolicy.STOP;
  private boolean fencingAvailable;
  private boolean unfencingInUse;
  private long recheckAt = Long.MAX_VALUE;
  private Map<String, Clone> clonesByHistoryName;
  private final Map<String, List<Action>> nodeActions = new HashMap<>();
  private final Map<Class<?>, Object> parts = new HashMap<>();

  public Cluster(Element cib, long now, PolicySet policies) {
    this(cib, now, policies, PlacementRecorder.NONE);
  }

  /**
   * Creates an empty working set.
   *
   * @param cib the configuration and status, upgraded to the current schema
   * @param now the current time, in seconds since the Unix epoch
   * @param recorder receives the placement reasons
   */
  public Cluster(Element cib, long now, PolicySet policies, PlacementRecorder recorder) {
    this.cib = cib;
    this.document = new CibDocument(cib);
    this.now = now;
    this.zone = LocalTime.zone(document).orElseGet(ZoneId::systemDefault);
    this.policies = policies.withOverrideListener(changedRules::put);
    this.placementRecorder = recorder;
    this.quorate = Booleans.isTrue(cib.get("have-quorum"));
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
  }

  /** Returns whether a fence device is configured or a watchdog exists. */
  public boolean fencingAvailable() {
    return fencingAvailable;
  }

  public void findFenceDevice() {
    fencingAvailable = true;
  }

  /** Returns whether any resource requires unfencing. */
  public boolean unfencingInUse() {
    return unfencingInUse;
  }

  /** Returns the designated controller, or null if it is unknown. */
  public Node dc() {
    return nodes.withId(cib.get("dc-uuid"));
  }

  /** Returns the per-run state of a scheduler component, creating it on first use. */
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
   * Resolves a resource name in a constraint (CL-13): the resource with that id or, failing that,
   * the clone with an instance recorded under that name. Returns null if there is none. Call only
   * after the history has been read.
   */
  public Resource named(String id) {
    Resource exact = resource(id);
    if (exact != null || id == null) {
      return exact;
    }
    if (clonesByHistoryName == null) {
      clonesByHistoryName = new HashMap<>();
      for (Resource resource : resources) {
        for (Primitive primitive : resource.primitives()) {
          Clone clone = primitive.enclosingClone();
          if (clone != null && primitive.seen.historyName() != null) {
            clonesByHistoryName.putIfAbsent(primitive.seen.historyName(), clone);
          }
        }
      }
    }
    return clonesByHistoryName.get(id);
  }

  /** Returns the primitives of all resources, in order. */
  public List<Primitive> primitives() {
    return resources.stream().flatMap(resource -> resource.primitives().stream()).toList();
  }

  /** Returns the number of failures that bans a resource from a node; 0 means never. */
  public int migrationThreshold(Resource resource) {
    return policyThresholds.getOrDefault(resource, resource.config.migrationThreshold());
  }

  /**
   * Registers a time, in seconds since the Unix epoch, at which the decision may change (CF-12).
   */
  public void requestRecheckAt(long epochSeconds) {
    if (epochSeconds > now) {
      recheckAt = Math.min(recheckAt, epochSeconds);
    }
  }

  /**
   * Returns the earliest registered recheck time, in seconds since the Unix epoch; 0 if there is
   * none.
   */
  public long recheckAt() {
    return recheckAt == Long.MAX_VALUE ? 0 : recheckAt;
  }

  /** Returns whether any node is of a remote type. */
  public boolean hasRemoteNodes() {
    return nodes.stream().anyMatch(node -> node.remote);
  }

  /** Adds a location preference. */
  public void prefer(LocationPreference location) {
    locationList.add(location);
  }

  /** Adds a colocation. */
  public void colocate(Colocation colocation) {
    colocationList.add(colocation);
  }

  /** Adds an ordering. */
  public void order(Ordering ordering) {
    orderingList.add(ordering);
  }

  /** Returns the actions with this key that belong to no resource, oldest first. */
  public List<Action> actionsWithoutResource(String key) {
    return nodeActions.getOrDefault(key, List.of());
  }

  /**
   * Creates an action and appends it to the lists. AC-2 inserts it "in front", so the lists are
   * read in reverse.
   */
  public Action newAction(String key, Resource resource, String operation, Node node) {
    if (resource != null) {
      return newAction(
          resource.plan.getOrCreateKeyed(key, Task.of(operation)), resource, operation, node);
    }
    Action action = append(key, null, operation, 0, node);
    nodeActions.computeIfAbsent(key, k -> new ArrayList<>(1)).add(action);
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
   * Records that a configured value is overridden or ignored. Duplicates are recorded only once.
   *
   * @param where the affected element; null for the whole CIB
   */
  public void error(Element where, String message, String remedy) {
    problem(Severity.ERROR, where, message, remedy);
  }

  /** Records that a configured value is probably not what the user intended. */
  public void warn(Element where, String message, String remedy) {
    problem(Severity.WARNING, where, message, remedy);
  }

  public void problem(Severity severity, Element where, String message, String remedy) {
    Problem problem =
        new Problem(severity, where == null ? null : where.toString(), message, remedy);
    if (knownProblems.add(problem)) {
      problems.add(problem);
    }
  }
}
