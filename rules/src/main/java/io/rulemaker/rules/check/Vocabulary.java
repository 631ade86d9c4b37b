package io.rulemaker.rules.check;

import io.rulemaker.rules.demand.CapacityDemand;
import io.rulemaker.rules.demand.FailureLimit;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.demand.FencingHold;
import io.rulemaker.rules.demand.MoveLimit;
import io.rulemaker.rules.demand.OnFailDemand;
import io.rulemaker.rules.demand.OrderDemand;
import io.rulemaker.rules.demand.QuorumDemand;
import io.rulemaker.rules.demand.TimedCondition;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.event.ResourceMoved;
import io.rulemaker.rules.fact.AttributeAge;
import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.ClusterOption;
import io.rulemaker.rules.fact.ConditionAge;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.DecisionTime;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.LastPromotion;
import io.rulemaker.rules.fact.LastStart;
import io.rulemaker.rules.fact.NodeAttribute;
import io.rulemaker.rules.fact.NodeCapacity;
import io.rulemaker.rules.fact.NodeUptime;
import io.rulemaker.rules.fact.Quorum;
import io.rulemaker.rules.fact.ResourceMeta;
import io.rulemaker.rules.fact.ResourceParameter;
import io.rulemaker.rules.fact.ResourceUtilization;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.fact.Subject;
import io.rulemaker.rules.fact.TicketState;
import io.rulemaker.rules.place.ColocationConstraint;
import io.rulemaker.rules.place.ColocationPreference;
import io.rulemaker.rules.place.HealthScore;
import io.rulemaker.rules.place.HealthTolerated;
import io.rulemaker.rules.place.LeaveAlone;
import io.rulemaker.rules.place.LocationConstraint;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.NodeHealth;
import io.rulemaker.rules.place.PromotionPreference;
import io.rulemaker.rules.place.PromotionVeto;
import io.rulemaker.rules.place.Stickiness;
import io.rulemaker.rules.place.TicketConstraint;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The record types that custom policies can match and conclude. */
public final class Vocabulary {
  /** The facts that policies match. */
  public static final List<Class<? extends Record>> FACTS =
      Stream.concat(
              Stream.of(
                  ClusterNode.class,
                  NodeAttribute.class,
                  AttributeAge.class,
                  ConditionAge.class,
                  NodeCapacity.class,
                  ConfiguredResource.class,
                  ResourceMeta.class,
                  ResourceParameter.class,
                  ResourceUtilization.class,
                  Running.class,
                  FailCount.class,
                  LocationConstraint.class,
                  ColocationConstraint.class,
                  TicketConstraint.class,
                  NodeHealth.class,
                  LastStart.class,
                  LastPromotion.class,
                  NodeUptime.class,
                  ClusterOption.class,
                  TicketState.class,
                  Quorum.class,
                  DecisionTime.class),
              ClusterEvent.TYPES.stream())
          .toList();

  /** The facts that only overrides of built-in rules receive, in addition to {@link #FACTS}. */
  public static final List<Class<? extends Record>> OVERRIDE_FACTS = List.of(Subject.class);

  /** The placement conclusions, drawn by both built-in and custom policies. */
  public static final List<Class<? extends Record>> PLACING =
      List.of(
          LocationScore.class,
          NodeBan.class,
          Stickiness.class,
          ColocationPreference.class,
          HealthScore.class,
          HealthTolerated.class,
          PromotionVeto.class,
          LeaveAlone.class);

  /** The conclusion types available to custom policies. */
  public static final List<Class<? extends Record>> CONCLUSION_TYPES =
      Stream.concat(
              PLACING.stream(),
              Stream.of(
                  OrderDemand.class,
                  OnFailDemand.class,
                  FailureLimit.class,
                  CapacityDemand.class,
                  FencingDemand.class,
                  FencingHold.class,
                  QuorumDemand.class,
                  PromotionPreference.class,
                  MoveLimit.class,
                  TimedCondition.class))
          .toList();

  /** The classes outside {@code java.lang} that need no import. */
  public static final List<Class<?>> IMPLICIT_TYPES =
      List.of(List.class, Set.class, Map.class, Arrays.class);

  /** Conclusions that affect how the cluster status is interpreted. */
  private static final Set<Class<?>> STATUS_AFFECTING_CONCLUSIONS =
      Set.of(OnFailDemand.class, FailureLimit.class, CapacityDemand.class, QuorumDemand.class);

  /** Facts that do not depend on the cluster status. */
  private static final Set<Class<?>> CONFIGURATION_FACTS =
      Set.of(
          ConfiguredResource.class,
          ResourceMeta.class,
          ResourceParameter.class,
          ResourceUtilization.class,
          ClusterOption.class,
          DecisionTime.class);

  private static final Set<String> RESOURCE_FIELDS =
      Set.of("resource", "dependent", "primary", "first", "then", "parent");

  static final String ROOT = "io.rulemaker.rules.";

  /** The subpackages of {@link #ROOT} that contain facts and conclusions. */
  static final List<String> SUBPACKAGES =
      List.of(
          "fact", "place", "demand", "event", "observe", "relate", "act", "order", "fence",
          "control");

  private static final int MAX_CACHED_NAMES = 10_000;

  /** The results of {@link #find}, because each miss searches the class path ten times. */
  private static final Map<String, Optional<Class<?>>> FOUND = new ConcurrentHashMap<>();

  private Vocabulary() {}

  /**
   * Returns the vocabulary type with the given fully qualified name, or null. The class is not
   * initialized.
   */
  public static Class<?> load(String name) {
    if (!name.matches("io\\.rulemaker\\.rules\\.[a-z]+(\\.[A-Z][A-Za-z]*){1,2}")
        || !SUBPACKAGES.contains(name.substring(ROOT.length()).split("\\.")[0])) {
      return null;
    }
    int outer = name.indexOf('.', ROOT.length()) + 1;
    String binary = name.substring(0, outer) + name.substring(outer).replace('.', '$');
    try {
      return Class.forName(binary, false, Vocabulary.class.getClassLoader());
    } catch (ClassNotFoundException | LinkageError e) {
      // On a case-insensitive file system, a name with the wrong case causes a LinkageError.
      return null;
    }
  }

  /** Returns the record with this simple name, including those that only built-in rules use. */
  public static Optional<Class<? extends Record>> ofBuiltInRules(String name) {
    return Optional.<Class<?>>ofNullable(find(name))
        .filter(Class::isRecord)
        .map(type -> type.asSubclass(Record.class));
  }

  /** Returns the type with this simple name, or null. These types need no import. */
  public static Class<?> find(String name) {
    if (FOUND.size() > MAX_CACHED_NAMES) {
      FOUND.clear();
    }
    return FOUND.computeIfAbsent(name, Vocabulary::search).orElse(null);
  }

  private static Optional<Class<?>> search(String name) {
    return SUBPACKAGES.stream()
        .<Class<?>>map(part -> load(ROOT + part + "." + name))
        .filter(Objects::nonNull)
        .findFirst();
  }

  /** Returns the facts and conclusions of custom rules. */
  static Stream<Class<? extends Record>> types() {
    return Stream.concat(FACTS.stream(), CONCLUSION_TYPES.stream());
  }

  /** Returns the simple names of the {@link #types} and of the enums in their fields. */
  static List<String> simpleNames() {
    Stream<Class<?>> enums =
        types()
            .flatMap(type -> Stream.of(type.getRecordComponents()))
            .<Class<?>>map(RecordComponent::getType)
            .filter(Class::isEnum);
    return Stream.concat(types(), enums).map(Class::getSimpleName).distinct().toList();
  }

  /** Returns whether a record has a component with this name. */
  public static boolean hasField(Class<? extends Record> type, String name) {
    return Stream.of(type.getRecordComponents()).anyMatch(field -> field.getName().equals(name));
  }

  /** Returns the kind of name that a field holds: {@code node}, {@code resource} or null. */
  public static String meaning(Class<?> record, String field) {
    if (!record.isRecord()) {
      return null;
    }
    if (field.equals("node")
        || record == ClusterNode.class && field.equals("name")
        || record == ResourceMoved.class && field.equals("from")) {
      return "node";
    }
    return RESOURCE_FIELDS.contains(field)
            || record == ConfiguredResource.class && field.equals("id")
        ? "resource"
        : null;
  }

  /** Returns whether the named conclusion type affects how the status is interpreted. */
  static boolean affectsStatus(String name) {
    return STATUS_AFFECTING_CONCLUSIONS.stream()
        .anyMatch(type -> type.getSimpleName().equals(name));
  }

  /** Returns whether the named fact type is independent of the status. */
  static boolean isConfigured(String name) {
    return CONFIGURATION_FACTS.stream().anyMatch(type -> type.getSimpleName().equals(name));
  }

  /** Returns whether rules in the given package override built-in ones. */
  static boolean isBuiltInPackage(String packageName) {
    return (packageName + ".").startsWith("io.rulemaker.policies.");
  }

  /** Returns a type name without its package. */
  public static String simpleName(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }
}
