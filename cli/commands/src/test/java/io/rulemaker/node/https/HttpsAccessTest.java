package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.Secrets;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Command;
import io.rulemaker.tools.common.CibSchema;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests authentication and authorization over HTTPS. */
@Timeout(120)
class HttpsAccessTest extends HttpsTest {

  private int statusOf(String user, String token) throws Exception {
    return send(request("/api/v1/status").header("Authorization", basic(user, token))).statusCode();
  }

  @Test
  void recordsOperatorAsAuthorOfConfigurationChange() throws Exception {
    assertEquals(ExitCodes.OK, run("alice", alicesToken, "node", "standby", "n2"), errors);
    Command.ChangeConfiguration change =
        (Command.ChangeConfiguration) cluster.receivedCommands.get(0);
    assertTrue(change.origin().startsWith("alice over https ("), change.origin());
    assertEquals(ExitCodes.OK, run("alice", alicesToken, "status"), errors);
    assertTrue(output.contains("Node n2: standby"), output);
    assertEquals(ExitCodes.OK, run("alice", alicesToken, "explain", "--live", "db"), errors);
    assertEquals(ExitCodes.OK, run("alice", alicesToken, "simulate", "--live", "-S"), errors);
  }

  @Test
  void viewerHasReadOnlyAccess() throws Exception {
    assertEquals(200, get("/api/v1/status").statusCode());
    assertEquals(ExitCodes.DENIED, run("vera", verasToken, "node", "standby", "n2"));
    assertTrue(errors.contains("viewer"), errors);
    assertEquals(
        ExitCodes.DENIED,
        run("vera", verasToken, "status"),
        "the CIB contains resource parameters");
    assertTrue(cluster.receivedCommands.isEmpty(), cluster.receivedCommands.toString());
  }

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
    assertEquals(ExitCodes.DENIED, run("alice", verasToken, "node", "standby", "n2"));
    assertTrue(errors.contains("unknown user or invalid token"), errors);
    assertTrue(cluster.receivedCommands.isEmpty(), cluster.receivedCommands.toString());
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
  void commandsManageUsersInConfiguration() throws Exception {
    console.get().writeTo(cluster.cib.child("configuration"));
    console = () -> ConsoleSettings.of(cluster.cib.child("configuration"));
    assertEquals(ExitCodes.OK, user("add", "ann"), errors);
    String token = output.strip();
    assertEquals(200, statusOf("ann", token));
    assertFalse(cluster.text().contains(token), "the token is not stored");
    assertEquals(ExitCodes.EXISTS, user("add", "ann"));
    assertEquals(ExitCodes.USAGE, user("add", "eve", "--role", "admin"));
    assertEquals(ExitCodes.USAGE, user("add", "a b"));
    assertEquals(ExitCodes.OK, user("list"));
    assertEquals("alice operator\nann viewer\nvera viewer\n", output);
    assertEquals(ExitCodes.OK, run("alice", alicesToken, "configure", "show"), errors);
    assertFalse(output.contains(vera.hash()), output);

    assertEquals(ExitCodes.OK, user("remove", "ann"), errors);
    assertEquals(401, statusOf("ann", token));
    assertEquals(ExitCodes.NO_SUCH_THING, user("remove", "ann"));
  }

  private int user(String... args) throws Exception {
    String[] words =
        Stream.concat(Stream.of("cluster", "user"), Stream.of(args)).toArray(String[]::new);
    return run("alice", alicesToken, words);
  }

  @Test
  void reportsAndToolsOmitTokenHashes() {
    console.get().writeTo(cluster.cib.child("configuration"));
    assertTrue(cluster.text().contains(vera.hash()));
    assertFalse(new Secrets().without(cluster.cib).contains(vera.hash()));
    assertFalse(CibWriter.write(CibSchema.withoutExtensions(cluster.cib)).contains(vera.hash()));
  }

  private String logIn() throws Exception {
    String cookie =
        post("/api/v1/login", basic("vera", verasToken), "{}")
            .headers()
            .firstValue("Set-Cookie")
            .orElseThrow();
    assertTrue(cookie.endsWith("; Secure; HttpOnly; SameSite=Strict"), cookie);
    return cookie.split(";")[0];
  }

  private int statusOfSession(String cookie) throws Exception {
    return send(request("/api/v1/status").header("Cookie", cookie)).statusCode();
  }

  private int postInSession(String path, String cookie) throws Exception {
    return send(request(path)
            .headers("Cookie", cookie, "Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{}")))
        .statusCode();
  }

  @Test
  void sessionEndsOnLogoutAndWhenUserIsReplaced() throws Exception {
    String first = logIn();
    String second = logIn();
    assertEquals(401, postInSession("/api/v1/login", first), "a session must not extend itself");
    assertEquals(200, postInSession("/api/v1/logout", first));
    assertEquals(401, statusOfSession(first));
    assertEquals(200, statusOfSession(second));
    setUsers(User.make("vera", UserRole.VIEWER, User.newToken()));
    assertEquals(401, statusOfSession(second));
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
  void reloadsRenewedCertificateOnlyIfValid() throws Exception {
    assertEquals(200, statusOf("vera", verasToken));
    Path renewed = directory.resolve("renewed.pem");
    ServerCertificate.make(renewed, List.of("localhost"));
    for (String content : List.of(Files.readString(renewed), "corrupt")) {
      SecretFile.write(certificate(), content);
      pendingTimer.run();
      assertEquals(
          ExitCodes.OK, run("alice", alicesToken, "status", "--trust", renewed.toString()), errors);
      assertEquals(ExitCodes.NOT_CONNECTED, run("alice", alicesToken, "status"));
    }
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

  @Test
  void commandsExplainConnectionFailures() throws Exception {
    int port = address().getPort();
    assertEquals(
        ExitCodes.NOT_CONNECTED,
        run("alice", alicesToken, "status", "--server", "https://localhost:1"));
    assertTrue(errors.contains("cannot be reached"), errors);
    assertEquals(
        ExitCodes.NOT_CONNECTED,
        run(
            "alice",
            alicesToken,
            "status",
            "--server",
            "https://127.0.0.2:" + service.addresses().get(1).getPort()));
    assertTrue(errors.contains("certificate for another host"), errors);
    assertEquals(
        ExitCodes.USAGE,
        run("alice", alicesToken, "status", "--server", "http://localhost:" + port));
    Path other = directory.resolve("other.pem");
    ServerCertificate.make(other, List.of("localhost"));
    assertEquals(
        ExitCodes.NOT_CONNECTED, run("alice", alicesToken, "status", "--trust", other.toString()));
    assertTrue(errors.contains("not trusted"), errors);
    assertEquals(
        ExitCodes.BAD_INPUT,
        run(
            "alice",
            alicesToken,
            "status",
            "--trust",
            Files.writeString(other, "text").toString()));
    assertTrue(errors.contains("no certificate"), errors);
  }
}
