package io.rulemaker.scheduler.place;

import static io.rulemaker.cib.value.InstanceIds.stripInstanceNumber;

import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.ResourceMeta;
import io.rulemaker.rules.fact.ResourceParameter;
import io.rulemaker.rules.fact.ResourceUtilization;
import io.rulemaker.scheduler.config.MetaAttributes;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Builds the facts about the configuration of resources. A setting yields one fact for the resource
 * on which it is configured, and facts marked {@code implied} for the other resources that it
 * affects.
 *
 * @param wanted the types of facts that are needed; others may be skipped
 * @param facts the list to append to
 */
record ConfigurationFacts(
    Cluster cluster, Predicate<Class<? extends Record>> wanted, List<Object> facts) {
  /** The meta-attribute that holds the number of an instance. */
  private static final String INSTANCE_NUMBER = "clone";

  /** Adds the facts of one resource, without its descendants. */
  void add(Resource resource) {
    ConfiguredResource configured = ResourceFacts.configured(cluster, resource);
    facts.add(configured);
    boolean instance = resource.enclosingClone() != null;
    addSettings(resource, resource.id, instance);
    if (instance && resource.id.endsWith(":0")) {
      ConfiguredResource cloned = withoutInstanceNumbers(configured);
      facts.add(cloned);
      addSettings(resource, cloned.id(), false);
    }
  }

  private static ConfiguredResource withoutInstanceNumbers(ConfiguredResource instance) {
    return new ConfiguredResource(
        stripInstanceNumber(instance.id()),
        instance.kind(),
        instance.agent(),
        stripInstanceNumber(instance.parent()),
        instance.priority(),
        instance.managed(),
        instance.stickiness(),
        instance.migrationThreshold(),
        instance.collective(),
        true);
  }

  private void addSettings(Resource resource, String id, boolean instance) {
    if (wanted.test(ResourceMeta.class)) {
      addMeta(resource, id, instance);
    }
    if (resource instanceof Primitive primitive && wanted.test(ResourceParameter.class)) {
      Parameters.of(cluster, primitive, null)
          .forEach((name, value) -> facts.add(new ResourceParameter(id, name, value, instance)));
    }
    if (wanted.test(ResourceUtilization.class)) {
      boolean implied = instance || resource.isCollective();
      utilization(resource)
          .forEach((name, amount) -> facts.add(new ResourceUtilization(id, name, amount, implied)));
    }
  }

  private void addMeta(Resource resource, String id, boolean instance) {
    Map<String, String> ofParent =
        resource.parent == null ? Map.of() : MetaAttributes.forPolicies(cluster, resource.parent);
    MetaAttributes.forPolicies(cluster, resource)
        .forEach(
            (name, value) -> {
              if (id.equals(resource.id) || !name.equals(INSTANCE_NUMBER)) {
                boolean inherited = value.equals(ofParent.get(name));
                facts.add(new ResourceMeta(id, name, value, instance || inherited));
              }
            });
  }

  /** Returns the capacity that a resource uses on one node. */
  private static Map<String, Integer> utilization(Resource resource) {
    if (resource.hasInstances()) {
      return resource.parts().isEmpty() ? Map.of() : utilization(resource.parts().get(0));
    }
    Map<String, Integer> amounts = new HashMap<>();
    resource.primitives().forEach(primitive -> Capacity.addTo(amounts, primitive));
    return amounts;
  }
}
