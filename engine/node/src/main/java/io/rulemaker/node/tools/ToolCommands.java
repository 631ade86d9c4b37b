package io.rulemaker.node.tools;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Require;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.command.ToolOptions;
import io.rulemaker.common.command.ToolOptions.UsageException;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.tools.AttributeChanges.Kind;
import io.rulemaker.node.tools.ToolCall.Result;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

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

  static final Result STATE_UNAVAILABLE =
      new Result(ExitCodes.TEMPORARY, "the cluster state is not available yet");

  private static final String ATTRIBUTE_OPTIONS =
      "n/name,attr-name: N/node: U/node: v/update,attr-value: l/lifetime: t/type: d/default:"
          + " s/set-name: p/promotion?"
          + " G/query,get-value D/delete,delete-attr Q/quiet q/quiet i/id: z/utilization"
          + " !/inhibit-policy-engine V/-,verbose !/-,output-as:";
  private static final String UPDATER_OPTIONS =
      "n/name: N/node: v/update: U/update: B/update-both: d/delay: D/delete Q/query A/all q/quiet"
          + " S/section: s/set: l/lifetime: p/private W/wait: R/refresh V/-,verbose !/-,output-as:";

  private final String node;
  private final AttributeChanges changes;
  private final BiConsumer<Command, Consumer<Reply>> member;
  private final Executor views;
  private final CibQueryTools documents;
  private final ResourceTool resources;

  /**
   * Creates the tools.
   *
   * @param node the name of this node
   * @param member sends commands to the member
   * @param views formats the replies, which is too slow for the member thread
   */
  public ToolCommands(
      String node,
      AttributeChanges changes,
      BiConsumer<Command, Consumer<Reply>> member,
      Executor views) {
    this.node = node;
    this.changes = changes;
    this.member = member;
    this.views = views;
    this.documents = new CibQueryTools(this::query, changes);
    this.resources = new ResourceTool(node, this::query, changes, member);
  }

  /** Runs a tool and passes its result to the callback exactly once. */
  public void perform(ToolCall call, Consumer<Result> done) {
    try {
      switch (call.tool()) {
        case "crm_attribute" -> attribute(call, false, done);
        case "crm_master" -> attribute(call, true, done);
        case "attrd_updater" -> updater(call, done);
        case "crm_standby" -> standby(call, done);
        case "crm_failcount" -> failures(call, done);
        case "crm_node" -> nodes(call, done);
        case "crmadmin" -> leader(call, done);
        case "corosync-cmapctl" -> new MembershipTools(this::query).keys(call, done);
        case "corosync-cfgtool" -> new MembershipTools(this::query).links(call, done);
        case "cibadmin" -> documents.cib(call, done);
        case "crm_mon" -> documents.status(call, done);
        case "crm_simulate" -> documents.transition(call, done);
        case "crm_resource" -> resources.perform(call, done);
        default -> throw new UsageException("this tool is not supported");
      }
    } catch (UsageException | Require.InvalidFieldException e) {
      done.accept(new Result(ExitCodes.USAGE, call.tool() + ": " + e.getMessage()));
    }
  }

  private void attribute(ToolCall call, boolean master, Consumer<Result> done)
      throws UsageException {
    ToolOptions options = ToolOptions.parse(call.arguments(), ATTRIBUTE_OPTIONS);
    boolean promotion = master || options.has("promotion");
    String name = promotion ? promotionScore(call, options) : options.get("name");
    boolean ofNode =
        promotion || options.has("node") || options.has("lifetime") || options.has("utilization");
    String type = options.get("type", ofNode ? "nodes" : "crm_config");
    if (name == null) {
      throw new UsageException("--name or --promotion is required");
    }
    boolean changes = options.has("update") || options.has("delete");
    String value = options.has("delete") ? null : options.get("update");
    String target = options.get("node", node);
    if (type.equals("crm_config")) {
      if (changes) {
        String set = options.get("set-name", "cib-bootstrap-options");
        this.changes.configure(
            "Updated the cluster property " + name, edit -> edit.property(set, name, value), done);
      } else {
        read(options, name, state -> StateView.of(state).option(name), "crm_config", done);
      }
    } else if (options.has("utilization")) {
      if (changes) {
        this.changes.configure(
            "Updated the capacities of " + target,
            edit -> edit.nodeUtilization(target, name, value),
            done);
      } else {
        read(options, name, state -> StateView.of(state).utilization(target, name), "nodes", done);
      }
    } else {
      String lifetime = promotion || type.equals("status") ? "reboot" : "forever";
      Kind kind = kind(options.get("lifetime", lifetime));
      if (changes) {
        this.changes.set(target, name, value, kind, 0, done);
      } else {
        String scope = kind == Kind.PERMANENT ? "nodes" : "status";
        read(
            options, name, state -> StateView.of(state).attribute(target, name, kind), scope, done);
      }
    }
  }

  private static Kind kind(String lifetime) {
    return lifetime.matches("reboot|status") ? Kind.TRANSIENT : Kind.PERMANENT;
  }

  private static String promotionScore(ToolCall call, ToolOptions options) throws UsageException {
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

  private void read(
      ToolOptions options,
      String name,
      Function<Reply.State, Optional<String>> value,
      String scope,
      Consumer<Result> done) {
    query(
        state -> {
          Optional<String> found = value.apply(state).or(() -> absent(options));
          if (found.isEmpty()) {
            return new Result(ExitCodes.NO_SUCH_THING, "attribute [" + name + "] is not set");
          }
          return Result.of(
              options.has("quiet")
                  ? found.get()
                  : "scope=" + scope + "  name=" + name + " value=" + found.get());
        },
        done);
  }

  private static Optional<String> absent(ToolOptions options) {
    return Optional.ofNullable(options.get("default"));
  }

  private void updater(ToolCall call, Consumer<Result> done) throws UsageException {
    ToolOptions options = ToolOptions.parse(call.arguments(), UPDATER_OPTIONS);
    String name = options.get("name");
    if (options.has("refresh")) {
      done.accept(Result.OK); // nothing to refresh: attributes are not cached
      return;
    }
    if (name == null) {
      throw new UsageException("--name is required");
    }
    String target = options.get("node", node);
    Kind kind = options.has("private") ? Kind.PRIVATE : Kind.TRANSIENT;
    if (options.has("query")) {
      query(state -> values(StateView.of(state), options, target, name), done);
      return;
    }
    String value = options.get("update", options.get("update-both"));
    if (value == null && !options.has("delete")) {
      throw new UsageException("one of --update, --delete or --query is required");
    }
    String delay = options.get("delay", "0");
    changes.set(target, name, options.has("delete") ? null : value, kind, ms(delay), done);
  }

  private static long ms(String delay) throws UsageException {
    return Durations.interval(delay)
        .orElseThrow(() -> new UsageException("invalid duration [" + delay + "]"));
  }

  private static Result values(StateView view, ToolOptions options, String target, String name) {
    List<String> targets = options.has("all") ? view.nodes() : List.of(target);
    StringBuilder lines = new StringBuilder();
    for (String each : targets) {
      view.attribute(each, name, Kind.TRANSIENT)
          .or(() -> view.attribute(each, name, Kind.PRIVATE))
          .ifPresent(
              value -> {
                lines.append(lines.isEmpty() ? "" : "\n");
                lines.append(
                    options.has("quiet")
                        ? value
                        : "name=\"" + name + "\" host=\"" + each + "\" value=\"" + value + "\"");
              });
    }
    return lines.isEmpty()
        ? new Result(ExitCodes.NO_SUCH_THING, "attribute [" + name + "] is not set")
        : Result.of(lines.toString());
  }

  private void standby(ToolCall call, Consumer<Result> done) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(),
            "N/node: U/node: v/update: l/lifetime: G/query,get-value D/delete q/quiet Q/quiet"
                + " i/-,id:"
                + " V/-,verbose");
    String target = options.get("node", node);
    Kind kind = kind(options.get("lifetime", "forever"));
    if (options.has("update") || options.has("delete")) {
      String value = options.has("delete") ? null : options.get("update");
      changes.set(target, "standby", value, kind, 0, done);
    } else {
      query(
          state -> {
            String value = StateView.of(state).attribute(target, "standby", kind).orElse("off");
            String scope = kind == Kind.PERMANENT ? "nodes" : "status";
            return Result.of(
                options.has("quiet") ? value : "scope=" + scope + "  name=standby value=" + value);
          },
          done);
    }
  }

  private void failures(ToolCall call, Consumer<Result> done) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(),
            "r/resource: N/node: U/node: G/query D/delete q/quiet Q/quiet n/-,operation:"
                + " I/-,interval: V/-,verbose");
    String resource = options.get("resource", call.resource());
    String target = options.get("node", node);
    if (options.has("delete")) {
      member.accept(
          new Command.Happen(new Event.HistoryCleared(resource, target, true)),
          reply -> done.accept(result(reply)));
      return;
    }
    query(
        state -> {
          String count = StateView.of(state).failCount(target, resource);
          return Result.of(
              options.has("quiet")
                  ? count
                  : "scope=status  name=fail-count-" + resource + " value=" + count);
        },
        done);
  }

  private void nodes(ToolCall call, Consumer<Result> done) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(),
            "n/name q/quorum p/partition l/list i/cluster-id N/name-for-id: V/-,verbose Q/-,quiet"
                + " f/-,force !/-,output-as:");
    if (options.has("name")) {
      done.accept(Result.of(node));
    } else if (options.has("quorum")) {
      query(state -> Result.of(state.quorate() ? "1" : "0"), done);
    } else if (options.has("partition")) {
      query(state -> Result.of(String.join(" ", state.members())), done);
    } else if (options.has("list")) {
      query(state -> Result.of(StateView.of(state).nodeList(state.members())), done);
    } else if (options.has("cluster-id")) {
      query(state -> Result.of(StateView.of(state).nodeId(node)), done);
    } else if (options.has("name-for-id")) {
      query(state -> Result.of(StateView.of(state).nodeOf(options.get("name-for-id"))), done);
    } else {
      throw new UsageException("one of -n, -q, -p, -l, -i or -N is required");
    }
  }

  private void leader(ToolCall call, Consumer<Result> done) throws UsageException {
    ToolOptions options =
        ToolOptions.parse(
            call.arguments(), "D/dc_lookup,dc-lookup N/nodes? S/status: q/quiet t/-,timeout:");
    String prefix = options.has("quiet") ? "" : "Designated Controller is: ";
    query(
        state -> {
          if (options.has("status")) {
            return controllerStatus(state, options.get("status"), options.has("quiet"));
          }
          if (options.has("nodes")) {
            StateView view = StateView.of(state);
            return Result.of(
                view.nodes().stream()
                    .map(name -> "cluster node: " + name + " (" + view.nodeId(name) + ")")
                    .collect(Collectors.joining("\n")));
          }
          return state.leader() == null
              ? new Result(ExitCodes.TEMPORARY, "the cluster has no leader")
              : Result.of(prefix + state.leader());
        },
        done);
  }

  /** Handles {@code crmadmin --status}, from the membership as this node sees it. */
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

  private void query(Function<Reply.State, Result> view, Consumer<Result> done) {
    member.accept(
        new Command.Query(),
        reply ->
            views.execute(
                () ->
                    done.accept(
                        reply instanceof Reply.State state && state.cib() != null
                            ? view.apply(state)
                            : STATE_UNAVAILABLE)));
  }

  /** Converts the reply to a change request into a tool result. */
  static Result result(Reply reply) {
    return reply instanceof Reply.Refused refused
        ? new Result(ExitCodes.TEMPORARY, refused.text())
        : Result.OK;
  }
}
