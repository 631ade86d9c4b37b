package io.rulemaker.node.tools;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Require;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.command.ToolOptions;
import io.rulemaker.common.command.ToolOptions.UsageException;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.tools.AgentChanges.Kind;
import io.rulemaker.node.tools.AgentChanges.Update;
import io.rulemaker.node.tools.ToolCall.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Implements the tools that agents call: sets and reads node attributes and promotion scores, and
 * lists nodes (L-26, L-39). {@link ResourceTool} and {@link CibQueryTools} implement the other
 * tools. Invocations that none of the distributions' agents use are rejected.
 */
public final class ToolCommands {
  static final List<String> NAMES =
      List.of(
          "crm_attribute",
          "crm_master",
          "crm_standby",
          "crm_failcount",
          "crm_node",
          "attrd_updater",
          "cibadmin",
          "crmadmin",
          "crm_mon",
          "crm_resource",
          "crm_simulate");

  private static final String ATTRIBUTE_OPTIONS =
      "n/name,attr-name: N/node: U/node: v/update,attr-value: l/lifetime: t/type: d/default:"
          + " s/set-name: p/promotion?"
          + " G/query,get-value D/delete,delete-attr Q/quiet q/quiet i/id: z/utilization"
          + " !/inhibit-policy-engine V/-,verbose !/-,output-as:";
  private static final String UPDATER_OPTIONS =
      "n/name: N/node: v/update: U/update: B/update-both: d/delay: D/delete Q/query A/all q/quiet"
          + " S/section: s/set: l/lifetime: p/private W/wait: R/refresh V/-,verbose !/-,output-as:";

  private final String node;
  private final Admin admin;
  private final AgentChanges changes;

  /**
   * Creates the tools for the given node.
   *
   * @param background sends dampened attribute updates, one at a time and in order
   */
  public ToolCommands(String node, Admin admin, Executor background) {
    this.node = node;
    this.admin = admin;
    this.changes = new AgentChanges(admin, background);
  }

  public Result run(ToolCall call) {
    try {
      return switch (call.tool()) {
        case "crm_attribute", "crm_master" -> crmAttribute(call);
        case "attrd_updater" -> attrdUpdater(call);
        case "crm_standby" -> crmStandby(call);
        case "crm_failcount" -> crmFailcount(call);
        case "crm_node" -> crmNode(call);
        case "crmadmin" -> crmadmin(call);
        case "corosync-cmapctl" -> new MembershipTools(view()).cmapctl(call);
        case "corosync-cfgtool" -> new MembershipTools(view()).cfgtool(call);
        case "cibadmin" -> new CibQueryTools(admin, changes).cibadmin(call);
        case "crm_mon" -> new CibQueryTools(admin, changes).crmMon(call);
        case "crm_simulate" -> new CibQueryTools(admin, changes).crmSimulate(call);
        case "crm_resource" -> new ResourceTool(node, admin, changes).run(call);
        default -> throw new UsageException("this tool is not supported");
      };
    } catch (UsageException | Require.InvalidFieldException e) {
      return new Result(ExitCodes.USAGE, call.tool() + ": " + e.getMessage());
    } catch (AdminException e) {
      return new Result(exitCode(e), e.getMessage());
    }
  }

  private static int exitCode(AdminException e) {
    if (e.getCause() instanceof EditException) {
      return ExitCodes.NO_SUCH_THING;
    }
    return switch (e.kind()) {
      case INVALID_ARGUMENT, INVALID_CONFIGURATION -> e.kind().exitCode();
      default -> ExitCodes.TEMPORARY;
    };
  }

  private StateView view() {
    return new StateView(admin.state());
  }

  private Result crmAttribute(ToolCall call) throws UsageException {
    ToolOptions options = ToolOptions.parse(call.arguments(), ATTRIBUTE_OPTIONS);
    boolean promotion = call.tool().equals("crm_master") || options.has("promotion");
    String name = promotion ? promotionScoreName(call, options) : options.get("name");
    if (name == null) {
      throw new UsageException("--name or --promotion is required");
    }
    boolean ofNode =
        promotion || options.has("node") || options.has("lifetime") || options.has("utilization");
    String type = options.get("type", ofNode ? "nodes" : "crm_config");
    if (!type.matches("crm_config|nodes|status")) {
      throw new UsageException(
          "invalid --type '" + type + "'; expected crm_config, nodes or status");
    }
    Kind kind =
        kind(options.get("lifetime", promotion || type.equals("status") ? "reboot" : "forever"));
    if (kind == Kind.TRANSIENT && (type.equals("crm_config") || options.has("utilization"))) {
      throw new UsageException(
          "cluster properties and utilization are always permanent; use --lifetime forever");
    }
    String target = options.get("node", node);
    String value = newValue(options);
    if (type.equals("crm_config")) {
      String set = options.get("set-name", "cib-bootstrap-options");
      return isChange(options)
          ? changes.configure(
              "Updated the cluster property " + name, edit -> edit.property(set, name, value))
          : print(options, "crm_config", name, view().property(name));
    }
    if (options.has("utilization")) {
      return isChange(options)
          ? changes.configure(
              "Updated the capacities of " + target,
              edit -> edit.nodeUtilization(target, name, value))
          : print(options, "nodes", name, view().utilization(target, name));
    }
    return isChange(options)
        ? changes.set(new Update(target, name, value, kind, 0))
        : print(options, scope(kind), name, view().attribute(target, name, kind));
  }

  private static boolean isChange(ToolOptions options) {
    return options.has("update") || options.has("delete");
  }

  private static String newValue(ToolOptions options) {
    return options.has("delete") ? null : options.get("update", options.get("update-both"));
  }

  private static Kind kind(String lifetime) throws UsageException {
    return switch (lifetime) {
      case "reboot", "status" -> Kind.TRANSIENT;
      case "forever", "nodes" -> Kind.PERMANENT;
      default ->
          throw new UsageException(
              "invalid --lifetime '" + lifetime + "'; expected reboot or forever");
    };
  }

  private static String scope(Kind kind) {
    return kind == Kind.PERMANENT ? "nodes" : "status";
  }

  private static String promotionScoreName(ToolCall call, ToolOptions options)
      throws UsageException {
    String resource = options.get("promotion", "");
    if (resource.isEmpty()) {
      resource = call.resource();
    }
    if (resource.isEmpty()) {
      throw new UsageException(
          "no resource specified for the promotion score; set OCF_RESOURCE_INSTANCE");
    }
    return "master-" + resource;
  }

  private static Result print(
      ToolOptions options, String scope, String name, Optional<String> found) {
    String value = found.orElse(options.get("default"));
    if (value == null) {
      return Result.notFound("attribute '" + name + "' is not set");
    }
    return Result.of(
        options.has("quiet") ? value : "scope=" + scope + "  name=" + name + " value=" + value);
  }

  private Result attrdUpdater(ToolCall call) throws UsageException {
    ToolOptions options = ToolOptions.parse(call.arguments(), UPDATER_OPTIONS);
    String name = options.get("name");
    if (options.has("refresh")) {
      return Result.OK; // nothing to refresh: attributes are not cached
    }
    if (name == null) {
      throw new UsageException("--name is required");
    }
    String target = options.get("node", node);
    if (options.has("query")) {
      return printByNode(options, target, name);
    }
    if (!isChange(options) && !options.has("update-both")) {
      throw new UsageException("one of --update, --delete or --query is required");
    }
    String delay = options.get("delay", "0");
    long delayMs =
        Durations.interval(delay)
            .orElseThrow(() -> new UsageException("invalid duration '" + delay + "'"));
    Kind kind = options.has("private") ? Kind.PRIVATE : Kind.TRANSIENT;
    return changes.set(new Update(target, name, newValue(options), kind, delayMs));
  }

  private Result printByNode(ToolOptions options, String target, String name) {
    StateView view = view();
    String format = options.has("quiet") ? "%3$s" : "name=\"%s\" host=\"%s\" value=\"%s\"";
    List<String> lines = new ArrayList<>();
    for (String host : options.has("all") ? view.nodes() : List.of(target)) {
      view.attribute(host, name, Kind.TRANSIENT)
          .or(() -> view.attribute(host, name, Kind.PRIVATE))
          .ifPresent(value -> lines.add(format.formatted(name, host, value)));
    }
    return lines.isEmpty()
        ? Result.notFound("attribute '" + name + "' is not set")
        : Result.of(String.join("\n", lines));
  }

  private Result crmStandby(ToolCall call) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(),
            "N/node: U/node: v/update: l/lifetime: G/query,get-value D/delete q/quiet Q/quiet"
                + " i/-,id: V/-,verbose");
    String target = options.get("node", node);
    Kind kind = kind(options.get("lifetime", "forever"));
    if (isChange(options)) {
      return changes.set(new Update(target, "standby", newValue(options), kind, 0));
    }
    String value = view().attribute(target, "standby", kind).orElse("off");
    return print(options, scope(kind), "standby", Optional.of(value));
  }

  private Result crmFailcount(ToolCall call) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(),
            "r/resource: N/node: U/node: G/query D/delete q/quiet Q/quiet n/-,operation:"
                + " I/-,interval: V/-,verbose");
    String resource = options.get("resource", call.resource());
    String target = options.get("node", node);
    if (options.has("delete")) {
      return changes.cleanUp(resource, target);
    }
    String count = view().failCount(target, resource);
    return print(options, "status", "fail-count-" + resource, Optional.of(count));
  }

  private Result crmNode(ToolCall call) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(),
            "n/name q/quorum p/partition l/list i/cluster-id N/name-for-id: V/-,verbose Q/-,quiet"
                + " f/-,force !/-,output-as:");
    if (options.has("name")) {
      return Result.of(node);
    } else if (options.has("quorum")) {
      return Result.of(admin.state().quorate() ? "1" : "0");
    } else if (options.has("partition")) {
      return Result.of(String.join(" ", admin.state().members()));
    } else if (options.has("list")) {
      StateView view = view();
      return Result.of(
          view.nodeLines(
              name ->
                  view.nodeId(name) + " " + name + (view.isConnected(name) ? " member" : " lost")));
    } else if (options.has("cluster-id")) {
      return Result.of(view().nodeId(node));
    } else if (options.has("name-for-id")) {
      return Result.of(view().nodeName(options.get("name-for-id")));
    }
    throw new UsageException("one of -n, -q, -p, -l, -i or -N is required");
  }

  private Result crmadmin(ToolCall call) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(), "D/dc_lookup,dc-lookup N/nodes? S/status: q/quiet t/-,timeout:");
    StateView view = view();
    if (options.has("status")) {
      return controllerStatus(view.state(), options.get("status"), options.has("quiet"));
    }
    if (options.has("nodes")) {
      return Result.of(
          view.nodeLines(name -> "cluster node: " + name + " (" + view.nodeId(name) + ")"));
    }
    String leader = view.state().leader();
    return leader == null
        ? new Result(ExitCodes.TEMPORARY, "the cluster has no leader")
        : Result.of(options.has("quiet") ? leader : "Designated Controller is: " + leader);
  }

  /** Handles {@code crmadmin --status}, using this node's view of the membership. */
  private static Result controllerStatus(Reply.State state, String target, boolean quiet) {
    if (!state.members().contains(target)) {
      return new Result(ExitCodes.NOT_CONNECTED, "Node " + target + " is not connected.");
    }
    String name;
    if (state.leader() == null) {
      name = "S_ELECTION";
    } else if (!state.leader().equals(target)) {
      name = "S_NOT_DC";
    } else {
      name = state.settled() ? "S_IDLE" : "S_TRANSITION_ENGINE";
    }
    return Result.of(quiet ? name : "Controller on " + target + " in state " + name + ": ok");
  }
}
