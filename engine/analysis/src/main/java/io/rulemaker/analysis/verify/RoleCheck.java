package io.rulemaker.analysis.verify;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that a primitive has the clone settings and the monitors that its roles need. */
public record RoleCheck(Cluster cluster, Primitive primitive) {
  /** The agents that work only in a promotable clone, and whether they also need notifications. */
  private static final Map<String, Boolean> PROMOTABLE_AGENTS =
      Map.of(
          "ag", true,
          "drbd", true,
          "galera", false,
          "mariadb", true,
          "pgsqlms", true,
          "rabbitmq-server-ha", true,
          "SAPHana", false,
          "SAPHanaController", false);

  /** Returns whether this check knows an agent's needs without its metadata. */
  public static boolean knows(String agentType) {
    return PROMOTABLE_AGENTS.containsKey(agentType);
  }

  void check() {
    Clone clone = primitive.enclosingClone();
    boolean promotable = clone != null && clone.config.promotable();
    checkAgent(clone, promotable);
    if (primitive.config.fenceDevice() || primitive.config.remoteConnection()) {
      return;
    }
    Set<Role> monitored = monitoredRoles();
    if (monitored.isEmpty()) {
      warnUnmonitored("no monitor operation: failures of this resource", " 30s");
    } else if (!monitored.contains(Role.STARTED)) {
      warnUnmonitored(
          promotable
              ? "no monitor for the unpromoted role: failures of unpromoted instances"
              : "only the promoted role is monitored, but the resource is not promotable: failures",
          " 31s");
    } else if (promotable && !monitored.contains(Role.PROMOTED) && hasOwnPromotedRole(clone)) {
      warnUnmonitored(
          "no monitor for the promoted role: failures of the promoted instance", ":Promoted 11s");
    }
  }

  /** A group may have members that take no part in its promotion. */
  private boolean hasOwnPromotedRole(Clone clone) {
    return primitive.parent == clone && clone.settings.promotedMax() > 0;
  }

  private void checkAgent(Clone clone, boolean promotable) {
    String type = String.valueOf(primitive.config.agent().type());
    if (!knows(type) || !"ocf".equalsIgnoreCase(primitive.config.agent().agentClass())) {
      return;
    }
    boolean needsNotify = PROMOTABLE_AGENTS.get(type);
    String settings = "promotable=true" + (needsNotify ? " notify=true" : "");
    if (!promotable) {
      cluster.warn(
          primitive.config.definition(),
          "agent '" + type + "' works only in a promotable clone",
          clone == null
              ? "run 'rulemaker configure clone %1$s-clone %1$s meta %2$s'"
                  .formatted(id(), settings)
              : "set " + settings + " for " + clone.id);
    } else if (needsNotify && !clone.notifies()) {
      cluster.warn(
          clone.config.definition(),
          "agent '" + type + "' requires notifications to coordinate its instances",
          "set notify=true for " + clone.id);
    }
  }

  /** Returns the roles with an enabled recurring monitor; unpromoted counts as started. */
  private Set<Role> monitoredRoles() {
    return primitive.operations.stream()
        .filter(each -> each.name().equals("monitor") && each.intervalMs() > 0)
        .filter(each -> !Booleans.isFalse(each.xml().get("enabled")))
        .map(each -> Role.parse(each.role()).orElse(Role.STARTED))
        .filter(role -> role != Role.STOPPED)
        .map(role -> role == Role.PROMOTED ? role : Role.STARTED)
        .collect(Collectors.toSet());
  }

  private void warnUnmonitored(String failures, String arguments) {
    cluster.warn(
        primitive.config.definition(),
        failures + " will not be detected",
        "add one with 'rulemaker configure monitor " + id() + arguments + "'");
  }

  private String id() {
    return primitive.config.definition().id();
  }
}
