package io.rulemaker.node.https;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.controller.port.QueueStatistics;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.node.https.ConnectionDeadlines.Timeouts;
import io.rulemaker.node.integration.MessageInbox;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.node.tools.CommandParser;
import io.rulemaker.node.worker.Worker;
import io.rulemaker.node.worker.WorkerKind;
import io.rulemaker.node.worker.WorkerLimits;
import io.rulemaker.transport.integration.DeliveryResult;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class for tests that run an HTTPS server with real TLS against a fake cluster backed by a
 * CIB.
 */
abstract class HttpsTest {

  static final String alicesToken = User.newToken();
  static final String verasToken = User.newToken();
  static final User alice = User.make("alice", UserRole.OPERATOR, alicesToken);
  static final User vera = User.make("vera", UserRole.VIEWER, verasToken);

  @TempDir static Path sharedDirectory;
  static SSLContext trust;

  @TempDir Path directory;
  final FakeCluster cluster = new FakeCluster();
  final List<DeliveryResult> received = new CopyOnWriteArrayList<>();
  HttpsService service;

  /** The task that the service scheduled most recently. It runs only when a test invokes it. */
  Runnable pendingTimer;

  @BeforeAll
  static void makeCertificate() throws Exception {
    Path certificate = sharedDirectory.resolve("https.pem");
    ServerCertificate.make(certificate, List.of("localhost", "127.0.0.1"));
    Files.writeString(trustFile(), ServerCertificate.read(certificate).certificateChainPem());
    trust = RemoteMember.trusting(trustFile());
  }

  static Path trustFile() {
    return sharedDirectory.resolve("trust.pem");
  }

  Path certificate() {
    return directory.resolve("https.pem");
  }

  /** A real worker process, so that the tests also cover the serialization of analyses. */
  private static final Worker WORKER =
      new Worker(WorkerKind.REQUESTS, new WorkerLimits(128, 300_000), new NodeTimers(1, "timer"));

  /** The settings that the server reads; a test may replace them with those of the cluster. */
  volatile Supplier<ConsoleSettings> console;

  void setUsers(User... users) {
    Map<String, ConsoleSettings.Account> accounts = new HashMap<>();
    Arrays.stream(users).forEach(user -> accounts.put(user.name(), user.account()));
    console = () -> new ConsoleSettings(1, accounts);
  }

  @BeforeEach
  void listen() throws IOException {
    setUsers(alice, vera);
    SecretFile.write(certificate(), Files.readString(sharedDirectory.resolve("https.pem")));
    startService(Timeouts.DEFAULT);
  }

  void startService(Timeouts timeouts) {
    service =
        new HttpsService(
            new HttpsSettings(List.of("127.0.0.1:0", "127.0.0.2:0"), certificate()),
            () -> console.get(),
            "n1",
            members(),
            WORKER,
            (delayMs, task) -> {
              pendingTimer = task;
              return () -> {};
            },
            Set.of(),
            () -> List.of(new QueueStatistics("control", 2, 40, 1_500_000_000, 1)),
            new MessageInbox(host -> List.of(), (integration, result) -> received.add(result)),
            commands());
    // With a stopped clock, failed logins do not expire while a slow test counts them.
    service.start(timeouts, new LoginRateLimiter(() -> 0));
  }

  /** The parser of the command line is in a later module, whose tests override this. */
  CommandParser commands() {
    return (line, member, caller, analyzer) -> new CommandParser.Printed(line, 0);
  }

  MemberAccess members() {
    MemberClient member = (command, answer) -> answer.accept(cluster.ask(command));
    return user -> cluster.onThisMachine ? member.onThisMachine() : member;
  }

  @AfterEach
  void close() {
    service.close();
  }

  InetSocketAddress address() {
    return service.addresses().get(0);
  }

  static String basic(String name, String token) {
    byte[] pair = (name + ":" + token).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(pair);
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("https://localhost:" + address().getPort() + path))
        .timeout(Duration.ofSeconds(30));
  }

  static HttpClient client() {
    return HttpClient.newBuilder().sslContext(trust).build();
  }

  static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client().send(request.build(), BodyHandlers.ofString());
  }

  /** Sends a GET request as a viewer and returns the response. */
  HttpResponse<String> get(String path, String... headers) throws Exception {
    HttpRequest.Builder request = request(path).header("Authorization", basic("vera", verasToken));
    return send(headers.length == 0 ? request : request.headers(headers));
  }

  int statusOf(String user, String token) throws Exception {
    return send(request("/api/v1/status").header("Authorization", basic(user, token))).statusCode();
  }

  HttpResponse<String> post(String path, String authorization, String json) throws Exception {
    return send(
        request(path)
            .headers("Authorization", authorization, "Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json)));
  }
}
