package io.rulemaker.node.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.ConnectionState;
import io.rulemaker.admin.status.IntegrationReport;
import io.rulemaker.admin.status.IntegrationStates;
import io.rulemaker.admin.status.IntegrationStatus;
import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline.Code;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.decision.CauseRunner;
import io.rulemaker.rules.PolicySet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the delivery of cluster events to a real web server. */
@Timeout(60)
class IntegrationsTest {
  private static final long AT_MS = 1_795_000_000_000L;

  private final FakeCluster cluster = new FakeCluster();
  private final BlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();
  private final List<Integrations> members = new ArrayList<>();
  private Function<Recording.Decided, List<Cause>> reasons = decided -> List.of();
  private volatile int httpStatus = 204;
  private volatile Integration configured;
  private long backoffMs = 1;
  private CountDownLatch unblock = new CountDownLatch(0);
  private HttpServer server;
  @TempDir Path directory;

  @BeforeEach
  void listen() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          JsonNode json = new ObjectMapper().readTree(exchange.getRequestBody());
          try {
            unblock.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          if (httpStatus < 300) {
            received.add(json);
          }
          exchange.sendResponseHeaders(httpStatus, -1);
          exchange.close();
        });
    server.start();
    configure(hook());
  }

  @AfterEach
  void end() {
    unblock.countDown();
    members.forEach(Integrations::close);
    server.stop(0);
  }

  private Integration hook() {
    String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/hook";
    return new Integration("hook", Integration.Kind.WEBHOOK, false, Map.of("url", url));
  }

  private void configure(Integration integration) {
    configured = integration;
    integration.putInto(cluster.cib.child("configuration"));
  }

  /** Starts a member, with the files that an earlier one of that name has left. */
  private Integrations member(String node) {
    IntegrationContext context =
        new IntegrationContext(
            "demo",
            node,
            () -> "0123456789abcdef",
            this::ask,
            Map.of("hook", hook().get("url", ""))::get,
            reasons,
            () -> true,
            () -> {},
            backoffMs);
    Integrations member =
        new Integrations(
            context,
            directory.resolve(node),
            () -> List.of(configured),
            () -> cluster.leader.equals(node));
    members.add(member);
    member.reconcile();
    return member;
  }

  private void stop(Integrations member) {
    member.close();
    members.remove(member);
  }

  private void ask(Command command, Consumer<Reply> callback) {
    if (command instanceof Command.SubmitEvent submitted
        && submitted.event() instanceof AttributeChanged change) {
      assertTrue(change.forAgents(), "the progress attribute must be private");
    }
    callback.accept(new AttributeStore(cluster).ask(command));
  }

  /** Runs the rounds that the node service runs every second, until the status is as expected. */
  private IntegrationStatus await(Predicate<IntegrationStatus> expected)
      throws InterruptedException {
    while (true) {
      members.forEach(Integrations::reconcile);
      IntegrationStatus status =
          IntegrationStates.of(configured, cluster.state(), Cibs.nowSeconds());
      if (expected.test(status)) {
        return status;
      }
      Thread.sleep(10);
    }
  }

  private static void recordFailure(Integrations member, int step, String text) {
    member.onStep(
        3,
        step,
        new Recording.StepTaken(AT_MS, List.of(), List.of(), Recording.Ending.COMPLETED, null),
        List.of(new TimelineEvent(AT_MS, Kind.FAILURE, "n1", text, List.of())));
  }

  private String next() throws InterruptedException {
    JsonNode json = received.poll(20, TimeUnit.SECONDS);
    assertNotNull(json, "the webhook received no event");
    return json.path("id").asText() + " " + json.path("text").asText();
  }

  @Test
  void writesGoldenEvents() throws IOException {
    TimelineEvent event = new TimelineEvent(AT_MS, Kind.DECISION, "n1", "lost", List.of("Move"));
    JsonNode report = new ObjectMapper().readTree(new GoldenFile("incident.json").bytes());
    Incident incident = new ObjectMapper().treeToValue(report.at("/incidents/0"), Incident.class);
    new GoldenFile("outgoing-events.jsonl")
        .assertMatches(
            "%s\n%s\n"
                .formatted(
                    Notification.of("demo", new EventPosition(3, 4, 0), event, null).json(reasons),
                    Notification.of("demo", incident).json(reasons)));
  }

  @Test
  void newLeaderResumesDeliveryWhereThePreviousOneStopped() throws Exception {
    Integrations first = member("n1");
    Integrations second = member("n2");
    for (Integrations each : members) {
      recordFailure(each, 7, "n3 was lost");
      recordFailure(each, 8, "web failed");
    }
    assertEquals("demo/3-7-0 n3 was lost", next());
    assertEquals("demo/3-8-0 web failed", next());
    await(status -> status.totals().delivered() == 2 && status.queued() == 0);
    cluster.leader = "n2";
    first.reconcile();
    second.reconcile();
    recordFailure(second, 9, "db failed");
    assertEquals("demo/3-9-0 db failed", next());
    assertNull(received.poll());
  }

  @Test
  void sendsBecameLeaderEventOncePerTerm() throws Exception {
    Integrations member = member("n1");
    var elected =
        new TimelineEvent(
            AT_MS,
            Kind.FAILURE,
            Code.LEADER_ELECTED,
            "",
            "n1 became the leader",
            List.of(),
            List.of(),
            null);
    for (int step = 1; step <= 2; step++) {
      member.onStep(
          3,
          step,
          new Recording.StepTaken(AT_MS, List.of(), List.of(), Recording.Ending.COMPLETED, null),
          List.of(elected));
    }
    recordFailure(member, 3, "web failed");
    assertEquals("demo/3-1-0 n1 became the leader", next());
    assertEquals("demo/3-3-0 web failed", next());
  }

  @Test
  void retriesDuringOutageAndReportsProblem() throws Exception {
    httpStatus = 503;
    Integrations member = member("n1");
    recordFailure(member, 7, "n3 was lost");
    recordFailure(member, 8, "web failed");
    IntegrationStatus failing = await(status -> status.totals().retried() > 3);
    assertEquals("the server responded with status 503; 2 event(s) queued", failing.problem());
    httpStatus = 204;
    assertEquals("demo/3-7-0 n3 was lost", next());
    assertEquals("demo/3-8-0 web failed", next());
    await(status -> status.problem().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(ints = {413, 400, 422})
  void reportsAndSkipsRejectedEvent(int status) throws Exception {
    httpStatus = status;
    Integrations member = member("n1");
    Integrations follower = member("n2");
    members.forEach(each -> recordFailure(each, 7, "refused"));
    assertTrue(
        await(it -> it.totals().rejected() == 1 && it.queued() == 0)
            .problem()
            .contains("status " + status));
    httpStatus = 204;
    stop(member);
    cluster.leader = "n2";
    follower.reconcile();
    recordFailure(follower, 8, "web failed");
    assertEquals("demo/3-8-0 web failed", next());
    IntegrationStatus after = await(it -> it.totals().delivered() == 1);
    assertEquals("", after.problem());
    assertEquals(1, after.totals().rejected());
  }

  @Test
  void skipsEventThatIsRejectedAfterAnOutage() throws Exception {
    httpStatus = 503;
    recordFailure(member("n1"), 7, "refused");
    await(status -> status.totals().retried() > 1);
    httpStatus = 413;
    assertEquals(
        1,
        await(status -> status.totals().rejected() > 0 && status.queued() == 0)
            .totals()
            .rejected());
  }

  @Test
  void queueAndTotalsSurviveRestartOfAllMembers() throws Exception {
    httpStatus = 413;
    Integrations member = member("n1");
    recordFailure(member, 6, "refused");
    await(status -> status.totals().rejected() == 1);
    httpStatus = 503;
    recordFailure(member, 7, "n3 was lost");
    await(status -> status.totals().retried() > 0);
    stop(member);
    cluster.cib = new FakeCluster().cib;
    httpStatus = 204;

    member("n1");

    assertEquals("demo/3-7-0 n3 was lost", next());
    assertEquals(1, await(status -> status.totals().delivered() == 1).totals().rejected());
  }

  @Test
  void queuedEventsGoToCorrectedAddress() throws Exception {
    configure(hook().with(Map.of("url", "{secret:}")));
    recordFailure(member("n1"), 7, "n3 was lost");
    await(status -> status.totals().retried() > 0);
    configure(hook());
    await(status -> status.totals().delivered() == 1);
    assertEquals("demo/3-7-0 n3 was lost", next());
  }

  @Test
  void followerSendsEventThatHappenedWhileTheLeaderWasDown() throws Exception {
    cluster.leader = "n2";
    member("n1");
    members.forEach(each -> recordFailure(each, 7, "missed"));
    member("n2");
    members.forEach(each -> recordFailure(each, 9, "seen"));
    await(status -> status.totals().delivered() == 2);
    assertEquals(List.of("demo/3-9-0 seen", "demo/3-7-0 missed"), List.of(next(), next()));
  }

  @Test
  void receiverReportsThatItIsDisconnected() throws Exception {
    Map<String, String> closedPort = Map.of("server", "127.0.0.1:" + FreePorts.one(), "topic", "t");
    configure(new Integration("rack", Integration.Kind.MQTT, true, closedPort));
    member("n1");
    assertEquals(
        "connection refused",
        await(status -> status.connection() == ConnectionState.DISCONNECTED).problem());
  }

  @Test
  void newEventDoesNotEndRetryBackoff() throws Exception {
    httpStatus = 503;
    backoffMs = TimeUnit.HOURS.toMillis(1);
    Integrations member = member("n1");
    recordFailure(member, 7, "n3 was lost");
    await(status -> status.totals().retried() == 1);
    httpStatus = 204;
    recordFailure(member, 8, "web failed");
    assertEquals(1, await(status -> status.queued() == 2).totals().retried());
    assertNull(received.poll(), "the delivery was retried during the backoff");
  }

  @Test
  void readsAndWritesGoldenQueue() throws IOException {
    GoldenFile golden = new GoldenFile("integration-queue.json");
    TimelineEvent event = new TimelineEvent(AT_MS, Kind.FAILURE, "n1", "n1 was lost", List.of());
    Notification lost = Notification.of("demo", new EventPosition(3, 4, 0), event, null);
    IntegrationReport.Result rejection =
        new IntegrationReport.Result(DeliveryOutcome.REJECTED, "413", AT_MS);
    QueueFiles.Content content =
        new QueueFiles.Content(
            IntegrationReport.Totals.NONE.plus(rejection),
            List.of(new EventQueue.Queued(lost, new EventPosition(3, 1, 0))));
    QueueFiles files = new QueueFiles(directory);
    files.write("hook", content);
    golden.assertMatches(Files.readString(directory.resolve("hook.json")));
    Files.writeString(directory.resolve("damaged.json"), "{\"format\": 1, \"events\": [");
    assertEquals(Map.of("hook", content, "damaged", QueueFiles.Content.EMPTY), files.readAll());
  }

  @Test
  void hungReceiverDoesNotBlockMember() throws Exception {
    unblock = new CountDownLatch(1);
    Integrations member = member("n1");
    // The receiver never answers, so a member that waited for it would exceed the test's timeout.
    for (int step = 0; step < 2 * EventQueue.MAX_SIZE; step++) {
      recordFailure(member, step, "failure " + step);
    }
    assertEquals("1000 event(s) dropped", await(status -> status.queued() > 0).problem());
  }

  @Test
  void sendsIncidentWithSummary() throws Exception {
    Integrations member = member("n1");
    List<Incident.Interruption> outages =
        List.of(new Incident.Interruption("web", "n1", "n2", 0, 1_000, 3_300));
    member.onIncident(
        new Incident(
            "2026-12-24T02:15:07Z",
            AT_MS,
            AT_MS + 9,
            "n1",
            "n1 was lost",
            List.of(),
            outages,
            List.of(),
            List.of(),
            "",
            "",
            "node online n2"));
    JsonNode json = received.poll(20, TimeUnit.SECONDS);
    assertEquals(
        "n1 was lost: 1 service was down (1.0 s until noticed, then 2.3 s)",
        json.path("text").asText());
    assertEquals("node online n2", json.at("/incident/remedy").asText());
  }

  @Test
  void beginningAndEndOfAnIncidentHaveDifferentIds() {
    assertEquals("demo/2026-12-24T02:15:07Z-ongoing", idOfIncident(""));
    assertEquals("demo/2026-12-24T02:15:07Z", idOfIncident("n2"));
  }

  private static String idOfIncident(String recoveredOn) {
    Incident incident =
        new Incident(
            "2026-12-24T02:15:07Z",
            AT_MS,
            AT_MS + 9,
            "n1",
            "n1 was lost",
            List.of(),
            List.of(new Incident.Interruption("web", "n1", recoveredOn, 0, 1_000, 3_300)),
            List.of(),
            List.of(),
            "",
            "",
            "");
    return Notification.of("demo", incident).id();
  }

  @Test
  void sendsDecisionWithCauses() throws Exception {
    try (CauseRunner runner =
        new CauseRunner((size, simple) -> Analyzer.IN_PROCESS, recent -> {})) {
      reasons = runner::of;
      Integrations member = member("n1");
      Element before = cluster.cib.copy().set("execution-date", Long.toString(AT_MS / 1000));
      before
          .getOrCreateChild("status")
          .children()
          .get(0)
          .set("crmd", "offline")
          .set("in_ccm", "false");
      runner.onDecided(12, before.copy(), List.of(), 1);
      List<String> actions =
          Explainer.of(before.copy(), PolicySet.builtIn(), AT_MS / 1000)
              .decision()
              .summary()
              .lines();
      Element graph = new Element("transition_graph");
      Recording.Decided decided = new Recording.Decided(12, List.of("n1 was lost"), actions, graph);
      Recording line =
          new Recording.StepTaken(
              AT_MS, List.of(), List.of(decided), Recording.Ending.COMPLETED, null);
      member.onStep(3, 7, line, new TimelineBuilder(1_000).take(line));
      JsonNode json = received.poll(20, TimeUnit.SECONDS);
      assertEquals("n1 was lost", json.path("text").asText());
      assertEquals("vip", json.at("/causes/0/subject").asText());
      assertEquals("NODE_STATE", json.at("/causes/0/origin/0/type").asText());
      assertEquals("n1", json.at("/causes/0/origin/0/nodes/0").asText());

      // A different decision with the same number, as from a previous leader, must get no reasons.
      decided = new Recording.Decided(12, List.of("n2 was lost"), List.of("Stop x"), graph);
      line =
          new Recording.StepTaken(
              AT_MS, List.of(), List.of(decided), Recording.Ending.COMPLETED, null);
      member.onStep(3, 8, line, new TimelineBuilder(1_000).take(line));
      json = received.poll(20, TimeUnit.SECONDS);
      assertEquals("n2 was lost", json.path("text").asText());
      assertFalse(json.has("causes"), json.toString());
    }
  }

  @Test
  void resolvesSecretWhenItConnects() throws Exception {
    configure(hook().with(Map.of("url", "{secret:hook}")));
    recordFailure(member("n1"), 7, "n1 was lost");
    assertEquals("demo/3-7-0 n1 was lost", next());
  }
}
