package io.rulemaker.harness.sim;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.simulator.RandomChoices;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A generated cluster, described independently of the scheduler so that checks can rely on it.
 *
 * @param capacity the CPUs of each node; 0 if the placement ignores capacity
 * @param bestNode the node on which agents set the highest promotion score in their first monitor;
 *     null if the scores are permanent node attributes
 */
record ServiceModel(
    List<String> nodes, List<Service> services, int capacity, @Nullable String bestNode) {
  enum Type {
    PLAIN,
    GUEST,
    CLONE,
    PROMOTABLE;

    boolean isCloned() {
      return this == CLONE || this == PROMOTABLE;
    }
  }

  /**
   * A resource.
   *
   * @param prerequisites those after whose start, or promotion, it is ordered
   * @param colocated whether it must run with the first of them
   */
  record Service(
      String id,
      Type type,
      boolean notified,
      int cpus,
      String home,
      List<Service> prerequisites,
      boolean colocated) {}

  static ServiceModel generate(RandomChoices random) {
    List<String> nodes =
        IntStream.rangeClosed(1, random.between(3, 4)).mapToObj(i -> "n" + i).toList();
    int capacity = random.percent(40) ? random.between(3, 5) : 0;
    List<Service> services = new ArrayList<>();
    String bestNode = random.percent(35) ? random.pick(nodes) : null;
    if (random.percent(50)) {
      services.add(new Service("storage", Type.CLONE, random.percent(40), 0, "", List.of(), false));
    }
    if (random.percent(60)) {
      services.add(new Service("db", Type.PROMOTABLE, random.percent(60), 0, "", List.of(), false));
    }
    for (int i = random.between(3, 6); i > 0; i--) {
      List<Service> prerequisites =
          services.stream()
              // A colocated dependent would take part in the choice of the primary.
              .filter(each -> bestNode == null || each.type != Type.PROMOTABLE)
              .filter(any -> random.percent(30))
              .limit(2)
              .toList();
      Type type = random.percent(35) ? Type.GUEST : Type.PLAIN;
      boolean colocated = random.percent(35);
      int cpus = capacity > 0 ? random.between(1, 2) : 0;
      services.add(
          new Service(
              "r" + services.size(),
              type,
              false,
              cpus,
              random.pick(nodes),
              prerequisites,
              colocated));
    }
    return new ServiceModel(nodes, services, capacity, bestNode);
  }

  Optional<Service> find(String id) {
    return services.stream().filter(each -> each.id.equals(id)).findFirst();
  }

  List<Service> dependentsOf(Service service) {
    return services.stream().filter(each -> each.prerequisites.contains(service)).toList();
  }

  Element toCib() {
    StringBuilder text = new StringBuilder();
    for (int i = 1; i <= nodes.size(); i++) {
      text.append("node %d: %s".formatted(i, nodes.get(i - 1)));
      text.append(bestNode == null ? " attributes master-db=" + 10 * i : "");
      text.append(capacity > 0 ? " utilization cpu=" + capacity : "").append('\n');
    }
    text.append("primitive power stonith:fence_virsh\nop_defaults timeout=90s\n");
    text.append("rsc_defaults resource-stickiness=1\n");
    text.append(capacity > 0 ? "property placement-strategy=utilization\n" : "");
    services.forEach(service -> describe(service, text));
    try {
      Element cib =
          ClusterReader.parse(text.toString(), "a generated cluster", ClusterReader.Status.NONE);
      cib.getOrCreateChild("status");
      return cib;
    } catch (CibException e) {
      throw new IllegalStateException(text.toString(), e);
    }
  }

  private static void describe(Service service, StringBuilder text) {
    String id = service.id;
    text.append("primitive %s ocf:sim:Dummy params version=0".formatted(id));
    text.append(service.type == Type.GUEST ? " meta allow-migrate=true" : "");
    text.append(service.cpus > 0 ? " utilization cpu=" + service.cpus : "");
    text.append(" op monitor interval=20s");
    text.append(
        service.type == Type.PROMOTABLE ? " op monitor interval=19s role=Promoted\n" : "\n");
    text.append(
        service.type.isCloned()
            ? "clone %s %s meta notify=%s promotable=%s\n"
                .formatted(nameOf(service), id, service.notified, service.type == Type.PROMOTABLE)
            : "location %s-home %s 50: %s\n".formatted(id, id, service.home));
    for (Service first : service.prerequisites) {
      boolean promoted = first.type == Type.PROMOTABLE;
      text.append(
          "order %s-after-%s Mandatory: %s:%s %s:start\n"
              .formatted(id, first.id, nameOf(first), promoted ? "promote" : "start", id));
      // An ordering alone does not make a dependent follow the promoted role.
      if (promoted || (service.colocated && first.equals(service.prerequisites.get(0)))) {
        text.append(
            "colocation %s-with-%s inf: %s %s%s\n"
                .formatted(id, first.id, id, nameOf(first), promoted ? ":Promoted" : ""));
      }
    }
  }

  /** Returns the ID of a service's top-level resource. */
  static String nameOf(Service service) {
    return service.type.isCloned() ? service.id + "-clone" : service.id;
  }
}
