package io.rulemaker.scheduler.policy;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.demand.CapacityDemand;
import io.rulemaker.rules.demand.FailureLimit;
import io.rulemaker.rules.demand.OnFailDemand;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies the conclusions that override a setting of primitives. A conclusion about a group, clone
 * or bundle applies to its primitives, unless another conclusion names them more specifically.
 * Among conclusions that use the same name, the last one wins.
 */
final class ResourceDemands {
  private record Setting(Primitive primitive, Class<?> type, String key) {}

  private final Cluster cluster;
  private final Conclusions conclusions;

  /**
   * For each setting, the nesting distance between the primitive and the resource named in the
   * conclusion that set it; 0 if the conclusion names the primitive itself.
   */
  private final Map<Setting, Integer> distances = new HashMap<>();

  ResourceDemands(Cluster cluster, Conclusions conclusions) {
    this.cluster = cluster;
    this.conclusions = conclusions;
  }

  void apply(FailureLimit limit) {
    for (Primitive primitive : primitives(limit, limit.resource())) {
      if (prevails(new Setting(primitive, FailureLimit.class, ""), limit.resource())) {
        cluster.policyThresholds.put(primitive, limit.threshold());
      }
    }
  }

  void apply(OnFailDemand demand) {
    String operation = demand.operation();
    for (Primitive primitive : primitives(demand, demand.resource())) {
      if (prevails(new Setting(primitive, OnFailDemand.class, operation), demand.resource())) {
        cluster.policyOnFail.put(primitive.id + "/" + operation, demand.onFail());
        if (InstanceIds.stripInstanceNumber(demand.resource()).equals(demand.resource())) {
          // Also store the value under the id without the instance number, for instances that are
          // created later, while the status is read.
          String cloned = InstanceIds.stripInstanceNumber(primitive.id);
          cluster.policyOnFail.put(cloned + "/" + operation, demand.onFail());
        }
      }
    }
  }

  void apply(CapacityDemand demand) {
    named(demand, demand.resource()).forEach(resource -> setUtilization(resource, demand));
    if (cluster.options().placementStrategy == Options.Placement.DEFAULT) {
      cluster.warn(
          Code.IGNORED_CONCLUSION,
          null,
          conclusions.derivationOf(demand)
              + " sets a utilization, which does not limit placement with"
              + " placement-strategy=default",
          "set placement-strategy to utilization, balanced or minimal");
    }
  }

  /** Sets the utilization of each clone instance, or of a group's first member. */
  private void setUtilization(Resource resource, CapacityDemand demand) {
    if (resource.hasInstances()) {
      resource.parts().forEach(part -> setUtilization(part, demand));
      return;
    }
    int amount = demand.amount();
    for (Primitive primitive : resource.primitives()) {
      Setting setting = new Setting(primitive, CapacityDemand.class, demand.attribute());
      if (prevails(setting, demand.resource())) {
        primitive.config.utilization().put(demand.attribute(), amount);
      }
      amount = 0;
    }
  }

  private boolean prevails(Setting setting, String name) {
    int distance = ResourceNames.enclosing(setting.primitive()).indexOf(name) + 1;
    return distances.merge(setting, distance, Math::min) == distance;
  }

  private List<Primitive> primitives(Object conclusion, String name) {
    return named(conclusion, name).stream().flatMap(each -> each.primitives().stream()).toList();
  }

  private List<Resource> named(Object conclusion, String name) {
    List<Resource> named = ResourceNames.resolve(cluster, name);
    if (named.isEmpty()) {
      cluster.reportUnknownName(
          Code.IGNORED_CONCLUSION,
          String.valueOf(conclusions.derivationOf(conclusion)),
          "resource",
          name);
    }
    return named;
  }
}
