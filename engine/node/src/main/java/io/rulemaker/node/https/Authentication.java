package io.rulemaker.node.https;

import static org.eclipse.jetty.http.HttpStatus.TOO_MANY_REQUESTS_429;
import static org.eclipse.jetty.http.HttpStatus.UNAUTHORIZED_401;

import io.rulemaker.cib.integration.ConsoleSettings;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Authenticates users by HTTP Basic authentication with their token, or by a session. */
final class Authentication {
  private static final Logger LOG = LoggerFactory.getLogger(Authentication.class);
  private static final String SCHEME = "Basic ";
  private static final int MAX_HEADER_LENGTH = 512;

  private final Supplier<ConsoleSettings> settings;
  private final Sessions sessions;
  private final LoginRateLimiter attempts;

  /** The users who have logged in. The failed logins of others do not lock them out. */
  private final Map<String, User> verified = new ConcurrentHashMap<>();

  Authentication(Supplier<ConsoleSettings> settings, Sessions sessions, LoginRateLimiter attempts) {
    this.settings = settings;
    this.sessions = sessions;
    this.attempts = attempts;
  }

  /**
   * Returns the authenticated user of a request. Fails with 401, or with 429 after repeated
   * failures.
   */
  User authenticate(Request request) {
    String header = request.getHeaders().get(HttpHeader.AUTHORIZATION);
    Optional<User> session = header == null ? sessions.userOf(request) : Optional.empty();
    return session
        .filter(user -> user.account().equals(settings.get().users().get(user.name())))
        .orElseGet(() -> verify(request, credentials(header)));
  }

  /** Returns whether the user of a long request still has the account and, if any, the session. */
  boolean isStillValid(Request request, User user) {
    return user.account().equals(settings.get().users().get(user.name()))
        && (request.getHeaders().contains(HttpHeader.AUTHORIZATION)
            || sessions.userOf(request).isPresent());
  }

  private User verify(Request request, String[] credentials) {
    String name = credentials[0];
    ConsoleSettings.Account account = settings.get().users().get(name);
    Optional<User> known = User.of(name, account);
    User user = known.filter(each -> each.hasToken(credentials[1])).orElse(null);
    String address = Request.getRemoteAddr(request);
    String client = name + "@" + address;
    if (!attempts.allowed(client) && (user == null || !user.equals(verified.get(name)))) {
      throw new HttpError(TOO_MANY_REQUESTS_429, "Too many failed logins; try again later.");
    }
    if (user == null) {
      if (attempts.failed(client)) {
        String reason =
            account != null && known.isEmpty()
                ? "its entry is invalid; remove it with 'rulemaker cluster user remove'"
                : "unknown user or invalid token";
        LOG.warn("Rejected HTTPS login of '{}' from {}: {}", name, address, reason);
      }
      throw new HttpError(UNAUTHORIZED_401, "Unknown user or invalid token.");
    }
    verified.put(name, user);
    return user;
  }

  private static String[] credentials(String header) {
    if (header != null
        && header.length() <= MAX_HEADER_LENGTH
        && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
      try {
        byte[] bytes = Base64.getDecoder().decode(header.substring(SCHEME.length()).strip());
        String[] parts = new String(bytes, StandardCharsets.UTF_8).split(":", 2);
        if (parts.length == 2 && parts[0].matches(User.NAME)) {
          return parts;
        }
      } catch (IllegalArgumentException e) {
        throw new HttpError(UNAUTHORIZED_401, "The credentials are not valid Base64.", e);
      }
    }
    throw new HttpError(
        UNAUTHORIZED_401, "Specify a user name and token with HTTP Basic authentication.");
  }
}
