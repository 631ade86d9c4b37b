package io.rulemaker.analysis.verify;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Role;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that a primitive has the clone settings and the monitors that its roles need. */
public record RoleCheck(Cluster cluster, Primitive primitive) {
  /**
   * The agents that work only in a promotable clone, mapped to whether they also need
   * notifications.
   */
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

  /** Returns whether this check knows an agent's requirements without reading its metadata. */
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
      warnUnmonitored("no monitor operation: failures of this resource", false, 30);
    } else if (!monitored.contains(Role.STARTED)) {
      warnUnmonitored(
          promotable
              ? "no monitor for the unpromoted role: failures of unpromoted instances"
              : "only the promoted role is monitored, but the resource is not promotable: failures",
          false,
          31);
    } else if (promotable && primitive.parent == clone) {
      checkPromotedRole(clone);
    }
  }

  /** Extends {@link #check} to the members of promoted groups, and to monitors that never run. */
  void review() {
    Clone clone = primitive.enclosingClone();
    boolean promotable = clone != null && clone.config.promotable();
    Role actual = promotable ? Role.UNPROMOTED : Role.STARTED;
    Role impossible = promotable ? Role.STARTED : Role.UNPROMOTED;
    List<Role> roles = monitors().map(each -> Role.parse(each.role()).orElse(actual)).toList();
    if (roles.contains(impossible) && !roles.contains(actual)) {
      cluster.warn(
          Code.UNMONITORED,
          primitive.config.definition(),
          "the monitor for role %s never runs, because the resource is %s: failures will not be detected"
              .formatted(impossible.text(), promotable ? "promotable" : "not promotable"),
          "remove the role from the monitor");
    }
    if (promotable && monitoredRoles().contains(Role.STARTED)) {
      checkPromotedRole(clone);
    }
  }

  private void checkPromotedRole(Clone clone) {
    if (clone.settings.promotedMax() > 0 && !monitoredRoles().contains(Role.PROMOTED)) {
      warnUnmonitored(
          "no monitor for the promoted role: failures of the promoted instance", true, 11);
    }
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
          Code.NOT_PROMOTABLE,
          primitive.config.definition(),
          "agent '" + type + "' works only in a promotable clone",
          clone == null
              ? "run 'rulemaker configure clone %1$s-clone %1$s meta %2$s'"
                  .formatted(id(), settings)
              : "set " + settings + " for " + clone.id);
    } else if (needsNotify && !clone.notifies()) {
      cluster.warn(
          Code.MISSING_SETTING,
          clone.config.definition(),
          "agent '" + type + "' requires notifications to coordinate its instances",
          "set notify=true for " + clone.id);
    }
  }

  /** Returns the roles with an enabled recurring monitor; unpromoted counts as started. */
  private Set<Role> monitoredRoles() {
    return monitors()
        .map(each -> Role.parse(each.role()).orElse(Role.STARTED))
        .filter(role -> role != Role.STOPPED)
        .map(role -> role == Role.PROMOTED ? role : Role.STARTED)
        .collect(Collectors.toSet());
  }

  private Stream<OperationDefinition> monitors() {
    return primitive.operations.stream()
        .filter(each -> each.name().equals("monitor") && each.intervalMs() > 0)
        .filter(each -> !Booleans.isFalse(each.xml().get("enabled")));
  }

  /**
   * Returns the arguments of {@code configure monitor} that add a monitor, such as {@code
   * db:Promoted 11s}. The interval is increased until no other monitor has it (AC-29).
   */
  public String monitorArguments(boolean promoted, int seconds) {
    boolean isUsed =
        primitive.operations.stream()
            .anyMatch(
                each -> each.name().equals("monitor") && each.intervalMs() == seconds * 1000L);
    return isUsed
        ? monitorArguments(promoted, seconds + 1)
        : id() + (promoted ? ":Promoted " : " ") + seconds + "s";
  }

  private void warnUnmonitored(String failures, boolean promoted, int seconds) {
    cluster.warn(
        Code.UNMONITORED,
        primitive.config.definition(),
        failures + " will not be detected",
        "add one with 'rulemaker configure monitor " + monitorArguments(promoted, seconds) + "'");
  }

  private String id() {
    return primitive.config.definition().id();
  }
}
