package io.rulemaker.node.tools;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.command.ToolOptions;
import io.rulemaker.common.command.ToolOptions.UsageException;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.tools.ToolCall.Result;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Handles {@code crm_resource} as agents call it: prints the configuration of a resource, where it
 * runs, and its utilization.
 */
public final class ResourceTool {
  private final String node;
  private final BiConsumer<Function<Reply.State, Result>, Consumer<Result>> query;
  private final AttributeChanges changes;
  private final BiConsumer<Command, Consumer<Reply>> member;

  ResourceTool(
      String node,
      BiConsumer<Function<Reply.State, Result>, Consumer<Result>> query,
      AttributeChanges changes,
      BiConsumer<Command, Consumer<Reply>> member) {
    this.node = node;
    this.query = query;
    this.changes = changes;
    this.member = member;
  }

  public void perform(ToolCall call, Consumer<Result> done) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(),
            "r/resource: N/node: H/host: Q/quiet m/meta z/utilization g/get-parameter:"
                + " p/set-parameter: d/delete-parameter: v/parameter-value: W/locate"
                + " C/cleanup O/list-operations o/list-all-operations f/-,force");
    String id = options.get("resource", call.resource());
    if (options.has("list-operations") || options.has("list-all-operations")) {
      query.accept(state -> operations(state.cib(), options.get("node")), done);
    } else if (id.isEmpty()) {
      throw new UsageException("--resource is required");
    } else if (options.has("locate")) {
      query.accept(state -> locate(state, id, options.has("quiet")), done);
    } else if (options.has("cleanup")) {
      String target = options.get("node", node);
      member.accept(
          new Command.Happen(new Event.HistoryCleared(stripInstanceNumber(id), target, true)),
          reply -> done.accept(ToolCommands.result(reply)));
    } else if (options.has("get-parameter")) {
      query.accept(state -> read(state, id, options), done);
    } else if (options.has("set-parameter") || options.has("delete-parameter")) {
      change(stripInstanceNumber(id), options, done);
    } else {
      throw new UsageException(
          "agents may use --locate, --get-parameter, --set-parameter, --delete-parameter,"
              + " --cleanup and --list-operations");
    }
  }

  private void change(String id, ToolOptions options, Consumer<Result> done) {
    String name = options.get("set-parameter", options.get("delete-parameter"));
    String value = options.has("set-parameter") ? options.get("parameter-value", "") : null;
    changes.configure(
        "Updated " + name + " of " + id,
        edit -> {
          if (options.has("utilization")) {
            edit.utilization(id, name, value);
          } else if (options.has("meta")) {
            edit.meta(id, name, value);
          } else {
            edit.parameter(id, name, value);
          }
        },
        done);
  }

  private static Result read(Reply.State state, String id, ToolOptions options) {
    String name = options.get("get-parameter");
    String value = options.has("meta") ? meta(state, id, name) : written(state, id, name, options);
    return value == null
        ? new Result(ExitCodes.NO_SUCH_THING, "[" + name + "] of [" + id + "] is not set")
        : Result.of(value);
  }

  /** Returns the effective meta-attribute of a resource, with defaults and inherited values. */
  private static String meta(Reply.State state, String id, String name) {
    for (Resource ancestor = find(observe(state), id);
        ancestor != null;
        ancestor = ancestor.parent) {
      if (ancestor.config.meta(name) != null) {
        return ancestor.config.meta(name);
      }
    }
    return null;
  }

  private static String written(Reply.State state, String id, String name, ToolOptions options) {
    String block = options.has("utilization") ? "utilization" : "instance_attributes";
    Element resource =
        new ConfigurationEdit(state.cib()).tree().findResource(stripInstanceNumber(id));
    return resource == null
        ? null
        : io.rulemaker.cib.edit.NameValueBlocks.get(resource, block, name);
  }

  /** Prints where a resource runs. Promoted instances are marked "Master", as agents expect. */
  private static Result locate(Reply.State state, String id, boolean quiet) {
    Resource resource = find(observe(state), stripInstanceNumber(id));
    List<String> lines = new ArrayList<>();
    if (resource != null) {
      Resource all = resource.enclosingClone() == null ? resource : resource.enclosingClone();
      for (Primitive primitive : all.primitives()) {
        for (Node where : primitive.seen.activeOn) {
          String role = primitive.role() == Role.PROMOTED ? " Master" : "";
          String line = "resource " + id + " is running on: " + where.name + role;
          lines.add(quiet ? where.name : line);
        }
      }
    }
    if (resource == null) {
      return new Result(ExitCodes.NO_SUCH_THING, "Resource '" + id + "' not found");
    }
    return Result.of(
        lines.isEmpty()
            ? quiet ? "" : "resource " + id + " is NOT running"
            : String.join("\n", new LinkedHashSet<>(lines)));
  }

  private static Result operations(Element cib, String node) {
    List<String> lines = new ArrayList<>();
    Element status = cib.child("status");
    if (status != null) {
      for (Element state : status.children("node_state")) {
        if (node == null || node.equals(state.get("uname"))) {
          state.walk(element -> operation(element, state.get("uname"), lines));
        }
      }
    }
    return Result.of(String.join("\n", lines));
  }

  private static void operation(Element entry, String node, List<String> lines) {
    if (!entry.is("lrm_rsc_op")) {
      return;
    }
    Element resource = entry.parent();
    String provider = resource.has("provider") ? ":" + resource.get("provider") : "";
    boolean pending = entry.get("op-status", "").equals("-1");
    lines.add(
        resource.id()
            + "\t("
            + resource.get("class")
            + provider
            + ":"
            + resource.get("type")
            + "):\t"
            + entry.get("operation_key", entry.id())
            + " (node="
            + node
            + ", call="
            + entry.get("call-id")
            + ", rc="
            + entry.get("rc-code")
            + "): "
            + (pending ? "pending" : "complete"));
  }

  public static Cluster observe(Reply.State state) {
    return new Scheduler(PolicySet.builtIn())
        .observe(new ClusterSnapshot(state.cib().copy(), Instant.now().getEpochSecond()));
  }

  public static Resource find(Cluster cluster, String id) {
    Resource exact = cluster.resource(id);
    return exact != null ? exact : cluster.named(id);
  }

  private static String stripInstanceNumber(String id) {
    return id.replaceFirst(":\\d+$", "");
  }
}
