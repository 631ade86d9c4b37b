package io.rulemaker.node.https;

import static org.eclipse.jetty.http.HttpStatus.TOO_MANY_REQUESTS_429;
import static org.eclipse.jetty.http.HttpStatus.UNAUTHORIZED_401;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Authenticates users by HTTP Basic authentication with their token, or by a session cookie. */
final class Authentication {
  private static final Logger LOG = LoggerFactory.getLogger(Authentication.class);
  private static final String SCHEME = "Basic ";
  private static final int MAX_HEADER_LENGTH = 512;

  private final Users users;
  private final Sessions sessions;
  private final LoginRateLimiter attempts;

  Authentication(Users users, Sessions sessions, LoginRateLimiter attempts) {
    this.users = users;
    this.sessions = sessions;
    this.attempts = attempts;
  }

  /**
   * Returns the authenticated user of a request. Fails with 401, or with 429 after repeated
   * failures.
   */
  User authenticate(Request request) {
    users.reloadIfChanged();
    String header = request.getHeaders().get(HttpHeader.AUTHORIZATION);
    Optional<User> session = header == null ? sessions.userOf(request) : Optional.empty();
    return session.filter(users::isCurrent).orElseGet(() -> verify(request, credentials(header)));
  }

  private User verify(Request request, String[] credentials) {
    String name = credentials[0];
    String token = credentials[1];
    User cached = users.findVerifiedUser(name, token);
    if (cached != null) {
      return cached;
    }
    String address = Request.getRemoteAddr(request);
    String client = name + "@" + address;
    if (!attempts.allowed(client)) {
      throw new HttpError(TOO_MANY_REQUESTS_429, "Too many failed logins; try again later.");
    }
    User user = users.verify(name, token);
    if (user == null) {
      if (attempts.failed(client)) {
        LOG.warn(
            "Rejected HTTPS login of '{}' from {}: unknown user or invalid token", name, address);
      }
      throw new HttpError(UNAUTHORIZED_401, "Unknown user or invalid token.");
    }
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
