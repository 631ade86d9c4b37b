package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.config.ConfiguredParameter;
import io.rulemaker.scheduler.config.OperationSettings;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks operations, meta-attributes and agents of resources. */
final class ResourceCheck {

  /** The standard operation names, used to detect misspellings. */
  private static final List<String> OPERATIONS =
      List.of(
          "start",
          "stop",
          "monitor",
          "promote",
          "demote",
          "notify",
          "migrate",
          "migrate_to",
          "migrate_from",
          "reload",
          "reload-agent",
          "validate-all",
          "meta-data",
          "methods",
          "status");

  /**
   * The required parameters of the most common agents, for use when the agent is not installed on
   * this host.
   */
  static final Map<String, List<String>> REQUIRED =
      Map.of(
          "IPaddr2", List.of("ip"),
          "IPaddr", List.of("ip"),
          "Filesystem", List.of("device", "directory"),
          "VirtualDomain", List.of("config"),
          "drbd", List.of("drbd_resource"));

  private static final String NEVER_RECURRING = "start|stop|promote|demote|migrate_(to|from)";

  private static final Set<String> SINGLE_HOST_FILE_SYSTEMS =
      Set.of("ext2", "ext3", "ext4", "xfs", "btrfs");

  private final Cluster cluster;
  private final OptionCheck options;
  private final Map<String, String> addresses = new HashMap<>();

  ResourceCheck(Cluster cluster, OptionCheck options) {
    this.cluster = cluster;
    this.options = options;
  }

  void check() {
    cluster.resources.forEach(this::check);
  }

  private void check(Resource resource) {
    if (resource.config.internal()) {
      return;
    }
    options.check(resource);
    if (resource instanceof Primitive primitive) {
      checkOperations(primitive);
      checkParameters(primitive);
      new RoleCheck(cluster, primitive).check();
    } else if (resource instanceof Clone clone) {
      // All instances have the same configuration.
      check(clone.instances.get(0));

      checkMounts(clone);
    } else if (resource instanceof Bundle bundle) {
      if (bundle.inner() != null) {
        check(bundle.inner());
      }
    } else {
      resource.children().forEach(this::check);
    }
  }

  private void checkOperations(Primitive primitive) {
    Set<String> known = new HashSet<>();
    for (OperationDefinition operation : primitive.operations) {
      Element xml = operation.xml();
      String name = operation.name();
      if (!known.add(name + " every " + operation.intervalMs() + " ms")) {
        cluster.error(
            Code.DUPLICATE_OPERATION,
            xml,
            "duplicate operation '%s' of %s with interval %s ms; only the first is used"
                .formatted(name, id(primitive), operation.intervalMs()),
            "use a different interval for each, even if their roles differ",
            name,
            operation.intervalMs());
      }
      if (operation.intervalMs() > 0 && name.matches(NEVER_RECURRING)) {
        cluster.error(
            Code.CANNOT_RECUR,
            xml,
            "operation '" + name + "' cannot recur, so it is ignored",
            "set interval=0",
            name,
            xml.id());
      }
      // Agents may define custom operations, so report only likely misspellings.
      SpellingSuggester.suggest(name, OPERATIONS)
          .ifPresent(
              remedy ->
                  cluster.warn(
                      Code.UNKNOWN_SETTING, xml, "unknown operation name '" + name + "'", remedy));
      // Called for its side effect of reporting invalid timeouts, delays and on-fail values.
      OperationSettings.meta(cluster, primitive, operation, name, operation.intervalMs());
    }
  }

  /**
   * Checks for missing required parameters, duplicate addresses and missing netmasks. Without a
   * netmask, the agent uses the netmask of the matching network, which may differ between nodes.
   */
  private void checkParameters(Primitive primitive) {
    String type = primitive.config.agent().type();
    if (!"ocf".equalsIgnoreCase(primitive.config.agent().agentClass())) {
      return;
    }
    for (String name : REQUIRED.getOrDefault(String.valueOf(type), List.of())) {
      if (ConfiguredParameter.of(cluster, primitive, name).isEmpty()) {
        cluster.warn(
            Code.MISSING_SETTING,
            primitive.config.definition(),
            "required parameter '" + name + "' of '" + type + "' is missing",
            "set it with 'rulemaker resource param " + id(primitive) + " " + name + "=…'");
      }
    }
    boolean address = "IPaddr2".equals(type) || "IPaddr".equals(type);
    String ip = address ? ConfiguredParameter.of(cluster, primitive, "ip") : "";
    String other = ip.isEmpty() ? null : addresses.putIfAbsent(ip, id(primitive));
    if (other != null && !other.equals(id(primitive))) {
      cluster.warn(
          Code.CONFLICTING_SETTINGS,
          primitive.config.definition(),
          "address '" + ip + "' is also used by '" + other + "'",
          "choose another address, or remove one of the resources");
    }
    if (address && ConfiguredParameter.of(cluster, primitive, "cidr_netmask").isEmpty()) {
      cluster.warn(
          Code.MISSING_SETTING,
          primitive.config.definition(),
          "'" + type + "' has no cidr_netmask, so the agent guesses it on each node",
          "set cidr_netmask, such as 24");
    }
  }

  private static String id(Primitive primitive) {
    return primitive.config.definition().id();
  }

  /**
   * Warns about a cloned single-host file system, which is corrupted if a second node mounts it.
   */
  private void checkMounts(Clone clone) {
    if (clone.settings.max() < 2) {
      return;
    }
    for (Primitive primitive : clone.instances.get(0).primitives()) {
      String type = ConfiguredParameter.of(cluster, primitive, "fstype");
      if ("Filesystem".equals(primitive.config.agent().type())
          && SINGLE_HOST_FILE_SYSTEMS.contains(type)
          && !Booleans.isTrue(ConfiguredParameter.of(cluster, primitive, "force_clones"))) {
        cluster.warn(
            Code.UNSAFE,
            clone.config.definition(),
            "the clone mounts '%s' on several nodes at once, which corrupts the data on a"
                    .formatted(type)
                + " shared disk",
            "remove " + id(primitive) + " from the clone, or use gfs2 or ocfs2");
      }
    }
  }
}
