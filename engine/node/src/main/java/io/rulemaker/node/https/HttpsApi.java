package io.rulemaker.node.https;

import static io.rulemaker.node.https.UserRole.OPERATOR;
import static io.rulemaker.node.https.UserRole.SENDER;
import static io.rulemaker.node.https.UserRole.VIEWER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.eclipse.jetty.http.HttpStatus.BAD_REQUEST_400;
import static org.eclipse.jetty.http.HttpStatus.NOT_FOUND_404;
import static org.eclipse.jetty.http.HttpStatus.SERVICE_UNAVAILABLE_503;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.ExplainedDecision;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.admin.recipe.Recipe;
import io.rulemaker.analysis.verify.Relation;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.node.channel.PendingReply;
import io.rulemaker.node.integration.IncomingMessageMapper;
import io.rulemaker.node.integration.Integrations;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The routes of a node's HTTPS server, as described by {@code openapi.json}. */
final class HttpsApi {
  static final String V1 = "/api/v1";

  private final String node;
  private final MemberCommandSubmitter member;
  private final Supplier<PolicySet> policies;
  private final LongSupplier certificateExpiresAtMs;
  private final StateCache cache;
  private final WireFormat wire = new WireFormat();

  HttpsApi(
      String node,
      MemberCommandSubmitter member,
      Supplier<PolicySet> policies,
      LongSupplier certificateExpiresAtMs) {
    this.node = node;
    this.member = member;
    this.policies = policies;
    this.certificateExpiresAtMs = certificateExpiresAtMs;
    this.cache = new StateCache(member, policies);
  }

  void addRoutes(Router router) {
    router.get("/", VIEWER, http -> ConsoleFiles.send(http, "index.html"));
    router.get(
        "/console/{file}", VIEWER, http -> ConsoleFiles.send(http, http.pathParameter("file")));
    router.get("/health", null, new Health(cache));
    router.get("/metrics", VIEWER, this::metrics);
    router.post("/ask", OPERATOR, this::forwardCommand);

    router.get(V1 + "/openapi.json", VIEWER, HttpsApi::openApi);
    router.get(V1 + "/events", VIEWER, new StatusStream(cache));
    router.get(
        V1 + "/resources/{resource}/explanation",
        VIEWER,
        http -> http.sendJson(explain(http.pathParameter("resource"))));
    router.get(V1 + "/resilience", VIEWER, this::resilience);
    router.get(V1 + "/timeline", VIEWER, http -> timeline(http, null));
    router.get(
        V1 + "/incidents/{incident}",
        VIEWER,
        http -> timeline(http, http.pathParameter("incident")));
    router.get(V1 + "/recipes", VIEWER, HttpsApi::recipes);
    // These paths are also served without the version prefix, for existing clients.
    for (String prefix : List.of(V1, "")) {
      router.get(prefix + "/status", VIEWER, this::status);
      router.get(prefix + "/policies", VIEWER, this::policies);
      router.post(prefix + "/integrations/{name}", SENDER, this::receiveEvents);
    }
    router.get(
        V1 + "/policies/shadow",
        OPERATOR,
        http -> http.sendJson(admin(http.user()).policies().shadow()));
    router.post(V1 + "/policies/compare", OPERATOR, this::comparePolicies);
    new ChangeRoutes(router, this::admin).addAll();
  }

  private void status(Exchange http) throws HttpError, IOException {
    http.send(Exchange.JSON_TYPE, cache.json().getBytes(UTF_8));
  }

  private void metrics(Exchange http) throws HttpError, IOException {
    http.send(
        Metrics.CONTENT_TYPE, new Metrics(cache.view(), certificateExpiresAtMs.getAsLong()).text());
  }

  private void policies(Exchange http) throws HttpError, IOException {
    http.sendJson(PolicyReport.of(cache.view(), policies.get(), http.user().role()));
  }

  private static void openApi(Exchange http) throws IOException {
    try (InputStream in = HttpsApi.class.getResourceAsStream("openapi.json")) {
      http.send(Exchange.JSON_TYPE, in.readAllBytes());
    }
  }

  private static void recipes(Exchange http) throws IOException {
    Map<String, Recipe> recipes = new LinkedHashMap<>();
    Recipe.NAMES.forEach(name -> recipes.put(name, Recipe.read(name)));
    http.sendJson(recipes);
  }

  private void resilience(Exchange http) throws HttpError, IOException {
    ResilienceSummary summary = cache.state().findings().survival();
    if (summary == null) {
      throw new HttpError(SERVICE_UNAVAILABLE_503, "The failure analysis is still running.");
    }
    http.sendJson(summary);
  }

  /** Sends the timeline of an incident, or of the last day if {@code incident} is null. */
  private void timeline(Exchange http, String incident) throws IOException {
    // Like the status, timelines contain no parameters, so ACLs do not apply.
    http.sendJson(new Admin(connection(null), caller(http.user())).history().incidents(incident));
  }

  private void comparePolicies(Exchange http) throws HttpError, IOException {
    List<PolicySource> candidates = http.readJson(ChangeRoutes.Policies.class).sources();
    http.sendJson(admin(http.user()).policies().compare(candidates, null));
  }

  /** Explains a resource's placement. Synchronized because each request runs the full scheduler. */
  private synchronized ObjectNode explain(String id) throws HttpError {
    Cluster current = cache.view().cluster();
    ExplainedDecision explained =
        ExplainedDecision.of(current.cib.copy(), policies.get(), current.now);
    Resource resource = explained.find(id);
    if (resource == null) {
      throw new HttpError(NOT_FOUND_404, "Resource '" + id + "' does not exist.");
    }
    Cluster cluster = explained.decision().cluster();
    ObjectNode json = Exchange.JSON.valueToTree(explained.explainer().resource(resource));
    ObjectNode obstaclesByNode = json.putObject("obstacles");
    for (Node candidate : cluster.nodes) {
      List<String> obstacles = explained.explainer().obstacles(resource, candidate);
      if (!obstacles.isEmpty()) {
        obstaclesByNode.putPOJO(candidate.name, obstacles);
      }
    }
    return json.putPOJO("relations", Relation.of(cluster, resource));
  }

  /** Converts a message from an external system to node attributes. */
  private void receiveEvents(Exchange http) throws HttpError, IOException {
    String name = http.pathParameter("name");
    Element cib = cache.state().cib();
    Integration integration =
        Integration.of(cib).stream()
            .filter(each -> each.receives() && each.id().equals(name))
            .findFirst()
            .orElse(null);
    if (integration == null) {
      throw new HttpError(
          NOT_FOUND_404,
          "Unknown integration; run 'rulemaker integration add --receive " + name + " webhook'.");
    }
    List<AttributeChanged> changes;
    try {
      changes =
          http.readBody(
              body ->
                  IncomingMessageMapper.read(
                      integration, new String(body, UTF_8), Integrations.nodes(cib)));
    } catch (IllegalArgumentException e) {
      throw new HttpError(BAD_REQUEST_400, e.getMessage(), e);
    }
    for (AttributeChanged change : changes) {
      connection(http.user().name()).ask(new Command.Happen(change), Reply.Done.class);
    }
    http.sendJson(Map.of("attributesSet", changes.size()));
  }

  /** Passes a command in the envelope format of the local socket to the member. */
  private void forwardCommand(Exchange http) throws HttpError, IOException {
    Envelope request = http.readBody(this::parseEnvelope);
    if (request == null || !(request.message() instanceof Command command)) {
      throw new HttpError(
          BAD_REQUEST_400, "Unknown command; check that client and server versions match.");
    }
    Command attributed =
        command instanceof Command.ChangeConfiguration change
            ? change.withOriginUser(caller(http.user()).name())
            : command;
    Reply reply = connection(http.user().name()).ask(attributed);
    http.send(Exchange.JSON_TYPE, wire.write(new Envelope(node, request.number(), reply)));
  }

  private Envelope parseEnvelope(byte[] body) throws HttpError {
    try {
      return wire.read(body).orElse(null);
    } catch (WireFormat.WireException e) {
      throw new HttpError(BAD_REQUEST_400, e.getMessage(), e);
    }
  }

  private Admin admin(User user) {
    return new Admin(connection(user.name()), caller(user));
  }

  private static Caller caller(User user) {
    Caller.Role role = user.role() == OPERATOR ? Caller.Role.OPERATOR : Caller.Role.VIEWER;
    return new Caller(user.name() + " over https", role);
  }

  /** Returns a connection to the member that applies the ACLs of a user, or none for null. */
  private LiveConnection connection(String user) {
    return command -> {
      Reply reply =
          PendingReply.get(callback -> member.ask(user, command, callback), LiveClient.TIMEOUT_MS);
      if (reply == null) {
        throw new AdminException(
            AdminException.Kind.UNREACHABLE,
            "The member timed out; the request may or may not have succeeded.");
      }
      return reply;
    };
  }
}
