package io.rulemaker.node.https;

import static io.rulemaker.node.https.UserRole.OPERATOR;
import static org.eclipse.jetty.http.HttpStatus.PRECONDITION_FAILED_412;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.Admin;
import io.rulemaker.admin.ConfigurationChanges;
import io.rulemaker.admin.FencingChanges;
import io.rulemaker.admin.NodeChanges;
import io.rulemaker.admin.PolicyChanges;
import io.rulemaker.admin.ResourceChanges;
import io.rulemaker.admin.TicketChanges;
import io.rulemaker.admin.ValueSet;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.change.PreviewOutdatedException;
import io.rulemaker.admin.change.TicketAction;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.recipe.Recipe;
import io.rulemaker.node.tools.CommandParser;
import io.rulemaker.rules.PolicySource;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.eclipse.jetty.http.HttpHeader;

/**
 * The routes that change the cluster. Each binds its JSON body to a record and passes it to the
 * admin API, which validates, authorizes, simulates and records the change.
 */
record ChangeRoutes(Router router, Function<User, Admin> admins) {
  /**
   * The timeout for each phase (stop and start) of a restart. Both phases must finish before the
   * connection's response deadline.
   */
  private static final int TIMEOUT_SECONDS = 40;

  /** Marks a field that must be present and not null. */
  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonSetter(nulls = Nulls.FAIL)
  @interface Required {}

  record Empty() {}

  record Resources(@Required List<String> resources) {}

  record ResourceOnNode(@Required String resource, String node) {}

  record ResourceFilter(String resource, String node) {}

  record Placement(@Required String resource, String node, String lifetime, boolean promoted) {}

  record ResourceValues(@Required String resource, @Required Map<String, String> values) {}

  record OneNode(@Required String node) {}

  record Nodes(@Required List<String> nodes) {}

  record Standby(@Required List<String> nodes, boolean untilRestart) {}

  record NodeValues(@Required String node, @Required Map<String, String> values) {}

  record Fence(@Required String node, String action) {}

  record Ticket(@Required String ticket) {}

  record Values(@Required Map<String, String> values) {}

  record Ids(@Required List<String> ids) {}

  record Statement(@Required List<String> statement) {}

  record Version(String version) {}

  record UndoTarget(String version, String change) {}

  record Names(@Required List<String> names) {}

  record PolicyFile(@Required String name, @Required String text) {}

  record Policies(@Required List<PolicyFile> policies) {
    List<PolicySource> sources() {
      return policies.stream().map(file -> new PolicySource(file.name(), file.text())).toList();
    }
  }

  record RecipeValues(
      @Required String recipe,
      @JsonSetter(nulls = Nulls.FAIL, contentNulls = Nulls.FAIL) Map<String, String> values) {}

  record Line(@Required String line) {}

  /** Adds the route that takes a command in the syntax of the shell. */
  void addCommandLine(BiFunction<String, User, CommandParser.Outcome> parser) {
    Router.Endpoint endpoint =
        http -> {
          CommandParser.Outcome outcome = parser.apply(http.readJson(Line.class).line, http.user());
          if (outcome instanceof CommandParser.Requested requested) {
            applyTyped(http, requested.change(), requested.options());
          } else {
            http.sendJson(outcome);
          }
        };
    router.post(HttpsApi.V1 + "/command", OPERATOR, endpoint, "dryRun");
  }

  private void applyTyped(Exchange http, Change change, ChangeOptions typed) throws IOException {
    ChangeOptions options =
        new ChangeOptions(
            typed.dryRun() || http.flag("dryRun"),
            typed.force(),
            typed.await(),
            Math.min(typed.timeoutSeconds(), TIMEOUT_SECONDS),
            typed.undoAfterMs());
    if (typed.dryRun()) {
      // Without an ID, a client does not offer to apply what was typed with --dry-run.
      ObjectNode result =
          Exchange.JSON.valueToTree(admins.apply(http.user()).apply(change, options));
      http.sendJson(result.putNull("previewId"));
    } else {
      apply(http, change, options);
    }
  }

  void addAll() {
    resources();
    nodes();
    configuration();
    policies();
    for (TicketAction action : TicketAction.values()) {
      String path = "/tickets/" + action.name().toLowerCase(Locale.ROOT);
      add(path, Ticket.class, in -> TicketChanges.of(in.ticket, action));
    }
  }

  private void resources() {
    add("/resources/start", Resources.class, in -> ResourceChanges.start(in.resources));
    add("/resources/stop", Resources.class, in -> ResourceChanges.stop(in.resources));
    add("/resources/manage", Resources.class, in -> ResourceChanges.manage(in.resources));
    add("/resources/unmanage", Resources.class, in -> ResourceChanges.unmanage(in.resources));
    add(
        "/resources/restart",
        ResourceOnNode.class,
        in -> ResourceChanges.restart(in.resource, in.node));
    add(
        "/resources/cleanup",
        ResourceFilter.class,
        in -> ResourceChanges.cleanup(in.resource, in.node));
    add(
        "/resources/refresh",
        ResourceFilter.class,
        in -> ResourceChanges.refresh(in.resource, in.node));
    add(
        "/resources/move",
        Placement.class,
        in -> ResourceChanges.move(in.resource, in.node, in.lifetime, in.promoted));
    add(
        "/resources/ban",
        Placement.class,
        in -> ResourceChanges.ban(in.resource, in.node, in.lifetime, in.promoted));
    add(
        "/resources/clear",
        ResourceOnNode.class,
        in -> ResourceChanges.clear(in.resource, in.node, false));
    addResourceValues("parameters", ValueSet.PARAMETERS);
    addResourceValues("meta-attributes", ValueSet.META_ATTRIBUTES);
    addResourceValues("utilization", ValueSet.UTILIZATION);
  }

  private void addResourceValues(String name, ValueSet set) {
    add("/resources/" + name, ResourceValues.class, in -> set.set(in.resource, in.values));
  }

  private void nodes() {
    add("/nodes/standby", Standby.class, in -> NodeChanges.standby(in.nodes, in.untilRestart));
    add("/nodes/online", Nodes.class, in -> NodeChanges.online(in.nodes));
    add("/nodes/maintenance", Nodes.class, in -> NodeChanges.maintenance(in.nodes));
    add("/nodes/ready", Nodes.class, in -> NodeChanges.ready(in.nodes));
    add("/nodes/delete", Nodes.class, in -> NodeChanges.delete(in.nodes));
    add("/nodes/fence", Fence.class, in -> FencingChanges.fence(in.node, in.action));
    add("/nodes/confirm-down", OneNode.class, in -> FencingChanges.confirmDown(in.node));
    Map.of("attributes", ValueSet.NODE_ATTRIBUTES, "utilization", ValueSet.NODE_UTILIZATION)
        .forEach(
            (name, set) ->
                add("/nodes/" + name, NodeValues.class, in -> set.set(in.node, in.values)));
  }

  private void configuration() {
    add(
        "/configuration/properties",
        Values.class,
        in -> ConfigurationChanges.setProperties(in.values));
    add("/configuration/define", Statement.class, in -> ConfigurationChanges.define(in.statement));
    add("/configuration/delete", Ids.class, in -> ConfigurationChanges.delete(in.ids));
    add(
        "/configuration/undo",
        UndoTarget.class,
        in -> ConfigurationChanges.undo(in.version, in.change));
    add("/configuration/confirm", Empty.class, in -> ConfigurationChanges.confirm());
    add(
        "/recipes/apply",
        RecipeValues.class,
        in -> ConfigurationChanges.applyRecipe(builtInRecipe(in.recipe), in.values));
  }

  /**
   * Returns a built-in recipe. The name is checked first because {@link Recipe#read} also accepts
   * file names, which clients must not be able to specify.
   */
  private static Recipe builtInRecipe(String name) {
    if (!Recipe.NAMES.contains(name)) {
      throw AdminException.Kind.NOT_FOUND.exception(
          "Unknown recipe '%s': expected one of %s.", name, Recipe.NAMES);
    }
    return Recipe.read(name);
  }

  private void policies() {
    add("/policies/load", Policies.class, in -> PolicyChanges.load(in.sources()));
    add("/policies/remove", Names.class, in -> PolicyChanges.remove(in.names));
    add("/policies/undo", Version.class, in -> PolicyChanges.undo(in.version));
  }

  private <T> void add(String path, Class<T> body, Function<T, Change> factory) {
    Router.Endpoint endpoint =
        http -> {
          Change change = factory.apply(http.readJson(body));
          ChangeOptions options =
              new ChangeOptions(http.flag("dryRun"), http.flag("force"), false, TIMEOUT_SECONDS, 0);
          apply(http, change, options);
        };
    router.post(HttpsApi.V1 + path, OPERATOR, endpoint, "dryRun", "force");
  }

  private void apply(Exchange http, Change change, ChangeOptions options) throws IOException {
    Admin admin = admins.apply(http.user());
    String condition = http.request().getHeaders().get(HttpHeader.IF_MATCH);
    try {
      http.sendJson(
          condition == null
              ? admin.apply(change, options)
              : admin.applyConfirmed(
                  change, condition.replace("\"", ""), options, ChangeListener.NONE));
    } catch (PreviewOutdatedException e) {
      ObjectNode problem = Router.problem(PRECONDITION_FAILED_412, String.valueOf(e.getMessage()));
      http.response().setStatus(PRECONDITION_FAILED_412);
      http.send(
          Router.PROBLEM_TYPE,
          Exchange.JSON.writeValueAsBytes(problem.putPOJO("preview", e.preview())));
    }
  }
}
