package io.rulemaker.node.https;

import static org.eclipse.jetty.http.HttpStatus.FORBIDDEN_403;
import static org.eclipse.jetty.http.HttpStatus.INTERNAL_SERVER_ERROR_500;
import static org.eclipse.jetty.http.HttpStatus.METHOD_NOT_ALLOWED_405;
import static org.eclipse.jetty.http.HttpStatus.NOT_FOUND_404;
import static org.eclipse.jetty.http.HttpStatus.SERVICE_UNAVAILABLE_503;
import static org.eclipse.jetty.http.HttpStatus.TOO_MANY_REQUESTS_429;
import static org.eclipse.jetty.http.HttpStatus.UNAUTHORIZED_401;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.common.AdminException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.pathmap.MatchedResource;
import org.eclipse.jetty.http.pathmap.PathMappings;
import org.eclipse.jetty.http.pathmap.UriTemplatePathSpec;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates requests, checks the user's role and dispatches them to their routes. All errors
 * are reported as RFC 9457 problem details.
 */
final class Router extends Handler.Abstract {
  private static final Logger LOG = LoggerFactory.getLogger(Router.class);

  /** The maximum number of concurrent requests per user. Event streams are counted separately. */
  static final int MAX_REQUESTS_PER_USER = 8;

  /** The request attribute, and the member of a problem, that has the problem of each input. */
  private static final String FIELDS = "fields";

  static final String PROBLEM_TYPE = "application/problem+json";

  private static final HttpFields SECURITY_HEADERS =
      HttpFields.build()
          .put("Cache-Control", "no-store")
          .put("Content-Security-Policy", ConsoleFiles.SECURITY_POLICY)
          .put("X-Content-Type-Options", "nosniff")
          .put("X-Frame-Options", "DENY")
          .put("Referrer-Policy", "no-referrer");

  /** Handles a request on a thread that may block. */
  interface Endpoint {
    void handle(Exchange exchange) throws IOException;
  }

  /**
   * An operation of the API. Each path supports one method.
   *
   * @param path a URI template, such as {@code /console/{file}}
   * @param role the role that may use the route in addition to operators; null if no login is
   *     required
   * @param flags the allowed boolean query parameters; all others are rejected
   */
  record Route(String method, String path, UserRole role, Endpoint endpoint, List<String> flags) {}

  private final Authentication authentication;
  private final PathMappings<Route> routes = new PathMappings<>();
  private final Map<String, Semaphore> activeRequests = new ConcurrentHashMap<>();
  private final Map<String, Semaphore> bodyMemoryByUser = new ConcurrentHashMap<>();

  Router(Authentication authentication) {
    this.authentication = authentication;
  }

  void get(String path, UserRole role, Endpoint endpoint, String... flags) {
    routes.put(
        new UriTemplatePathSpec(path), new Route("GET", path, role, endpoint, List.of(flags)));
  }

  void post(String path, UserRole role, Endpoint endpoint, String... flags) {
    routes.put(
        new UriTemplatePathSpec(path), new Route("POST", path, role, endpoint, List.of(flags)));
  }

  boolean isStillAuthenticated(Exchange exchange) {
    return authentication.isStillValid(exchange.request(), exchange.user());
  }

  List<Route> routes() {
    return routes.streamResources().map(mapping -> mapping.getResource()).toList();
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    try {
      SECURITY_HEADERS.forEach(response.getHeaders()::put);
      dispatch(request, response);
      callback.succeeded();
    } catch (HttpError e) {
      Response.writeError(request, response, callback, e.status(), e.getMessage());
    } catch (AdminException e) {
      request.setAttribute(FIELDS, e.fields());
      Response.writeError(request, response, callback, e.kind().httpStatus(), e.getMessage());
    } catch (IOException e) {
      callback.failed(e); // the client has disconnected
    } catch (RuntimeException e) {
      LOG.error(
          "Internal error in the HTTPS request for '{}'; responding with status 500",
          request.getHttpURI().getPath(),
          e);
      String message = "Internal error; see the log of the node service.";
      Response.writeError(request, response, callback, INTERNAL_SERVER_ERROR_500, message);
    }
    return true;
  }

  private void dispatch(Request request, Response response) throws IOException {
    String path = Request.getPathInContext(request);
    MatchedResource<Route> match = routes.getMatched(path);
    Route route = match == null ? null : match.getResource();
    User user = route != null && route.role() == null ? null : authentication.authenticate(request);
    if (route == null) {
      throw new HttpError(NOT_FOUND_404, "Unknown path; see " + HttpsApi.V1 + "/openapi.json.");
    }
    if (!route.method().equals(request.getMethod().equals("HEAD") ? "GET" : request.getMethod())) {
      response.getHeaders().put(HttpHeader.ALLOW, route.method());
      throw new HttpError(METHOD_NOT_ALLOWED_405, "This path requires " + route.method() + ".");
    }
    if (user != null && user.role() != route.role() && user.role() != UserRole.OPERATOR) {
      throw new HttpError(
          FORBIDDEN_403,
          "User '%s' has the role %s, but this request requires the role %s."
              .formatted(user.name(), user.role().text(), route.role().text()));
    }
    Map<String, String> parameters =
        ((UriTemplatePathSpec) match.getPathSpec()).getPathParams(path);
    Semaphore bodyMemory =
        bodyMemoryByUser.computeIfAbsent(
            user == null ? "" : user.name(), any -> new Semaphore(Exchange.MAX_BODY_BYTES, true));
    Exchange exchange = new Exchange(request, response, user, parameters, bodyMemory);
    exchange.requireOnlyFlags(route.flags());
    if (user == null) {
      route.endpoint().handle(exchange);
    } else {
      handleWithinQuota(route, exchange);
    }
  }

  private void handleWithinQuota(Route route, Exchange exchange) throws IOException {
    String user = exchange.user().name();
    String key = route.endpoint() instanceof StatusStream ? user + " streams" : user;
    Semaphore permits =
        activeRequests.computeIfAbsent(key, any -> new Semaphore(MAX_REQUESTS_PER_USER));
    if (!permits.tryAcquire()) {
      throw new HttpError(
          TOO_MANY_REQUESTS_429, "User '" + user + "' has too many concurrent requests.");
    }
    try {
      route.endpoint().handle(exchange);
    } finally {
      permits.release();
    }
  }

  /** Writes the response for every error, including requests that Jetty itself rejects. */
  static boolean writeError(Request request, Response response, Callback callback) {
    int status = response.getStatus();
    HttpFields.Mutable headers = response.getHeaders();
    SECURITY_HEADERS.forEach(headers::put);
    headers.put(HttpHeader.CONTENT_TYPE, PROBLEM_TYPE);
    // A challenge would make the browser cover the console's login page with its own prompt.
    if (status == UNAUTHORIZED_401 && !request.getHeaders().contains("X-Requested-With")) {
      headers.put(HttpHeader.WWW_AUTHENTICATE, "Basic realm=\"rulemaker\", charset=\"UTF-8\"");
    } else if (status == TOO_MANY_REQUESTS_429 || status == SERVICE_UNAVAILABLE_503) {
      headers.put(HttpHeader.RETRY_AFTER, "5");
    }
    String detail = String.valueOf(request.getAttribute(ErrorHandler.ERROR_MESSAGE));
    ObjectNode problem = problem(status, detail);
    if (request.getAttribute(FIELDS) instanceof Map<?, ?> fields && !fields.isEmpty()) {
      problem.set(FIELDS, Exchange.JSON.valueToTree(fields));
    }
    Content.Sink.write(response, true, problem.toString(), callback);
    return true;
  }

  static ObjectNode problem(int status, String detail) {
    return Exchange.JSON
        .createObjectNode()
        .put("status", status)
        .put("title", HttpStatus.getMessage(status))
        .put("detail", detail);
  }
}
