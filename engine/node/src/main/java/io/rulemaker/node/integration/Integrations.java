package io.rulemaker.node.integration;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.NodeChanges;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.status.IntegrationStates;
import io.rulemaker.admin.status.Progress;
import io.rulemaker.agents.SecretStore;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.Recording.Decided;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline.Code;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Manages a member's integrations. All members queue the pending events. The leader sends them and
 * records its progress in a private attribute that no rule reads, so that the next leader can
 * resume from there. Delivery is at least once: after a leader failure, its last events may be sent
 * again with the same IDs.
 */
public final class Integrations implements AutoCloseable {

  private final String cluster;
  private final String node;
  private final Supplier<List<Integration>> configured;
  private final BooleanSupplier isLeader;
  private final MemberClient member;
  private final Function<Decided, List<Cause>> causes;
  private final Runnable resetPriority;
  private final Map<String, EventDeliveryWorker> deliveries = new LinkedHashMap<>();
  private final Map<String, String> published = new HashMap<>();
  private boolean sending;
  private boolean queryPending;
  private long term;

  /** Creates the manager. {@code resetPriority} removes real-time priority from a thread. */
  public Integrations(
      String cluster,
      String node,
      Supplier<List<Integration>> configured,
      BooleanSupplier isLeader,
      MemberClient member,
      Function<Decided, List<Cause>> causes,
      Runnable resetPriority) {
    this.cluster = cluster;
    this.node = node;
    this.configured = configured;
    this.isLeader = isLeader;
    this.member = member;
    this.causes = causes;
    this.resetPriority = resetPriority;
  }

  /** Queues the events of a controller step. Step numbers are the same on all members. */
  public synchronized void onStep(
      long stepTerm, long step, Recording line, List<TimelineEvent> events) {
    boolean newTerm = stepTerm != term;
    term = stepTerm;
    Iterator<Decided> decisions = decisions(line).iterator();
    for (int i = 0; i < events.size(); i++) {
      TimelineEvent each = events.get(i);
      Decided decided = each.kind() == Kind.DECISION ? decisions.next() : null;
      // Each recording segment repeats the "became leader" event, so send it only once per term.
      if (newTerm || each.code() != Code.LEADER_ELECTED) {
        add(Notification.of(cluster, Progress.at(stepTerm, step, i), each, decided));
      }
    }
  }

  /**
   * Returns the decisions of a step that have at least one action, without their transition graphs.
   */
  private static List<Decided> decisions(Recording line) {
    return line instanceof Recording.StepTaken taken
        ? taken.decisions().stream()
            .filter(each -> !each.summary().isEmpty())
            .map(each -> new Decided(each.transition(), each.causes(), each.summary(), null))
            .toList()
        : List.of();
  }

  /** Queues an incident that has ended, or that is still ongoing while the cluster is idle. */
  public synchronized void onIncident(Incident incident) {
    add(Notification.of(cluster, incident));
  }

  private void add(Notification event) {
    deliveries.values().forEach(delivery -> delivery.add(event));
  }

  /** Applies changes of the configuration and the leadership. Called every second. */
  public synchronized void reconcile() {
    updateWorkers(configured.get());
    boolean leader = isLeader.getAsBoolean();
    if (!leader) {
      sending = false;
      deliveries.values().forEach(delivery -> delivery.setLeader(false));
    }
    if (deliveries.isEmpty() && published.isEmpty()) {
      return;
    }
    boolean behind = deliveries.values().stream().anyMatch(delivery -> !delivery.isIdle());
    if (!queryPending && (leader ? !sending : behind)) {
      queryPending = true;
      member.ask(new Command.Query(), this::resumeFrom);
    }
    if (sending) {
      publish();
    }
  }

  private void updateWorkers(List<Integration> integrations) {
    List<EventDeliveryWorker> obsolete =
        deliveries.values().stream()
            .filter(delivery -> !integrations.contains(delivery.integration()))
            .toList();
    for (EventDeliveryWorker delivery : obsolete) {
      deliveries.remove(delivery.integration().id()).close();
    }
    for (Integration each : integrations) {
      if (!deliveries.containsKey(each.id()) && needsDeliveryThread(each)) {
        EventDeliveryWorker delivery =
            new EventDeliveryWorker(
                each,
                SecretStore.standard(),
                causes,
                EventDeliveryWorker.INITIAL_BACKOFF_MS,
                resetPriority,
                message -> receive(each, message));
        delivery.setLeader(sending);
        deliveries.put(each.id(), delivery);
      }
    }
  }

  /**
   * Returns whether an integration needs a worker thread. Incoming webhooks do not, because every
   * member's HTTPS server handles them.
   */
  private static boolean needsDeliveryThread(Integration integration) {
    return !integration.receives() || integration.kind() != Integration.Kind.WEBHOOK;
  }

  /**
   * Resumes delivery from the progress recorded in the CIB. A new leader sends no events until it
   * has read that progress.
   */
  private synchronized void resumeFrom(Reply reply) {
    queryPending = false;
    if (!(reply instanceof Reply.State state) || state.cib() == null) {
      return;
    }
    for (Map.Entry<String, String> recorded : IntegrationStates.of(state.cib()).entrySet()) {
      EventDeliveryWorker delivery = deliveries.get(recorded.getKey());
      if (delivery != null) {
        delivery.markDelivered(Progress.parse(recorded.getValue().split(" ", 2)[0]));
      }
    }
    if (isLeader.getAsBoolean() && !sending) {
      sending = true;
      published.clear();
      deliveries.values().forEach(delivery -> delivery.setLeader(true));
    }
  }

  private void publish() {
    Set<String> ids = new HashSet<>(published.keySet());
    ids.addAll(deliveries.keySet());
    for (String id : ids) {
      String state = deliveries.containsKey(id) ? deliveries.get(id).state() : null;
      String before = state == null ? published.remove(id) : published.put(id, state);
      if (!Objects.equals(state, before)) {
        String name = IntegrationStates.ATTRIBUTE_PREFIX + id;
        member.ask(
            new Command.SubmitEvent(new AttributeChanged(node, name, state, true)), reply -> {});
      }
    }
  }

  /** Handles an incoming message; throws if the message cannot be applied. */
  private void receive(Integration integration, String message) {
    Admin admin = new Admin(member.connection(), Caller.local());
    List<AttributeChanged> changes =
        IncomingMessageMapper.read(integration, message, admin.state().cib());
    admin.apply(NodeChanges.setReportedAttributes(changes), ChangeOptions.DEFAULT);
  }

  @Override
  public synchronized void close() {
    deliveries.values().forEach(EventDeliveryWorker::close);
    deliveries.clear();
  }
}
