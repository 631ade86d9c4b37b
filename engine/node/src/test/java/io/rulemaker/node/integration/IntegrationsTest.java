package io.rulemaker.node.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.status.IntegrationStates;
import io.rulemaker.admin.status.Progress;
import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline.Code;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.decision.CauseRunner;
import io.rulemaker.rules.PolicySet;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the delivery of cluster events to a real web server. */
@Timeout(60)
class IntegrationsTest {
  private static final long AT_MS = 1_795_000_000_000L;

  private final FakeCluster cluster = new FakeCluster();
  private final BlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();
  private final List<Integrations> members = new ArrayList<>();
  private Function<Recording.Decided, List<Cause>> reasons = decided -> List.of();
  private volatile int httpStatus = 204;
  private volatile String leader = "n1";
  private CountDownLatch unblock = new CountDownLatch(0);
  private HttpServer server;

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

  private Integrations member(String node) {
    Integration hook = hook();
    Integrations member =
        new Integrations(
            "demo",
            node,
            () -> List.of(hook),
            () -> leader.equals(node),
            this::ask,
            reasons,
            () -> {});
    members.add(member);
    member.reconcile();
    return member;
  }

  /** Handles a command in place of a member, storing the delivery progress attribute in the CIB. */
  private synchronized void ask(Command command, Consumer<Reply> callback) {
    if (command instanceof Command.SubmitEvent submitted
        && submitted.event() instanceof AttributeChanged change) {
      assertTrue(change.forAgents(), "the progress attribute must be private");
      Element state = cluster.cib.getOrCreateChild("status").child("node_state");
      new NodeState(state).setAttribute(change.name(), change.value(), true, null);
      callback.accept(new Reply.Done(""));
    } else {
      callback.accept(cluster.ask(command));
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
                    Notification.of("demo", new Progress(3, 4, 0, ""), event, null).json(reasons),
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
    while (!CibWriter.write(cluster.cib).contains("3-8-0")) {
      first.reconcile(); // in production, this is called every second
    }
    leader = "n2";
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
  void retriesRejectedEventAndReportsProblem() throws Exception {
    httpStatus = 503;
    Integrations member = member("n1");
    recordFailure(member, 7, "n3 was lost");
    while (IntegrationStates.problems(cluster.cib).isEmpty()) {
      member.reconcile();
    }
    String problem = IntegrationStates.problems(cluster.cib).get("hook");
    assertTrue(problem.contains("503") && problem.contains("1 event(s) queued"), problem);
    httpStatus = 204;
    assertEquals("demo/3-7-0 n3 was lost", next());
    while (!IntegrationStates.problems(cluster.cib).isEmpty()) {
      member.reconcile();
    }
  }

  @Test
  void newEventDoesNotEndRetryBackoff() throws Exception {
    httpStatus = 503;
    CompletableFuture<Thread> started = new CompletableFuture<>();
    Runnable onStart = () -> started.complete(Thread.currentThread());
    try (EventDeliveryWorker worker =
        new EventDeliveryWorker(
            hook(), name -> "", reasons, TimeUnit.HOURS.toMillis(1), onStart, text -> {})) {
      worker.setLeader(true);
      worker.add(failure(7, "n3 was lost"));
      while (!worker.state().contains("503")) {
        Thread.sleep(10);
      }
      awaitWaiting(started.get(), worker);
      httpStatus = 204;

      worker.add(failure(8, "web failed"));

      awaitWaiting(started.get(), worker);
      assertNull(received.poll(), "the delivery was retried during the backoff");
    }
  }

  private static Notification failure(int step, String text) {
    TimelineEvent event = new TimelineEvent(AT_MS, Kind.FAILURE, "n1", text, List.of());
    return Notification.of("demo", new Progress(3, step, 0, ""), event, null);
  }

  /** Returns once the thread waits for a notification from the worker. */
  private static void awaitWaiting(Thread thread, EventDeliveryWorker worker)
      throws InterruptedException {
    while (true) {
      ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId());
      if (info.getThreadState() != Thread.State.BLOCKED
          && info.getLockInfo() != null
          && info.getLockInfo().getIdentityHashCode() == System.identityHashCode(worker)) {
        return;
      }
      Thread.sleep(10);
    }
  }

  @Test
  void hungReceiverDoesNotBlockMember() throws Exception {
    unblock = new CountDownLatch(1);
    Integrations member = member("n1");
    // The receiver never answers, so a member that waited for it would exceed the test's timeout.
    for (int step = 0; step < 2 * EventDeliveryWorker.MAX_QUEUE_SIZE; step++) {
      recordFailure(member, step, "failure " + step);
    }
    member.reconcile();
    String state = CibWriter.write(cluster.cib);
    assertTrue(state.contains("event(s) dropped)"), state);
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
  void sendsDecisionWithCauses() throws Exception {
    try (CauseRunner runner = new CauseRunner(size -> Analyzer.IN_PROCESS, recent -> {})) {
      reasons = runner::of;
      Integrations member = member("n1");
      Element before = cluster.cib.copy().set("execution-date", Long.toString(AT_MS / 1000));
      before
          .getOrCreateChild("status")
          .children()
          .get(0)
          .set("crmd", "offline")
          .set("in_ccm", "false");
      runner.onDecided(12, before.copy(), List.of());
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

  private static List<AttributeChanged> read(Map<String, String> parameters, String message) {
    return IncomingMessageMapper.read(
        new Integration("alert", Integration.Kind.WEBHOOK, true, parameters),
        message,
        new FakeCluster().cib);
  }

  @Test
  void convertsPrometheusAlertsToAttributes() {
    String message =
        """
        {"status": "firing", "alerts": [
          {"status": "firing", "labels":
            {"alertname": "DiskFull", "instance": "n1.example.org:9100", "severity": "critical"}},
          {"status": "resolved", "labels": {"alertname": "Hot", "instance": "n2:9100"}},
          {"status": "firing", "labels": {"alertname": "Hot", "instance": "printer:80"}}]}
        """;
    assertEquals(
        List.of(
            new AttributeChanged("n1", "alert-DiskFull", "critical"),
            new AttributeChanged("n2", "alert-Hot", null)),
        read(Map.of(), message));
  }

  @Test
  void mapsMessageFieldsUsingIntegrationParameters() {
    Map<String, String> mapping = Map.of("node", "/host", "name", "celsius", "value", "/t/now");
    assertEquals(
        List.of(new AttributeChanged("n2", "alert-celsius", "41")),
        read(mapping, "{\"host\": \"n2\", \"t\": {\"now\": 41}}"));
    assertThrows(IllegalArgumentException.class, () -> read(mapping, "{\"host\": \"n9\"}"));
    assertThrows(IllegalArgumentException.class, () -> read(Map.of(), "41"));
  }

  @Test
  void resolvesSecretWhenItConnects() throws Exception {
    Integration referring = hook().with(Map.of("url", "{secret:hook}"));
    Map<String, String> secrets = Map.of("hook", hook().get("url", ""));
    try (EventDeliveryWorker worker =
        new EventDeliveryWorker(referring, secrets::get, reasons, 1, () -> {}, text -> {})) {
      worker.setLeader(true);
      worker.add(failure(7, "n1 was lost"));
      assertEquals("n1 was lost", received.take().path("text").asText());
    }
  }
}
