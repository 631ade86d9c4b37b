package io.rulemaker.node.integration;

import io.rulemaker.admin.status.ConnectionState;
import io.rulemaker.admin.status.IntegrationReport;
import io.rulemaker.admin.status.IntegrationStates;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.membership.Reply;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One integration on this member. Its queue and its totals outlast its worker, which is replaced
 * when the parameters or the leader change. {@link Integrations} serializes the calls.
 */
final class RunningIntegration implements AutoCloseable {
  /** For how many rounds of about a second a follower leaves an event to an idle leader. */
  private static final int TAKEOVER_ROUNDS = 10;

  /** The further rounds for each member that ranks before it, so that only one sends the event. */
  private static final int ROUNDS_PER_RANK = 5;

  private final IntegrationContext context;
  private final MessageInbox inbox;
  private final EventQueue queue;
  private final ResultTracker results;
  private Integration integration;
  private @Nullable IntegrationWorker worker;
  private boolean isLeader;

  RunningIntegration(
      Integration integration,
      IntegrationContext context,
      MessageInbox inbox,
      QueueFiles.Content stored) {
    this.integration = integration;
    this.context = context;
    this.inbox = inbox;
    this.queue = new EventQueue(stored.events());
    this.results = new ResultTracker(integration.id(), stored.totals());
    queue.retainWanted(integration);
  }

  EventQueue queue() {
    return queue;
  }

  ResultTracker results() {
    return results;
  }

  /** Applies new parameters. Queued events go to the new address, so a typo loses nothing. */
  void configure(Integration changed) {
    if (!changed.equals(integration)) {
      close();
      results.reset();
      integration = changed;
      queue.retainWanted(changed);
    }
  }

  void add(Notification event) {
    if (integration.wants(event.kind())) {
      queue.add(event).forEach(results::dropped);
    }
  }

  /** Starts or stops the worker as this member's role requires. */
  void update(boolean leader) {
    isLeader = leader;
    queue.setLeader(leader);
    if (integration.receives() && integration.kind() == Integration.Kind.WEBHOOK) {
      reportHttpsServer();
    } else if (!leader && queue.next().isEmpty()) {
      close();
    } else if (worker == null) {
      IntegrationWorker created =
          integration.receives()
              ? new ReceivingWorker(integration, context, results, inbox)
              : new SendingWorker(integration, context, results, queue);
      created.start();
      worker = created;
    }
  }

  private void reportHttpsServer() {
    if (context.isListening().getAsBoolean()) {
      results.setConnection(ConnectionState.LISTENING);
    } else {
      results.setDisconnected(
          "the HTTPS server is not running; run 'rulemaker cluster console enable', or see the log");
    }
  }

  /** Learns from the attributes of the other members which events are left to send. */
  void catchUp(Reply.State state, Element cib) {
    String id = integration.id();
    Map<String, String> published =
        IntegrationStates.memberValues(cib, SettledEvents.ATTRIBUTE_PREFIX + id);
    published.values().forEach(text -> queue.merge(SettledEvents.parse(text)));
    String leader = state.leader();
    IntegrationReport report =
        leader == null ? null : IntegrationStates.reports(cib, id).get(leader);
    if (report == null) {
      return;
    }
    IntegrationReport.Result last = report.last();
    if (last != null && last.outcome() == DeliveryOutcome.RETRY) {
      queue.leaderIsRetrying();
    } else if (report.queued() == 0 && !context.node().equals(leader)) {
      long rank =
          state.members().stream()
              .filter(other -> !other.equals(leader) && other.compareTo(context.node()) < 0)
              .count();
      queue.leaderIsIdle(
          SettledEvents.parse(published.getOrDefault(leader, "")),
          TAKEOVER_ROUNDS + ROUNDS_PER_RANK * (int) rank);
    }
  }

  /** Returns the private attributes that this member must publish, in order. */
  Map<String, String> attributes() {
    // Read before the settled events, so that an idle leader has published all that it has sent.
    IntegrationReport report = results.report(worker == null ? 0 : queue.size());
    Map<String, String> attributes = new LinkedHashMap<>();
    if (worker instanceof SendingWorker || (!integration.receives() && hasActed(report))) {
      attributes.put(SettledEvents.ATTRIBUTE_PREFIX + integration.id(), queue.settled().text());
    }
    if (isLeader || hasActed(report)) {
      attributes.put(IntegrationStates.ATTRIBUTE_PREFIX + integration.id(), report.text());
    }
    return attributes;
  }

  private static boolean hasActed(IntegrationReport report) {
    return !report.equals(IntegrationReport.NONE);
  }

  @Override
  public void close() {
    if (worker != null) {
      worker.close();
      worker = null;
      results.reset();
    }
  }
}
