package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.admin.ConfigurationTree;
import io.rulemaker.engine.admin.EditException;
import io.rulemaker.engine.admin.NameValueBlocks;
import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Resource;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that request a resource state: start, stop, promote, unmanage, refresh and so on. */
@picocli.CommandLine.Command(name = "resource")
final class ResourceRequests extends ClusterChangeCommand {
  private static final String TARGET_ROLE = "target-role";
  private static final String META = "meta_attributes";

  @picocli.CommandLine.Command(
      name = "start",
      aliases = "enable",
      description = "Allow stopped resources to run.")
  static int start(
      @Mixin ChangeSession session,
      @Parameters(arity = "1..*", paramLabel = "RESOURCE") List<String> ids)
      throws CommandFailure {
    return request(session, ids, TARGET_ROLE, null, "Started", " may run");
  }

  @picocli.CommandLine.Command(
      name = "stop",
      aliases = "disable",
      description = "Stop resources and keep them stopped until they are started again.")
  static int stop(
      @Mixin ChangeSession session,
      @Parameters(arity = "1..*", paramLabel = "RESOURCE") List<String> ids)
      throws CommandFailure {
    return request(session, ids, TARGET_ROLE, "Stopped", "Stopped", " is to stop");
  }

  @picocli.CommandLine.Command(
      name = "promote",
      description = "Allow instances of a promotable clone to be promoted.")
  static int promote(@Mixin ChangeSession session, @Parameters(paramLabel = "RESOURCE") String id)
      throws CommandFailure {
    return request(session, List.of(id), TARGET_ROLE, "Promoted", "Promoted", " may be promoted");
  }

  @picocli.CommandLine.Command(
      name = "demote",
      description = "Demote a promotable clone, keeping all instances unpromoted.")
  static int demote(@Mixin ChangeSession session, @Parameters(paramLabel = "RESOURCE") String id)
      throws CommandFailure {
    return request(
        session, List.of(id), TARGET_ROLE, "Unpromoted", "Unpromoted", " is to be demoted");
  }

  @picocli.CommandLine.Command(
      name = "manage",
      description = "Return resources to cluster management.")
  static int manage(
      @Mixin ChangeSession session,
      @Parameters(arity = "1..*", paramLabel = "RESOURCE") List<String> ids)
      throws CommandFailure {
    return request(session, ids, "is-managed", null, "true", " is managed");
  }

  @picocli.CommandLine.Command(
      name = "unmanage",
      description =
          "Stop managing resources. They are still monitored, but are not started or stopped.")
  static int unmanage(
      @Mixin ChangeSession session,
      @Parameters(arity = "1..*", paramLabel = "RESOURCE") List<String> ids)
      throws CommandFailure {
    return request(session, ids, "is-managed", "false", "false", " is not managed");
  }

  /**
   * Sets a meta attribute on resources.
   *
   * @param value the value to set; null to remove the attribute and restore the default
   * @param explicit the value to set instead of null if {@code rsc_defaults} defines the attribute
   */
  private static int request(
      ChangeSession session,
      List<String> ids,
      String name,
      String value,
      String explicit,
      String becomes)
      throws CommandFailure {
    return session.change(
        (edit, state) -> {
          boolean defaults = hasDefault(edit.result(), name);
          StringBuilder told = new StringBuilder();
          StringBuilder held = new StringBuilder();
          for (String id : ids) {
            String owner = edit.request(id, name, defaults && value == null ? explicit : value);
            told.append(told.isEmpty() ? "" : ", ").append(owner);
            held.append(value == null ? held(edit, owner, name) : "");
          }
          return told + becomes + held;
        });
  }

  /**
   * Returns a note if a parent of the resource has a setting that overrides the request; otherwise
   * an empty string.
   */
  private static String held(ConfigurationEdit edit, String id, String name) throws EditException {
    Element around = edit.tree().resource(id).parent();
    for (; ConfigurationTree.isResource(around); around = around.parent()) {
      String value = NameValueBlocks.get(around, META, name);
      if ("false".equalsIgnoreCase(value) || "Stopped".equalsIgnoreCase(value)) {
        return "; but its %s [%s] has %s=%s, which holds it"
            .formatted(around.name(), around.id(), name, value);
      }
    }
    return "";
  }

  private static boolean hasDefault(Element configuration, String name) {
    Element defaults = configuration.child("rsc_defaults");
    return defaults != null && NameValueBlocks.get(defaults, META, name) != null;
  }

  @picocli.CommandLine.Command(
      name = "restart",
      description = "Restart a resource and its dependents, and wait for completion.")
  static void restart(
      @Mixin ChangeSession session,
      @Parameters(index = "0", paramLabel = "RESOURCE") String id,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "NODE",
              description = "Fail unless the resource runs only on this node.")
          String node)
      throws CommandFailure {
    Reply.State before = session.state();
    Resource resource = ActiveNodes.find(LiveSession.observe(before.cib()), id);
    if (resource == null || ActiveNodes.of(resource).isEmpty()) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING,
          "resource [" + id + "] does not run; 'rulemaker resource start " + id + "' starts it");
    }
    Set<String> nodes = ActiveNodes.of(resource).keySet();
    if (node != null && !nodes.equals(Set.of(node))) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "[%s] runs on %s, and is restarted everywhere: 'rulemaker resource restart %s' does that"
              .formatted(id, String.join(", ", nodes), id));
    }
    session.options.wait = true;
    Map<String, String> roles = new LinkedHashMap<>();
    try {
      session.change(
          (edit, state) -> {
            roles.clear();
            roles.putAll(targetRoles(edit));
            String told = edit.request(id, TARGET_ROLE, "Stopped");
            Map<String, String> changed = targetRoles(edit);
            roles.entrySet().removeIf(e -> Objects.equals(e.getValue(), changed.get(e.getKey())));
            return told + " is to stop";
          });
    } finally {
      // Start it again even if the stop timed out, because the user requested a restart.
      if (!roles.isEmpty()) {
        startAgain(session, id, roles);
      }
    }
  }

  private static void startAgain(ChangeSession session, String id, Map<String, String> roles)
      throws CommandFailure {
    session.change(
        (edit, state) -> {
          for (Map.Entry<String, String> role : roles.entrySet()) {
            edit.meta(role.getKey(), TARGET_ROLE, role.getValue());
          }
          return id + " is to start again";
        });
  }

  /** Returns the target role set directly on each resource, or null where there is none. */
  private static Map<String, String> targetRoles(ConfigurationEdit edit) {
    Map<String, String> roles = new LinkedHashMap<>();
    for (Element resource : edit.tree().resources()) {
      roles.put(resource.id(), NameValueBlocks.get(resource, META, TARGET_ROLE));
    }
    return roles;
  }

  @picocli.CommandLine.Command(
      name = "wait",
      description = "Wait until the cluster has no pending actions.")
  static void settle(
      @Mixin LiveSession session,
      @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "3600") int seconds)
      throws CommandFailure {
    new ConvergenceWaiter(session, seconds).after(CibVersion.of(session.state().cib()));
  }

  @picocli.CommandLine.Command(
      name = "cleanup",
      description = "Clear failures so that a resource is retried where it failed.")
  static int cleanup(@Mixin MutatingSession session, @Mixin CleanupOptions what)
      throws CommandFailure {
    return forget(session, what, true);
  }

  @picocli.CommandLine.Command(
      name = "refresh",
      description = "Clear the operation history so that resources are probed again.")
  static int refresh(@Mixin MutatingSession session, @Mixin CleanupOptions what)
      throws CommandFailure {
    return forget(session, what, false);
  }

  /** Options that select the history to clear. */
  static final class CleanupOptions {
    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "RESOURCE",
        description = "Resource to clear (default: all).")
    private String id;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "Clear only the history on this node.")
    private String place;

    @Option(
        names = "--node",
        paramLabel = "NODE",
        description = "Like NODE, but can be used without naming a resource.")
    private String node;

    @Option(
        names = "--wait",
        description = "Wait until the cluster has completed the resulting actions.")
    private boolean wait;

    @Option(
        names = "--timeout",
        paramLabel = "SECONDS",
        defaultValue = "600",
        description = "With --wait, time out after this many seconds (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Option(
        names = {"-f", "--force"},
        hidden = true,
        description = "Ignored; this command never needs to be forced.")
    private boolean force;

    private String node() throws CommandFailure {
      if (place != null && node != null && !place.equals(node)) {
        throw new CommandFailure(
            ExitCodes.USAGE, "one node only: [" + place + "] or --node [" + node + "]");
      }
      return place == null ? node : place;
    }
  }

  private static int forget(MutatingSession session, CleanupOptions what, boolean failuresOnly)
      throws CommandFailure {
    String id = what.id;
    String node = what.node();
    Reply.State state = session.state();
    try {
      ConfigurationEdit edit = new ConfigurationEdit(state.cib());
      if (id != null && !removed(state.cib(), id)) {
        edit.tree().resource(id);
      }
      if (node != null) {
        edit.tree().requireRunnableNode(node);
      }
    } catch (EditException e) {
      throw LiveSession.impossible(e);
    }
    session.carryOut(
        new Command.Happen(new Event.HistoryCleared(id, node, failuresOnly)),
        (failuresOnly ? "failures of " : "history of ")
            + (id == null ? "all resources" : id)
            + (node == null ? "" : " on " + node)
            + (failuresOnly ? " are forgotten" : " is found out anew"));
    if (what.wait) {
      Set<String> asked = id == null ? failed(state.cib()) : Set.of(id);
      ExpectedState.of(asked)
          .require(
              new ConvergenceWaiter(session, what.timeoutSeconds)
                  .after(CibVersion.of(state.cib())));
    }
    return ExitCodes.OK;
  }

  /** Returns the IDs of the resources that have failed operations in the status. */
  private static Set<String> failed(Element cib) throws CommandFailure {
    Set<String> ids = new LinkedHashSet<>();
    LiveSession.observe(cib)
        .failedOperations
        .forEach(operation -> ids.add(operation.xml().parent().id()));
    return ids;
  }

  /**
   * Returns whether the cluster still knows a resource, which includes a removed resource that has
   * history left.
   */
  private static boolean removed(Element cib, String id) throws CommandFailure {
    return ActiveNodes.find(LiveSession.observe(cib), id) != null;
  }
}
