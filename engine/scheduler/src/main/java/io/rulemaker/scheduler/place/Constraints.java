package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.demand.OrderDemand;
import io.rulemaker.rules.place.ColocationPreference;
import io.rulemaker.rules.place.LeaveAlone;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.PromotionPreference;
import io.rulemaker.rules.place.PromotionVeto;
import io.rulemaker.scheduler.constraint.OrderConstraints;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.model.Tasks;
import java.util.Comparator;
import java.util.List;

/**
 * Applies node health (PL-9) and the {@code <constraints>} section (phase 8, PL-7, PL-8, §5, T-2,
 * OG-4). Converts the configuration and status to facts, then applies the conclusions of the
 * built-in rules and custom policies in CIB order.
 */
public final class Constraints {
  private static final Comparator<LocationScore> LOCATIONS =
      Comparator.comparingInt(LocationScore::position)
          .thenComparing(LocationScore::resource)
          .thenComparing(LocationScore::source)
          .thenComparing(location -> location.scores().toString());

  private static final Comparator<ColocationPreference> COLOCATIONS =
      Comparator.comparingInt(ColocationPreference::position)
          .thenComparing(ColocationPreference::dependent)
          .thenComparing(ColocationPreference::primary)
          .thenComparing(ColocationPreference::source)
          .thenComparing(ColocationPreference::score);

  private final Cluster cluster;
  private final ConclusionApplier applier;

  private Constraints(Cluster cluster) {
    this.cluster = cluster;
    this.applier = new ConclusionApplier(cluster);
  }

  /**
   * Reads and applies the constraints. The other conclusions of the built-in placement rules are
   * applied by {@link NodeCriteria}.
   */
  public static void read(Cluster cluster) {
    Constraints constraints = new Constraints(cluster);
    List<Object> facts = PlaceFacts.all(cluster);
    if (!facts.isEmpty()) {
      boolean reasons = cluster.placementRecorder != PlacementRecorder.NONE;
      cluster.placeConclusions.addAll(cluster.policies.derive(Phase.PLACE, facts, reasons));
    }
    Conclusions conclusions = cluster.placeConclusions;
    cluster.userConclusions.removeSame(conclusions);
    TicketPrecedence.apply(cluster);
    sorted(conclusions, FencingDemand.class).forEach(constraints.applier::fence);
    constraints.applyConclusions(conclusions);
    constraints.readOrderings();
    constraints.applyConclusions(cluster.userConclusions);
    sorted(cluster.userConclusions, OrderDemand.class).forEach(constraints::applyOrder);
  }

  /** Returns the children of the constraints section; empty if there is none. */
  static List<Element> elements(Cluster cluster) {
    Element section = cluster.document.configuration("constraints");
    return section == null ? List.of() : section.children();
  }

  private void readOrderings() {
    for (Element order : cluster.document.configured("constraints", "rsc_order")) {
      OrderConstraints.read(cluster, order);
    }
  }

  private void applyConclusions(Conclusions conclusions) {
    Health.apply(cluster, conclusions, applier);
    sorted(conclusions.of(LocationScore.class)).forEach(applier::addLocation);
    conclusions.of(ColocationPreference.class).stream()
        .sorted(COLOCATIONS)
        .forEach(applier::addColocation);
    sorted(conclusions, LeaveAlone.class).forEach(applier::leaveAlone);
    sorted(conclusions, PromotionVeto.class).forEach(applier::vetoPromotion);
    sorted(conclusions, PromotionPreference.class).forEach(applier::preferPromotion);
  }

  private static <T> List<T> sorted(Conclusions conclusions, Class<T> type) {
    return conclusions.of(type).stream().sorted(Comparator.comparing(Object::toString)).toList();
  }

  /** Sorts the scores into a deterministic order that depends only on their content. */
  static List<LocationScore> sorted(List<LocationScore> scores) {
    return scores.stream().sorted(LOCATIONS).toList();
  }

  /**
   * Adds an ordering constraint from a custom policy. An ordering between a start or promote and a
   * stop or demote is not symmetrical, because its inverse would create a cycle.
   */
  private void applyOrder(OrderDemand order) {
    boolean symmetrical =
        Tasks.deactivates(Task.of(order.firstAction()))
            == Tasks.deactivates(Task.of(order.thenAction()));
    OrderConstraints.read(
        cluster,
        new Element("rsc_order")
            .set("id", cluster.userConclusions.derivationOf(order).toString())
            .set("first", targetId(order.first()))
            .set("first-action", order.firstAction())
            .set("then", targetId(order.then()))
            .set("then-action", order.thenAction())
            .set("kind", order.kind())
            .set("symmetrical", String.valueOf(symmetrical)));
  }

  private String targetId(String name) {
    Resource target = ResourceNames.target(cluster, name);
    return target == null ? name : target.id;
  }
}
