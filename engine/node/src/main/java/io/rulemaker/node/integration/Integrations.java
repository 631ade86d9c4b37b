package io.rulemaker.node.integration;

import io.rulemaker.admin.status.IntegrationStates;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.Recording.Decided;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline.Code;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.transport.integration.DeliveryResult;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a member's integrations. All members queue the pending events, and store them. The leader
 * sends them and records its progress in a private attribute that no rule reads, so that the next
 * leader can resume from there. Delivery is at least once: after a leader failure, its last events
 * may be sent again with the same IDs.
 */
public final class Integrations implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Integrations.class);

  /** How often an idle member checks its attributes, which are cleared when it rejoins. */
  private static final int IDLE_QUERY_ROUNDS = 30;

  private final IntegrationContext context;
  private final Supplier<List<Integration>> configured;
  private final BooleanSupplier isLeader;
  private final MessageInbox inbox = new MessageInbox(NodeMatcher::lookUp, this::recordReceived);
  private final Map<String, QueueFiles.Content> stored;
  private final QueueSaver saver;
  private final Map<String, RunningIntegration> running = new LinkedHashMap<>();
  private final Map<String, String> published = new HashMap<>();
  private boolean sending;
  private boolean queryPending;
  private boolean closed;
  private int roundsUntilQuery;
  private long term;

  /** Creates the manager, and reads the queues that are stored in a directory. */
  public Integrations(
      IntegrationContext context,
      Path directory,
      Supplier<List<Integration>> configured,
      BooleanSupplier isLeader) {
    QueueFiles files = new QueueFiles(directory);
    this.context = context;
    this.configured = configured;
    this.isLeader = isLeader;
    this.stored = files.readAll();
    this.saver = new QueueSaver(files, stored.keySet());
  }

  /** Returns the inbox for the messages that the HTTPS server receives. */
  public MessageInbox inbox() {
    return inbox;
  }

  private synchronized void recordReceived(Integration integration, DeliveryResult result) {
    applyConfiguration();
    RunningIntegration target = running.get(integration.id());
    if (target != null) {
      target.results().received(result);
    }
  }

  /** Queues the events of a controller step. Step numbers are the same on all members. */
  public synchronized void onStep(
      long stepTerm, long step, Recording line, List<TimelineEvent> events) {
    boolean newTerm = stepTerm != term;
    term = stepTerm;
    if (newTerm) {
      roundsUntilQuery = 0;
    }
    applyConfiguration();
    running.values().forEach(each -> each.queue().observe(stepTerm, step));
    Iterator<Decided> decisions = decisions(line).iterator();
    for (int i = 0; i < events.size(); i++) {
      TimelineEvent each = events.get(i);
      Decided decided = each.kind() == Kind.DECISION ? decisions.next() : null;
      // Each recording segment repeats the "became leader" event, so send it only once per term.
      if (newTerm || each.code() != Code.LEADER_ELECTED) {
        add(
            Notification.of(
                context.cluster(), new EventPosition(stepTerm, step, i), each, decided));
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
            .map(
                each ->
                    new Decided(
                        each.transition(),
                        each.causes(),
                        each.summary(),
                        new Element("transition_graph")))
            .toList()
        : List.of();
  }

  /** Queues an incident that has ended, or that is still ongoing while the cluster is idle. */
  public synchronized void onIncident(Incident incident) {
    applyConfiguration();
    add(Notification.of(context.cluster(), incident));
  }

  private void add(Notification event) {
    running.values().forEach(each -> each.add(event));
  }

  /** Applies changes of the configuration and the leadership. Called every second. */
  public synchronized void reconcile() {
    applyConfiguration();
    if (closed || (running.isEmpty() && published.isEmpty())) {
      sending = false;
      return;
    }
    boolean leader = isLeader.getAsBoolean();
    sending &= leader;
    boolean behind = running.values().stream().anyMatch(each -> each.queue().size() > 0);
    if (!queryPending && ((leader ? !sending : behind) || --roundsUntilQuery < 0)) {
      queryPending = true;
      roundsUntilQuery = IDLE_QUERY_ROUNDS;
      context.member().ask(new Command.Query(), this::catchUp);
    }
    running.values().forEach(each -> each.update(sending));
    publish();
  }

  /** Returns whether {@link #reconcile} has work even if the configuration does not change. */
  public synchronized boolean isInUse() {
    return !running.isEmpty() || !published.isEmpty();
  }

  /** Returns whether {@link #save} has work even if the configuration does not change. */
  public boolean hasQueues() {
    return !configured.get().isEmpty() || saver.hasFiles();
  }

  private void applyConfiguration() {
    if (closed) {
      return;
    }
    Set<String> obsolete = new HashSet<>(running.keySet());
    for (Integration each : configured.get()) {
      obsolete.remove(each.id());
      running.computeIfAbsent(each.id(), id -> create(each)).configure(each);
    }
    obsolete.forEach(id -> discard(id, Objects.requireNonNull(running.remove(id))));
  }

  private RunningIntegration create(Integration integration) {
    QueueFiles.Content content =
        Objects.requireNonNullElse(stored.remove(integration.id()), QueueFiles.Content.EMPTY);
    return new RunningIntegration(integration, context, inbox, content);
  }

  private void discard(String id, RunningIntegration deleted) {
    deleted.close();
    if (sending && deleted.queue().size() > 0) {
      LOG.warn(
          "Integration {} was deleted with {} undelivered event(s)", id, deleted.queue().size());
    }
  }

  /** Reads what the members have published. A new leader sends no events before it has. */
  private synchronized void catchUp(Reply reply) {
    queryPending = false;
    if (closed
        || !(reply instanceof Reply.State state)
        || state.cib() == null
        || state.leader() == null) {
      return;
    }
    Element cib = state.cib();
    running.values().forEach(each -> each.catchUp(state, cib));
    published.clear();
    NodeState own = NodeState.of(cib, context.node());
    for (NodeState.Attribute each : own.allAttributes()) {
      if (isOwnAttribute(each.name())
          && own.attribute(each.name(), /* forAgents= */ true) != null) {
        published.put(each.name(), each.value());
      }
    }
    sending = isLeader.getAsBoolean();
  }

  private static boolean isOwnAttribute(String name) {
    return name.startsWith(IntegrationStates.ATTRIBUTE_PREFIX)
        || name.startsWith(SettledEvents.ATTRIBUTE_PREFIX);
  }

  private void publish() {
    Map<String, String> wanted = new LinkedHashMap<>();
    running.values().forEach(each -> wanted.putAll(each.attributes()));
    Set<String> names = new LinkedHashSet<>(wanted.keySet());
    names.addAll(published.keySet());
    for (String name : names) {
      String value = wanted.get(name);
      String before = value == null ? published.remove(name) : published.put(name, value);
      if (!Objects.equals(value, before)) {
        AttributeChanged change = new AttributeChanged(context.node(), name, value, true);
        context.member().ask(new Command.SubmitEvent(change), reply -> {});
      }
    }
  }

  /** Stores the queues that have changed. Called every second, on a thread that may block. */
  public void save() {
    Map<String, RunningIntegration> current;
    synchronized (this) {
      if (term == 0 && running.isEmpty()) {
        return; // The configuration may not have arrived yet, so keep the files.
      }
      stored.clear();
      current = Map.copyOf(running);
    }
    saver.save(current);
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      running.values().forEach(RunningIntegration::close);
    }
    save();
  }
}
