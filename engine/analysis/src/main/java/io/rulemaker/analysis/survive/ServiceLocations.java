package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds the nodes on which services run. Services are identified by their configured names. */
public final class ServiceLocations {
  private ServiceLocations() {}

  /**
   * Returns the nodes of each running service. A promoted role counts as a separate service, {@code
   * NAME (promoted)}. Fence devices and the implicit resources of bundles are excluded.
   */
  public static Map<String, Set<String>> of(Cluster cluster) {
    return locate(cluster, primitive -> InstanceIds.stripInstanceNumber(primitive.id));
  }

  /** Like {@link #of}, but lists each instance of a unique clone under its own ID. */
  public static Map<String, Set<String>> ofInstances(Cluster cluster) {
    return locate(cluster, Primitive::historyId);
  }

  private static Map<String, Set<String>> locate(
      Cluster cluster, Function<Primitive, String> naming) {
    Map<String, Set<String>> places = new TreeMap<>();
    for (Primitive primitive : cluster.primitives()) {
      if (!isService(primitive) || primitive.hasFailed()) {
        continue;
      }
      String name = naming.apply(primitive);
      for (Node node : primitive.seen.activeOn) {
        if (!node.online()) {
          continue; // The node is lost but not yet fenced.
        }
        places.computeIfAbsent(name, each -> new TreeSet<>()).add(node.name);
        if (primitive.role() == Role.PROMOTED) {
          places.computeIfAbsent(promoted(name), each -> new TreeSet<>()).add(node.name);
        }
      }
    }
    return places;
  }

  /**
   * Returns the services that should be running: those that are not deleted, disabled or unmanaged.
   *
   * @param cluster the cluster; only its configuration needs to have been read
   */
  public static Set<String> wanted(Cluster cluster) {
    return enabled(cluster, Primitive::isManaged);
  }

  /** Like {@link #wanted}, but includes the services that a failure has blocked. */
  public static Set<String> wantedOrBlocked(Cluster cluster) {
    return enabled(
        cluster,
        each ->
            each.isManaged()
                || (each.isBlocked() && each.config.managed() && !each.seen.maintenance()));
  }

  /** Returns the causes of a decision's actions, and then of the enabled services that are down. */
  public static List<Cause> causes(Explainer explainer) {
    List<Cause> causes = new ArrayList<>(explainer.actionCauses());
    causes.addAll(explainer.outageCauses(enabled(explainer.decision().cluster())));
    return causes;
  }

  /** Like {@link #wanted}, but includes the unmanaged services. */
  public static Set<String> enabled(Cluster cluster) {
    return enabled(cluster, primitive -> true);
  }

  private static Set<String> enabled(Cluster cluster, Predicate<Primitive> selected) {
    Set<String> wanted = new TreeSet<>();
    if (cluster.options().stopAllResources) {
      return wanted;
    }
    for (Primitive primitive : cluster.primitives()) {
      Role requested = primitive.config.requestedRole();
      boolean enabled = !primitive.seen.removed() && requested != Role.STOPPED;
      if (isService(primitive) && selected.test(primitive) && enabled) {
        String name = InstanceIds.stripInstanceNumber(primitive.id);
        wanted.add(name);
        if (primitive.config.promotable()
            && requested == null
            && (primitive.enclosingClone() == null
                || primitive.enclosingClone().settings.promotedMax() > 0)) {
          wanted.add(promoted(name));
        }
      }
    }
    return wanted;
  }

  /** Returns the services whose stop is no outage, according to their meta attribute. */
  static Set<String> expendable(Cluster cluster) {
    Set<String> names = new TreeSet<>();
    for (Primitive primitive : cluster.primitives()) {
      if (Booleans.isTrue(primitive.config.meta("expendable"))) {
        String name = InstanceIds.stripInstanceNumber(primitive.id);
        names.addAll(List.of(name, promoted(name)));
      }
    }
    return names;
  }

  /** Returns whether a primitive is neither a fence device nor an implicit part of a bundle. */
  static boolean isService(Primitive primitive) {
    return !primitive.config.internal() && !primitive.config.fenceDevice();
  }

  /** Returns the name of a service in its promoted role. */
  public static String promoted(String name) {
    return name + " (promoted)";
  }
}
