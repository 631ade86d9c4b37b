package io.rulemaker.node.https;

import static io.rulemaker.node.https.UserRole.OPERATOR;
import static io.rulemaker.node.https.UserRole.SENDER;
import static io.rulemaker.node.https.UserRole.VIEWER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.eclipse.jetty.http.HttpStatus.BAD_REQUEST_400;
import static org.eclipse.jetty.http.HttpStatus.NOT_FOUND_404;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import io.rulemaker.admin.Admin;
import io.rulemaker.admin.PolicyQueries;
import io.rulemaker.admin.SchedulerQueries;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.admin.recipe.Recipe;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.controller.port.QueueStatistics;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.node.integration.MessageInbox;
import io.rulemaker.node.tools.CommandParser;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The routes of a node's HTTPS server, as described by {@code openapi.json}. */
record HttpsApi(
    String node,
    MemberAccess member,
    Analyzer analyzer,
    StateCache cache,
    LongSupplier certificateExpiresAtMs,
    Supplier<List<QueueStatistics>> queues,
    MessageInbox inbox,
    CommandParser commands) {
  static final String V1 = "/api/v1";
  private static final WireFormat WIRE = new WireFormat();

  void addRoutes(Router router) {
    router.get("/", null, http -> ConsoleFiles.send(http, "index.html"));
    router.get(
        "/console/{file}", null, http -> ConsoleFiles.send(http, http.pathParameter("file")));
    router.get("/health", null, new Health(cache));
    router.get("/metrics", VIEWER, this::metrics);
    router.post("/ask", OPERATOR, this::forwardCommand);

    router.get(V1 + "/openapi.json", VIEWER, HttpsApi::openApi);
    router.get(
        V1 + "/events", VIEWER, new StatusStream(this::visibleState, router::isStillAuthenticated));
    router.get(V1 + "/resources/{resource}/explanation", VIEWER, this::explain, "brief");
    Forecasts forecasts = new Forecasts();
    query(
        router, V1 + "/resilience", VIEWER, http -> forecasts.await(scheduler(http).resilience()));
    query(
        router,
        V1 + "/resilience/progress",
        VIEWER,
        http -> forecasts.poll(scheduler(http).resilience()));
    query(router, V1 + "/timeline", VIEWER, this::timeline);
    query(router, V1 + "/incidents/{incident}", VIEWER, this::timeline);
    query(
        router,
        V1 + "/configuration",
        OPERATOR,
        http -> admin(http.user()).configuration().redacted());
    query(
        router,
        V1 + "/nodes/{node}/attributes",
        OPERATOR,
        http -> admin(http.user()).configuration().nodeValues(http.pathParameter("node")));
    query(router, V1 + "/recipes", VIEWER, http -> Maps.toMap(Recipe.NAMES, Recipe::read));
    router.get(V1 + "/status", VIEWER, this::status);
    router.post(V1 + "/integrations/{name}", SENDER, this::receiveEvents);
    query(router, V1 + "/policies", VIEWER, http -> scheduler(http).conclusions());
    router.post(V1 + "/policies/compare", OPERATOR, this::comparePolicies);
    ChangeRoutes changes = new ChangeRoutes(router, this::admin);
    changes.addAll();
    changes.addCommandLine(
        (line, user) -> commands.parse(line, connection(user), user.caller(), analyzer));
  }

  /** Adds a GET route that responds with the result of a query as JSON. */
  private static void query(
      Router router, String path, UserRole role, Function<Exchange, ?> query) {
    router.get(path, role, http -> http.sendJson(query.apply(http)));
  }

  /** Returns the state as filtered by the user's ACLs, whatever the user's role. */
  private StateCache visibleState(User user) {
    return cache.restrictedTo(user.name(), member);
  }

  private SchedulerQueries scheduler(Exchange http) {
    return visibleState(http.user()).queries(http.user().caller());
  }

  private void status(Exchange http) throws IOException {
    http.send(Exchange.JSON_TYPE, visibleState(http.user()).json().getBytes(UTF_8));
  }

  private void metrics(Exchange http) throws IOException {
    http.send(
        Metrics.CONTENT_TYPE,
        new Metrics(
                visibleState(http.user()).view(), certificateExpiresAtMs.getAsLong(), queues.get())
            .text());
  }

  private static void openApi(Exchange http) throws IOException {
    http.send(
        Exchange.JSON_TYPE, BundledFiles.text(HttpsApi.class, "openapi.json").getBytes(UTF_8));
  }

  /**
   * Returns the timeline of the incident named in the path, or the recent timeline if the path
   * names no incident.
   */
  private JsonNode timeline(Exchange http) {
    JsonNode history =
        Exchange.JSON.valueToTree(
            admin(http.user()).history().incidents(http.pathParameter("incident")));
    for (JsonNode event : history.at("/timeline/events")) {
      // Agent output can contain resource parameters, which viewers must not read.
      if (http.user().role() == VIEWER && event.path("kind").asText().equals("FAILURE")) {
        ((ObjectNode) event).putArray("details");
      }
    }
    return history;
  }

  private void comparePolicies(Exchange http) throws IOException {
    List<PolicySource> candidates = http.readJson(ChangeRoutes.Policies.class).sources();
    PolicyQueries policies = admin(http.user()).policies();
    ObjectNode comparison = Exchange.JSON.valueToTree(policies.compare(candidates, null));
    http.sendJson(comparison.putPOJO("warnings", policies.warnings(candidates)));
  }

  private void explain(Exchange http) throws IOException {
    http.sendJson(scheduler(http).explain(http.pathParameter("resource"), http.flag("brief")));
  }

  /** Converts a message from an external system to node attributes. */
  private void receiveEvents(Exchange http) throws IOException {
    String name = http.pathParameter("name");
    Integration integration =
        Integration.of(cache.state().cib()).stream()
            .filter(each -> each.receives() && each.id().equals(name))
            .findFirst()
            .orElse(null);
    if (integration == null) {
      throw new HttpError(
          NOT_FOUND_404,
          "Unknown integration; run 'rulemaker integration add --receive " + name + " webhook'.");
    }
    LiveConnection unrestricted = member.forUser(null).connection();
    // The sender role alone authorizes setting these attributes, so no ACL is needed.
    Admin sender =
        new Admin(
            http.user().role() == SENDER ? unrestricted : connection(http.user()),
            new Caller(http.user().name(), Caller.Role.OPERATOR));
    MessageInbox.Receipt receipt =
        http.readBody(
            body -> inbox.receive(integration, new String(body, UTF_8), unrestricted, sender));
    if (receipt.result().cause() instanceof AdminException failure) {
      throw failure;
    } else if (!receipt.accepted()) {
      throw new HttpError(BAD_REQUEST_400, receipt.result().reason());
    }
    ObjectNode response =
        Exchange.JSON.createObjectNode().put("attributesSet", receipt.attributesSet());
    if (!receipt.result().reason().isEmpty()) {
      response.put("warning", receipt.result().reason());
    }
    http.sendJson(response);
  }

  /** Serves a command of a remote {@link Admin}, in the format of the local socket. */
  private void forwardCommand(Exchange http) throws IOException {
    Envelope request = http.readBody(Limit.COMMAND, this::parseEnvelope);
    if (!(request.message() instanceof Command command)) {
      throw new HttpError(BAD_REQUEST_400, "The message is not a command.");
    }
    Reply reply = admin(http.user()).forward(command);
    http.send(Exchange.JSON_TYPE, WIRE.write(new Envelope(node, request.number(), reply)));
  }

  private Envelope parseEnvelope(byte[] body) {
    try {
      return WIRE.readRequest(body);
    } catch (WireFormat.WireException e) {
      throw new HttpError(BAD_REQUEST_400, e.getMessage(), e);
    }
  }

  private Admin admin(User user) {
    return new Admin(connection(user), user.caller(), analyzer);
  }

  /** Returns a connection to the member that applies the ACLs of a user. */
  private LiveConnection connection(User user) {
    return member.forUser(user.name()).connection();
  }
}
