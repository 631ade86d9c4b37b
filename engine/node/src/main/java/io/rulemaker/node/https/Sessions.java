package io.rulemaker.node.https;

import static org.eclipse.jetty.http.HttpStatus.UNAUTHORIZED_401;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/**
 * The browser sessions of the console. They are kept in memory, and are valid on this node.
 *
 * <p>A session's ID has two random parts. One is a cookie, which scripts cannot read, but which a
 * browser sends to every port of the host. The other is a header, which the console keeps in the
 * storage of its origin.
 */
final class Sessions {
  static final Duration LIFETIME = Duration.ofHours(12);

  /** The session limit per user. A login beyond this limit ends the user's oldest session. */
  static final int MAX_PER_USER = 32;

  private static final String COOKIE = "__Host-rulemaker";
  private static final String SECRET_HEADER = "X-Session-Secret";
  private static final String SEPARATOR = " ";
  private static final String ATTRIBUTES = "; Path=/; Secure; HttpOnly; SameSite=Strict";

  private final LongSupplier nanos;

  /** The sessions by ID, oldest first. */
  private final Map<String, Session> sessions = new LinkedHashMap<>();

  private record Session(User user, long startNanos) {}

  Sessions(LongSupplier nanos) {
    this.nanos = nanos;
  }

  void addRoutes(Router router) {
    router.post(HttpsApi.V1 + "/login", UserRole.VIEWER, this::logIn);
    router.post(HttpsApi.V1 + "/logout", UserRole.VIEWER, this::logOut);
  }

  /** Returns the user who logged in to the session of a request. */
  Optional<User> userOf(Request request) {
    return id(request).flatMap(this::userOf);
  }

  synchronized Optional<User> userOf(String id) {
    return Optional.ofNullable(sessions.get(id)).filter(this::isValid).map(Session::user);
  }

  /** Starts a session and returns its ID. */
  synchronized String start(User user) {
    sessions.values().removeIf(session -> !isValid(session));
    List<String> own =
        sessions.keySet().stream().filter(id -> sessions.get(id).user().equals(user)).toList();
    if (own.size() >= MAX_PER_USER) {
      end(own.get(0));
    }
    String id = User.newToken() + SEPARATOR + User.newToken();
    sessions.put(id, new Session(user, nanos.getAsLong()));
    return id;
  }

  private synchronized void end(String id) {
    sessions.remove(id);
  }

  private boolean isValid(Session session) {
    return nanos.getAsLong() - session.startNanos() < LIFETIME.toNanos();
  }

  private void logIn(Exchange http) throws IOException {
    if (!http.request().getHeaders().contains(HttpHeader.AUTHORIZATION)) {
      throw new HttpError(UNAUTHORIZED_401, "A session cannot be extended; log in with the token.");
    }
    http.readBody(body -> body); // rejects cross-site requests
    String[] parts = start(http.user()).split(SEPARATOR, 2);
    respond(http, parts[0], Map.of("secret", parts[1]));
  }

  private void logOut(Exchange http) throws IOException {
    http.readBody(body -> body);
    id(http.request()).ifPresent(this::end);
    respond(http, "; Max-Age=0", Map.of());
  }

  private static void respond(Exchange http, String cookie, Map<String, String> body)
      throws IOException {
    http.response().getHeaders().add(HttpHeader.SET_COOKIE, COOKIE + "=" + cookie + ATTRIBUTES);
    http.sendJson(body);
  }

  private static Optional<String> id(Request request) {
    return Request.getCookies(request).stream()
        .filter(cookie -> cookie.getName().equals(COOKIE))
        .map(cookie -> cookie.getValue() + SEPARATOR + request.getHeaders().get(SECRET_HEADER))
        .findFirst();
  }
}
