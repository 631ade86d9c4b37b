package io.rulemaker.node.tools;

import static io.rulemaker.cib.value.InstanceIds.stripInstanceNumber;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.common.command.ToolOptions;
import io.rulemaker.common.command.ToolOptions.UsageException;
import io.rulemaker.node.tools.ToolCall.Result;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Handles {@code crm_resource} calls from agents, such as reading or changing parameters and
 * locating resources.
 */
record ResourceTool(String node, Admin admin, AgentChanges changes) {
  Result run(ToolCall call) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(),
            "r/resource: N/node: H/node,host: Q/quiet m/meta z/utilization g/get-parameter:"
                + " p/set-parameter: d/delete-parameter: v/parameter-value: W/locate"
                + " C/cleanup O/list-operations o/list-all-operations f/-,force");
    String id = options.get("resource", call.resource());
    if (options.has("list-operations") || options.has("list-all-operations")) {
      return operations(options.get("node"));
    } else if (id.isEmpty()) {
      throw new UsageException("--resource is required");
    } else if (options.has("locate")) {
      return locate(id, options.has("quiet"));
    } else if (options.has("cleanup")) {
      return changes.cleanUp(stripInstanceNumber(id), options.get("node", node));
    } else if (options.has("get-parameter")) {
      return read(id, options);
    } else if (options.has("set-parameter") || options.has("delete-parameter")) {
      return change(stripInstanceNumber(id), options);
    }
    throw new UsageException(
        "agents may use --locate, --get-parameter, --set-parameter, --delete-parameter,"
            + " --cleanup and --list-operations");
  }

  private Result change(String id, ToolOptions options) {
    String name = options.get("set-parameter", options.get("delete-parameter"));
    String value = options.has("set-parameter") ? options.get("parameter-value", "") : null;
    return changes.configure(
        "Updated " + name + " of " + id,
        edit -> {
          if (options.has("utilization")) {
            edit.utilization(id, name, value);
          } else if (options.has("meta")) {
            edit.meta(id, name, value);
          } else {
            edit.parameter(id, name, value);
          }
        });
  }

  private Result read(String id, ToolOptions options) {
    String name = options.get("get-parameter");
    String block = options.has("utilization") ? "utilization" : "instance_attributes";
    String value = options.has("meta") ? meta(id, name) : configured(id, block, name);
    return value == null
        ? Result.notFound("'" + name + "' of resource '" + id + "' is not set")
        : Result.of(value);
  }

  /** Returns the effective meta-attribute of a resource, with defaults and inherited values. */
  private String meta(String id, String name) {
    Resource resource = observe().named(id);
    while (resource != null && resource.config.meta(name) == null) {
      resource = resource.parent;
    }
    return resource == null ? null : resource.config.meta(name);
  }

  private String configured(String id, String block, String name) {
    Element resource =
        new ConfigurationEdit(admin.state().cib()).tree().findResource(stripInstanceNumber(id));
    return resource == null ? null : NameValueBlocks.get(resource, block, name);
  }

  /** Prints where a resource runs. Promoted instances are marked "Master", as agents expect. */
  private Result locate(String id, boolean quiet) {
    Resource resource = observe().named(stripInstanceNumber(id));
    if (resource == null) {
      return Result.notFound("Resource '" + id + "' not found");
    }
    Set<String> lines = new LinkedHashSet<>();
    Resource all = resource.enclosingClone() == null ? resource : resource.enclosingClone();
    for (Primitive primitive : all.primitives()) {
      String role = primitive.role() == Role.PROMOTED ? " Master" : "";
      for (Node host : primitive.seen.activeOn) {
        lines.add(quiet ? host.name : "resource " + id + " is running on: " + host.name + role);
      }
    }
    return Result.of(
        lines.isEmpty() && !quiet
            ? "resource " + id + " is NOT running"
            : String.join("\n", lines));
  }

  /** Prints the recorded operations on a node, or on all nodes if {@code target} is null. */
  private Result operations(String target) {
    List<String> lines = new ArrayList<>();
    for (Element state : new StateView(admin.state()).nodeStates()) {
      if (target == null || target.equals(state.get("uname"))) {
        state.walk(element -> addOperation(element, state.get("uname"), lines));
      }
    }
    return Result.of(String.join("\n", lines));
  }

  private static void addOperation(Element entry, String host, List<String> lines) {
    if (!entry.is("lrm_rsc_op")) {
      return;
    }
    Element resource = entry.parent();
    String provider = resource.has("provider") ? ":" + resource.get("provider") : "";
    String agent = resource.get("class") + provider + ":" + resource.get("type");
    String key = entry.get("operation_key", entry.id());
    String details =
        "node=%s, call=%s, rc=%s".formatted(host, entry.get("call-id"), entry.get("rc-code"));
    String status = entry.get("op-status", "").equals("-1") ? "pending" : "complete";
    lines.add("%s\t(%s):\t%s (%s): %s".formatted(resource.id(), agent, key, details, status));
  }

  private Cluster observe() {
    synchronized (CibQueryTools.SCHEDULER_LOCK) {
      return Cibs.observe(admin.state().cib());
    }
  }
}
