package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.admin.common.Secrets;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.membership.Command;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests authentication and authorization over HTTPS. */
@Timeout(120)
class HttpsAccessTest extends HttpsTest {

  @Test
  void rejectsUnauthenticatedRequests() throws Exception {
    for (String path :
        List.of("/api/v1/status", "/metrics", "/api/v1/resources/db/explanation", "/none")) {
      assertEquals(401, send(request(path)).statusCode(), path);
    }
    assertEquals(401, statusOf("vera", alicesToken));
    assertEquals(401, statusOf("nobody", verasToken));
    assertEquals(401, statusOf("vera", ""));
    assertEquals(401, send(request("/metrics").header("Authorization", "Basic ???")).statusCode());
    assertEquals(401, send(request("/metrics").header("Authorization", "Bearer x")).statusCode());
  }

  @Test
  void rateLimitsFailedLoginsWithoutAffectingOtherUsers() throws Exception {
    for (int i = 0; i < LoginRateLimiter.MAX_BURST; i++) {
      assertEquals(401, statusOf("vera", "guess" + i));
    }
    assertEquals(429, statusOf("vera", "one more"));
    assertEquals(429, statusOf("vera", verasToken), "a valid token must not be distinguishable");
    assertEquals(200, statusOf("alice", alicesToken));
  }

  @Test
  void reportsAndToolsOmitTokenHashes() {
    console.get().writeTo(cluster.cib.child("configuration"));
    assertTrue(cluster.text().contains(vera.hash()));
    assertFalse(new Secrets().without(cluster.cib).contains(vera.hash()));
    assertFalse(CibWriter.write(CibSchema.withoutExtensions(cluster.cib)).contains(vera.hash()));
  }

  /** Returns the names and values of the headers of a new session. */
  private String[] logIn() throws Exception {
    var response = post("/api/v1/login", basic("vera", verasToken), "{}");
    String cookie = response.headers().firstValue("Set-Cookie").orElseThrow();
    assertTrue(cookie.endsWith("; Secure; HttpOnly; SameSite=Strict"), cookie);
    String secret = Exchange.JSON.readTree(response.body()).get("secret").asText();
    return new String[] {"Cookie", cookie.split(";")[0], "X-Session-Secret", secret};
  }

  private int statusOfSession(String... session) throws Exception {
    return send(request("/api/v1/status").headers(session)).statusCode();
  }

  private int postInSession(String path, String... session) throws Exception {
    return send(request(path)
            .headers(session)
            .headers("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{}")))
        .statusCode();
  }

  @Test
  void sessionEndsOnLogoutAndWhenUserIsReplaced() throws Exception {
    String[] first = logIn();
    String[] second = logIn();
    assertEquals(401, postInSession("/api/v1/login", first), "a session must not extend itself");
    assertEquals(200, postInSession("/api/v1/logout", first));
    assertEquals(401, statusOfSession(first));
    assertEquals(200, statusOfSession(second));
    setUsers(User.make("vera", UserRole.VIEWER, User.newToken()));
    assertEquals(401, statusOfSession(second));
  }

  @Test
  void sessionRequiresBothCookieAndItsOwnSecret() throws Exception {
    String[] session = logIn();
    String[] other = logIn();
    assertEquals(401, statusOfSession(session[0], session[1]));
    assertEquals(401, postInSession("/api/v1/logout", session[0], session[1]));
    assertEquals(401, statusOfSession(session[2], session[3]));
    assertEquals(401, statusOfSession(session[0], session[1], other[2], other[3]));
    assertEquals(200, statusOfSession(session));
  }

  @Test
  void sessionsAreLimitedInNumberAndLifetime() {
    AtomicLong nanos = new AtomicLong();
    Sessions sessions = new Sessions(nanos::get);
    String other = sessions.start(alice);
    String oldest = sessions.start(vera);
    for (int i = 0; i < Sessions.MAX_PER_USER; i++) {
      sessions.start(vera);
    }
    assertTrue(sessions.userOf(oldest).isEmpty());
    assertEquals(alice, sessions.userOf(other).orElseThrow());
    nanos.set(Sessions.LIFETIME.toNanos());
    assertTrue(sessions.userOf(other).isEmpty());
  }

  @Test
  void rejectsCrossSiteRequests() throws Exception {
    String body =
        "{\"schema\":1,\"sender\":\"x\",\"number\":1,\"body\":"
            + "{\"is\":\"ConfirmDown\",\"node\":\"n3\"}}";
    String operator = basic("alice", alicesToken);
    assertEquals(
        415,
        send(request("/ask")
                .headers("Authorization", operator, "Content-Type", "text/plain")
                .POST(BodyPublishers.ofString(body)))
            .statusCode());
    assertEquals(
        403,
        send(request("/ask")
                .headers(
                    "Authorization",
                    operator,
                    "Content-Type",
                    "application/json",
                    "Origin",
                    "https://evil.example")
                .POST(BodyPublishers.ofString(body)))
            .statusCode());
    assertTrue(cluster.receivedCommands.isEmpty(), cluster.receivedCommands.toString());
    assertEquals(
        200,
        send(request("/ask")
                .headers("Authorization", operator, "Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body)))
            .statusCode());
    assertEquals(List.of(new Command.ConfirmDown("n3")), cluster.receivedCommands);
  }

  @Test
  void retriesStartUntilCertificateIsValid() throws Exception {
    service.close();
    String valid = Files.readString(certificate());
    SecretFile.write(certificate(), "corrupt");
    startService(ConnectionDeadlines.Timeouts.DEFAULT);
    SecretFile.write(certificate(), valid);
    pendingTimer.run();
    assertEquals(200, statusOf("vera", verasToken));
  }

  @Test
  void deniesRequestsOutsideRoleOfSenderOrViewer() throws Exception {
    String token = User.newToken();
    setUsers(vera, User.make("sam", UserRole.SENDER, token));
    assertEquals(403, statusOf("sam", token));
    assertEquals(404, post("/api/v1/integrations/none", basic("sam", token), "{}").statusCode());
    assertEquals(
        403, post("/api/v1/integrations/none", basic("vera", verasToken), "{}").statusCode());
  }
}
