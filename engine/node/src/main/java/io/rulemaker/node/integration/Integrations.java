package io.rulemaker.node.integration;

import io.rulemaker.admin.status.IntegrationStates;
import io.rulemaker.admin.status.Progress;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.Recording.Decided;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.PendingReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Manages a member's integrations. All members queue the pending events. The leader sends them and
 * records its progress in a private attribute that no rule reads, so that the next leader can
 * resume from there. Delivery is at least once: after a leader failure, its last events may be sent
 * again with the same IDs.
 */
public final class Integrations implements AutoCloseable {

  private static final long RESPONSE_TIMEOUT_MS = 10_000;

  private final String cluster;
  private final String node;
  private final Supplier<List<Integration>> configured;
  private final BooleanSupplier leads;
  private final BiConsumer<Command, Consumer<Reply>> member;
  private final Reasons reasons;
  private final Runnable resetPriority;
  private final Map<String, EventDeliveryWorker> deliveries = new LinkedHashMap<>();
  private final Map<String, String> published = new HashMap<>();
  private boolean led;
  private boolean asking;
  private long epoch;

  /**
   * Creates the manager, which stays idle while no integration is configured.
   *
   * @param configured supplies the configured integrations
   * @param leads whether this member is currently the leader
   * @param member submits a command to the member, with a callback for the reply
   * @param reasons explains decisions
   * @param resetPriority resets the calling thread to normal priority
   */
  public Integrations(
      String cluster,
      String node,
      Supplier<List<Integration>> configured,
      BooleanSupplier leads,
      BiConsumer<Command, Consumer<Reply>> member,
      Reasons reasons,
      Runnable resetPriority) {
    this.cluster = cluster;
    this.node = node;
    this.configured = configured;
    this.leads = leads;
    this.member = member;
    this.reasons = reasons;
    this.resetPriority = resetPriority;
  }

  /**
   * Queues the events produced by a step of the leader's controller. Step numbers are the same on
   * all members.
   */
  public synchronized void happened(
      long ofEpoch, long step, Recording line, List<TimelineEvent> news) {
    boolean begins = ofEpoch != epoch;
    epoch = ofEpoch;
    Iterator<Decided> decisions = decisions(line).iterator();
    for (int i = 0; i < news.size(); i++) {
      TimelineEvent each = news.get(i);
      Decided decided = each.kind() == Kind.DECISION ? decisions.next() : null;
      // Each new recording segment repeats which member is the leader; that is not a new event.
      if (begins || !each.text().endsWith(TimelineBuilder.BECAME_LEADER)) {
        add(Notification.of(cluster, Progress.at(ofEpoch, step, i), each, decided));
      }
    }
  }

  /** Returns the step's decisions that have actions, without their graphs. Only these are sent. */
  private static List<Decided> decisions(Recording line) {
    return line instanceof Recording.StepTaken taken
        ? taken.decisions().stream()
            .filter(each -> !each.summary().isEmpty())
            .map(each -> new Decided(each.transition(), each.causes(), each.summary(), null))
            .toList()
        : List.of();
  }

  /** Queues an incident that has ended, or that persists while the cluster is idle. */
  public synchronized void ended(Incident incident) {
    add(Notification.of(cluster, incident));
  }

  private void add(Notification event) {
    deliveries.values().forEach(delivery -> delivery.add(event));
  }

  /**
   * Applies changes to the configured integrations and to this member's leadership. Called every
   * second.
   */
  public synchronized void look() {
    follow(configured.get());
    boolean now = leads.getAsBoolean();
    if (!now) {
      led = false;
      deliveries.values().forEach(delivery -> delivery.leads(false));
    }
    if (deliveries.isEmpty() && published.isEmpty()) {
      return;
    }
    boolean behind = deliveries.values().stream().anyMatch(delivery -> !delivery.isIdle());
    if (!asking && (now ? !led : behind)) {
      asking = true;
      member.accept(new Command.Query(), this::learn);
    }
    if (led) {
      publish();
    }
  }

  private void follow(List<Integration> wanted) {
    List<EventDeliveryWorker> obsolete =
        deliveries.values().stream()
            .filter(delivery -> !wanted.contains(delivery.integration()))
            .toList();
    for (EventDeliveryWorker delivery : obsolete) {
      deliveries.remove(delivery.integration().id()).close();
    }
    for (Integration each : wanted) {
      if (!deliveries.containsKey(each.id()) && needsDeliveryThread(each)) {
        EventDeliveryWorker delivery =
            new EventDeliveryWorker(each, reasons, resetPriority, message -> take(each, message));
        delivery.leads(led);
        deliveries.put(each.id(), delivery);
      }
    }
  }

  /**
   * Returns whether an integration needs a delivery thread. Incoming webhooks do not, because every
   * member's HTTPS server handles them.
   */
  private static boolean needsDeliveryThread(Integration integration) {
    return !integration.receives() || integration.kind() != Integration.Kind.WEBHOOK;
  }

  /**
   * Reads the progress recorded by the current or previous leader. A new leader sends nothing until
   * it has done so.
   */
  private synchronized void learn(Reply reply) {
    asking = false;
    if (!(reply instanceof Reply.State state) || state.cib() == null) {
      return;
    }
    IntegrationStates.of(state.cib())
        .forEach(
            (id, text) -> {
              EventDeliveryWorker delivery = deliveries.get(id);
              if (delivery != null) {
                delivery.markDelivered(Progress.parse(text.split(" ", 2)[0]));
              }
            });
    if (leads.getAsBoolean() && !led) {
      led = true;
      published.clear();
      deliveries.values().forEach(delivery -> delivery.leads(true));
    }
  }

  private void publish() {
    Map<String, String> news = new HashMap<>();
    deliveries.forEach((id, delivery) -> news.put(id, delivery.state()));
    published.keySet().stream()
        .filter(id -> !news.containsKey(id))
        .forEach(id -> news.put(id, null));
    news.forEach(
        (id, state) -> {
          if (state == null
              ? published.remove(id) != null
              : !state.equals(published.put(id, state))) {
            member.accept(
                new Command.Happen(
                    new AttributeChanged(
                        node, IntegrationStates.ATTRIBUTE_PREFIX + id, state, true)),
                reply -> {});
          }
        });
  }

  /** Handles an incoming message; throws if it must be redelivered. */
  private void take(Integration integration, String message) {
    if (!(ask(new Command.Query()) instanceof Reply.State state) || state.cib() == null) {
      throw new IllegalStateException("the member did not respond");
    }
    for (AttributeChanged change :
        IncomingMessageMapper.read(integration, message, nodes(state.cib()))) {
      if (!(ask(new Command.Happen(change)) instanceof Reply.Done)) {
        throw new IllegalStateException("attribute [" + change.name() + "] was not set");
      }
    }
  }

  /** Returns the names of the nodes in a CIB's status section. */
  public static List<String> nodes(Element cib) {
    List<String> names = new ArrayList<>();
    cib.getOrCreateChild("status")
        .children("node_state")
        .forEach(each -> names.add(each.get("uname", "")));
    return names;
  }

  private Reply ask(Command command) {
    return PendingReply.get(answer -> member.accept(command, answer), RESPONSE_TIMEOUT_MS);
  }

  @Override
  public synchronized void close() {
    deliveries.values().forEach(EventDeliveryWorker::close);
    deliveries.clear();
  }
}
