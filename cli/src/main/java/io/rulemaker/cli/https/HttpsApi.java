package io.rulemaker.cli.https;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.rulemaker.cli.channel.LiveClient;
import io.rulemaker.cli.integration.IncomingMessageMapper;
import io.rulemaker.cli.integration.Integrations;
import io.rulemaker.cli.live.StatusView;
import io.rulemaker.cli.recipe.Recipe;
import io.rulemaker.cli.recipe.RecipeException;
import io.rulemaker.cli.report.ExplainedDecision;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event.AttributeChanged;
import io.rulemaker.engine.explain.ExplanationText;
import io.rulemaker.engine.explain.ResourceExplanation;
import io.rulemaker.engine.integration.Integration;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.model.Resource;
import io.rulemaker.engine.survive.ResilienceSummary;
import io.rulemaker.engine.verify.Relation;
import io.rulemaker.rules.PolicySet;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles a node's HTTPS requests: routes paths to handlers and checks the user's role. */
final class HttpsApi implements HttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger(HttpsApi.class);

  /**
   * The maximum number of concurrent requests per user; each request of a slow reader occupies a
   * thread.
   */
  static final int MAX_CONCURRENT_REQUESTS = 8;

  private static final String EXPLAIN = "/explain/";
  private static final String TIMELINE = "/timeline";
  private static final String INTEGRATIONS = "/integrations/";

  /** Paths that require the operator role because they can make changes. */
  private static final Set<String> MUTATING_PATHS = Set.of("/ask", "/run");

  private final Authentication authentication;
  private final MemberCommandSubmitter asking;
  private final StateCache sight;
  private final StatusStream feed;
  private final RequestBodyReader bodies;
  private final ApiCommandHandler questions;
  private final RemoteCommands actions;
  private final Supplier<PolicySet> policies;
  private final LongSupplier certificateExpiresAtMs;
  private final Map<String, Semaphore> atOnce = new ConcurrentHashMap<>();

  HttpsApi(
      String node,
      Users users,
      MemberCommandSubmitter asking,
      Supplier<PolicySet> policies,
      LongSupplier certificateExpiresAtMs) {
    this.authentication = new Authentication(users);
    this.asking = asking;
    this.sight = new StateCache(asking, policies);
    this.feed = new StatusStream(sight);
    this.bodies = new RequestBodyReader();
    this.questions = new ApiCommandHandler(node, asking, bodies);
    this.actions = new RemoteCommands(asking, bodies);
    this.policies = policies;
    this.certificateExpiresAtMs = certificateExpiresAtMs;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      try {
        if ("/health".equals(path)) {
          requireMethod(exchange, "GET");
          send(exchange, Health.of(sight));
          return;
        }
        boolean tells = path != null && path.startsWith(INTEGRATIONS);
        boolean acts = MUTATING_PATHS.contains(path);
        requireMethod(exchange, acts || tells ? "POST" : "GET");
        UserRole needed = tells ? UserRole.SENDER : acts ? UserRole.OPERATOR : UserRole.VIEWER;
        User user = authentication.admit(exchange, needed);
        if (tells && user.role() == UserRole.VIEWER) {
          throw new HttpError(HttpError.FORBIDDEN, "viewers only look; this is for a sender");
        }
        serve(exchange, user, path);
      } catch (HttpError e) {
        send(exchange, e);
      } catch (RuntimeException e) {
        LOG.error(
            "Internal error while handling HTTPS request [{}]",
            path == null ? "" : path.replaceAll("\\p{Cntrl}", ""),
            e);
        send(exchange, new HttpError(HttpError.INTERNAL, "internal error; see the log"));
      }
    }
  }

  /**
   * Serves a request, holding one of the user's permits until the response is fully written, even
   * to a slow reader.
   */
  private void serve(HttpExchange exchange, User user, String path) throws HttpError, IOException {
    boolean follows = "/events".equals(path);
    String who = follows ? user.name() + " follows" : user.name();
    Semaphore permits = atOnce.computeIfAbsent(who, name -> new Semaphore(MAX_CONCURRENT_REQUESTS));
    if (!permits.tryAcquire()) {
      throw new HttpError(
          HttpError.TOO_MANY_REQUESTS, "[" + user.name() + "] asks too much at once");
    }
    try {
      if (follows) {
        addSecurityHeaders(exchange.getResponseHeaders());
        feed.serve(exchange, user);
      } else {
        send(exchange, answer(exchange, user, path));
      }
    } finally {
      permits.release();
    }
  }

  private Answer answer(HttpExchange exchange, User user, String path)
      throws HttpError, IOException {
    if (ConsoleFiles.has(path)) {
      return ConsoleFiles.get(path);
    }
    if (path.equals(TIMELINE) || path.startsWith(TIMELINE + "/")) {
      return timeline(path.equals(TIMELINE) ? null : path.substring(TIMELINE.length() + 1));
    }
    if (path.startsWith(INTEGRATIONS)) {
      return told(exchange, user, path.substring(INTEGRATIONS.length()));
    }
    if (path.startsWith(EXPLAIN)) {
      return explanation(exchange, path.substring(EXPLAIN.length()));
    }
    return switch (path) {
      case "/status" -> status(exchange);
      case "/metrics" ->
          Answer.of(
              200,
              Metrics.TYPE,
              new Metrics(sight.view(), certificateExpiresAtMs.getAsLong()).text());
      case "/openapi.json" -> ConsoleFiles.openApi();
      case "/policies" -> json(PolicyReport.of(sight.view(), policies.get(), user.role()));
      case "/recipes" -> json(recipes());
      case "/survive" -> survival();
      case "/ask" -> questions.answer(exchange, user);
      case "/run" -> actions.answer(exchange, user);
      default ->
          throw new HttpError(
              HttpError.NOT_FOUND, "nothing is here; /openapi.json says what there is");
    };
  }

  private static Map<String, Recipe> recipes() {
    Map<String, Recipe> recipes = new LinkedHashMap<>();
    for (String name : Recipe.NAMES) {
      try {
        recipes.put(name, Recipe.read(name));
      } catch (RecipeException e) {
        throw new IllegalStateException("a recipe of the program is not in order", e);
      }
    }
    return recipes;
  }

  /** Returns the leader's latest report on which failures the cluster survives. */
  private Answer survival() throws HttpError, IOException {
    ResilienceSummary survival = sight.state().findings().survival();
    if (survival == null) {
      throw new HttpError(HttpError.UNAVAILABLE, "the failures are still being played");
    }
    return json(survival);
  }

  private static Answer json(Object document) throws IOException {
    return Answer.of(200, Answer.JSON, new ObjectMapper().writeValueAsString(document));
  }

  private Answer status(HttpExchange exchange) throws HttpError {
    return switch (form(exchange)) {
      case "json" -> Answer.of(200, Answer.JSON, sight.json() + "\n");
      case "xml" -> Answer.of(200, Answer.XML, sight.view().xml());
      default -> Answer.text(200, sight.view().text());
    };
  }

  /**
   * Returns the response format from {@code ?as=}, or else from the first recognized type in the
   * Accept header.
   */
  private static String form(HttpExchange exchange) throws HttpError {
    String query = exchange.getRequestURI().getQuery();
    if (query != null && query.startsWith("as=")) {
      String named = query.substring("as=".length());
      if (!List.of("text", "json", "xml").contains(named)) {
        throw new HttpError(HttpError.BAD_REQUEST, "as=[" + named + "] is none of text, json, xml");
      }
      return named;
    }
    for (String type : accepted(exchange).split(",")) {
      String name = type.split(";", 2)[0].strip();
      if (name.endsWith("/json") || name.endsWith("/xml")) {
        return name.substring(name.indexOf('/') + 1);
      } else if (name.startsWith("text/")) {
        return "text";
      }
    }
    return "text";
  }

  private static String accepted(HttpExchange exchange) {
    String accept = exchange.getRequestHeaders().getFirst("Accept");
    return accept == null ? "" : accept.toLowerCase(Locale.ROOT);
  }

  /**
   * Receives a message from an external system for an integration and converts it to node attribute
   * changes.
   */
  private Answer told(HttpExchange exchange, User user, String name) throws HttpError, IOException {
    Element cib = sight.state().cib();
    Integration integration =
        Integration.of(cib).stream()
            .filter(each -> each.receives() && each.id().equals(name))
            .findFirst()
            .orElseThrow(
                () ->
                    new HttpError(
                        HttpError.NOT_FOUND,
                        "nothing is received here; 'rulemaker integration add --receive "
                            + name
                            + " webhook' changes that"));
    List<AttributeChanged> changes =
        bodies.read(
            exchange,
            body -> {
              try {
                String text = new String(body, StandardCharsets.UTF_8);
                return IncomingMessageMapper.read(integration, text, Integrations.nodes(cib));
              } catch (IllegalArgumentException e) {
                throw new HttpError(HttpError.BAD_REQUEST, e.getMessage(), e);
              }
            });
    for (AttributeChanged change : changes) {
      Command command = new Command.Happen(change);
      Reply reply = StateCache.ask(asking, user.name(), command, LiveClient.TIMEOUT_MS);
      if (!(reply instanceof Reply.Done)) {
        throw new HttpError(
            HttpError.UNAVAILABLE,
            reply instanceof Reply.Refused refused ? refused.text() : "no answer in time");
      }
    }
    return Answer.text(200, "[" + changes.size() + "] attributes were set\n");
  }

  /** Returns the recent events of the cluster, or those of an incident. */
  private Answer timeline(String incident) throws HttpError, IOException {
    Reply reply =
        StateCache.ask(asking, null, new Command.LookBack(incident), LiveClient.TIMEOUT_MS);
    if (reply instanceof Reply.Account account) {
      return json(account);
    }
    throw new HttpError(
        HttpError.NOT_FOUND,
        reply instanceof Reply.Refused refused ? refused.text() : "no answer in time");
  }

  private Answer explanation(HttpExchange exchange, String name) throws HttpError, IOException {
    String form = form(exchange);
    Reasons reasons = explain(sight.view(), name);
    if (!form.equals("json")) {
      return Answer.text(200, String.join("\n", ExplanationText.of(reasons.explanation())) + "\n");
    }
    ObjectMapper mapper = new ObjectMapper();
    ObjectNode json = mapper.valueToTree(reasons.explanation());
    json.set("obstacles", mapper.valueToTree(reasons.obstacles()));
    json.set("relations", mapper.valueToTree(reasons.relations()));
    return Answer.of(200, Answer.JSON, json.toString());
  }

  /**
   * The explanation of a resource's placement.
   *
   * @param obstacles for each other node, the reasons why the resource cannot run there
   */
  private record Reasons(
      ResourceExplanation explanation,
      Map<String, List<String>> obstacles,
      List<Relation> relations) {}

  /** Explains a resource's placement. Synchronized because each request runs the full scheduler. */
  private synchronized Reasons explain(StatusView view, String name) throws HttpError {
    ExplainedDecision explained =
        ExplainedDecision.of(view.cluster().cib.copy(), policies.get(), view.cluster().now);
    Resource resource = explained.find(name);
    if (resource == null) {
      throw new HttpError(HttpError.NOT_FOUND, "there is no resource [" + name + "]");
    }
    Map<String, List<String>> obstacles = new LinkedHashMap<>();
    for (Node node : explained.decision().cluster().nodes) {
      List<String> list = explained.explainer().obstacles(resource, node);
      if (!list.isEmpty()) {
        obstacles.put(node.name, list);
      }
    }
    return new Reasons(
        explained.explainer().resource(resource),
        obstacles,
        Relation.of(explained.decision().cluster(), resource));
  }

  private static void requireMethod(HttpExchange exchange, String method) throws HttpError {
    String used = exchange.getRequestMethod();
    if (!used.equals(method) && !(used.equals("HEAD") && method.equals("GET"))) {
      exchange.getResponseHeaders().set("Allow", method);
      throw new HttpError(HttpError.METHOD_NOT_ALLOWED, "only " + method + " is taken here");
    }
  }

  private static void send(HttpExchange exchange, HttpError error) throws IOException {
    if (error.status() == HttpError.UNAUTHORIZED) {
      exchange
          .getResponseHeaders()
          .set("WWW-Authenticate", "Basic realm=\"rulemaker\", charset=\"UTF-8\"");
    } else if (error.status() == HttpError.TOO_MANY_REQUESTS
        || error.status() == HttpError.UNAVAILABLE) {
      exchange.getResponseHeaders().set("Retry-After", "5");
    }
    send(exchange, Answer.text(error.status(), error.getMessage() + "\n"));
  }

  private static void send(HttpExchange exchange, Answer answer) throws IOException {
    Headers headers = exchange.getResponseHeaders();
    headers.set("Content-Type", answer.type());
    addSecurityHeaders(headers);
    if (exchange.getRequestMethod().equals("HEAD")) {
      headers.set("Content-Length", Integer.toString(answer.body().length));
      exchange.sendResponseHeaders(answer.status(), -1);
      return;
    }
    exchange.sendResponseHeaders(
        answer.status(), answer.body().length == 0 ? -1 : answer.body().length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(answer.body());
    }
  }

  private static void addSecurityHeaders(Headers headers) {
    headers.set("Cache-Control", "no-store");
    headers.set("Content-Security-Policy", ConsoleFiles.SECURITY_POLICY);
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("X-Frame-Options", "DENY");
    headers.set("Referrer-Policy", "no-referrer");
  }
}
