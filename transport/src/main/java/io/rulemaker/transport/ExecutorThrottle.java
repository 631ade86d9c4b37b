package io.rulemaker.transport;

import io.rulemaker.cib.Limit;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.ForwardRequest;
import io.rulemaker.membership.MemberMessage.RegisterExecutor;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Traffic;
import io.rulemaker.transport.MemberChannel.Arrival;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the load that each executor can put on this node. Like a Kafka quota, it delays messages
 * instead of rejecting them: each has a cost in milliseconds, and an executor may spend one second
 * per second. Camel's throttler has no weights, and reorders the messages that it delays.
 *
 * <p>Each executor has its own queues, with at most one released message each, so a flood delays
 * only its sender. Queries have a separate queue and quota, so that they do not delay results. A
 * query also waits for the reply to the previous one, so that they cannot accumulate on a busy
 * node. Thread-safe.
 */
final class ExecutorThrottle {
  private static final Logger LOG = LoggerFactory.getLogger(ExecutorThrottle.class);

  /** The limit for an executor's queue, and for one of its messages after decompression. */
  static final int MAX_BYTES = Limit.EXECUTOR_MESSAGE.max();

  static final int MAX_QUEUED_MESSAGES = 4_096;

  /** The credit that an idle executor accumulates. */
  private static final long BURST_MS = 2_000;

  private static final long RESULT_COST_MS = 2;

  /** The cost of anything but an operation result, because the leader batches only those. */
  private static final long REQUEST_COST_MS = 20;

  private static final int BYTES_PER_MS = 8 << 10;

  /** A quarter of the rate at which a node builds, encodes and sends the reply to a query. */
  private static final int REPLY_BYTES_PER_MS = 2 << 10;

  /** How long a query without a reply delays the next one. */
  private static final long REPLY_TIMEOUT_MS = 5_000;

  final QueueMeter meter = new QueueMeter("executors");
  private final Clock clock;
  private final TaskTimer timers;
  private final Consumer<Arrival.Bytes> route;
  private final Map<Source, Account> accounts = new HashMap<>();

  /** The size of the last reply to a query, which the next query pays for. */
  private volatile int queryReplyBytes = 1 << 20;

  private record Source(String executor, boolean bulk) {
    static Source of(Arrival.Bytes message) {
      return new Source(message.sender(), BusCodec.trafficOf(message.body()) == Traffic.BULK);
    }
  }

  private record Waiting(Arrival.Bytes message, long addedNs) {}

  private static final class Account {
    final Deque<Waiting> queue = new ArrayDeque<>();
    long queuedBytes;

    /** The time at which the executor has paid for its earlier messages, in ms. */
    long paidMs = Long.MIN_VALUE;

    /** Whether a message is released or a timer is set. */
    boolean busy;

    boolean reported;

    /** The ID of the last query, and the time until which its reply is awaited, in ms. */
    long queryId;

    long replyDueMs = Long.MIN_VALUE;
  }

  /**
   * Creates a throttle.
   *
   * @param route receives each released message without blocking; {@link #charge} must follow
   */
  ExecutorThrottle(Clock clock, TaskTimer timers, Consumer<Arrival.Bytes> route) {
    this.clock = clock;
    this.timers = timers;
    this.route = route;
  }

  /** Queues a message, or drops it if its sender's queue is full. */
  synchronized void offer(Arrival.Bytes message) {
    Account account = accounts.computeIfAbsent(Source.of(message), any -> new Account());
    Waiting waiting = new Waiting(message, meter.add());
    if (account.queue.size() >= MAX_QUEUED_MESSAGES
        || account.queuedBytes + message.body().length > MAX_BYTES) {
      meter.drop(1);
      if (!account.reported) {
        account.reported = true;
        LOG.warn(
            "Dropping messages from executor '{}', which exceeds its request quota. Check that host for a faulty agent or a compromise",
            message.sender());
      }
      return;
    }
    account.queue.add(waiting);
    account.queuedBytes += message.body().length;
    if (!account.busy) {
      releaseNext(account);
    }
  }

  /** Returns whether a node has messages here, which its later ones must not overtake. */
  synchronized boolean holds(String sender) {
    Account account = accounts.get(new Source(sender, /* bulk= */ false));
    return account != null && account.busy;
  }

  /**
   * Completes a released message.
   *
   * @param message the decoded message; null if it was unreadable
   * @param bytes its size after decompression
   */
  synchronized void charge(Arrival.Bytes released, Message message, int bytes) {
    Account account = accounts.get(Source.of(released));
    long costMs = costMs(message) + bytes / BYTES_PER_MS;
    account.paidMs = Math.max(account.paidMs, clock.nowMs() - BURST_MS) + costMs;
    releaseNext(account);
  }

  private long costMs(Message message) {
    if (message instanceof MemberMessage.Report report
        && report.event() instanceof Event.OperationFinished) {
      return RESULT_COST_MS;
    } else if (message instanceof RegisterExecutor registration) {
      return REQUEST_COST_MS + registration.reports().stream().mapToLong(this::costMs).sum();
    }
    return REQUEST_COST_MS + (isQuery(message) ? queryReplyBytes / REPLY_BYTES_PER_MS : 0);
  }

  private static boolean isQuery(Message message) {
    return message instanceof ForwardRequest request && request.command() instanceof Command.Query;
  }

  /** Observes a released message before the node can answer it. */
  synchronized void recordDecoded(Arrival.Bytes released, Message message) {
    if (isQuery(message)) {
      Account account = accounts.get(Source.of(released));
      account.queryId = ((ForwardRequest) message).id();
      account.replyDueMs = clock.nowMs() + REPLY_TIMEOUT_MS;
    }
  }

  /** Observes the encoded response to a node's request. */
  synchronized void recordResponse(String node, long id) {
    for (boolean bulk : List.of(true, false)) {
      Account account = accounts.get(new Source(node, bulk));
      if (account != null && account.queryId == id) {
        account.replyDueMs = Long.MIN_VALUE;
      }
    }
  }

  /** Observes an outgoing message and its size before compression. */
  void recordSent(Message message, int bytes) {
    if (message instanceof Reply.State) {
      queryReplyBytes = bytes;
    }
  }

  /** Drops the messages of disconnected executors. Their debt remains. */
  synchronized void retain(Set<String> connected) {
    accounts.forEach(
        (source, account) -> {
          if (!connected.contains(source.executor())) {
            meter.drop(account.queue.size());
            account.queue.clear();
            account.queuedBytes = 0;
          }
        });
  }

  private synchronized void releaseNext(Account account) {
    long nowMs = clock.nowMs();
    account.busy = !account.queue.isEmpty();
    if (account.busy && account.paidMs > nowMs) {
      timers.after(account.paidMs - nowMs, () -> releaseNext(account));
    } else if (account.busy && account.replyDueMs > nowMs) {
      timers.after(REQUEST_COST_MS, () -> releaseNext(account));
    } else if (account.busy) {
      Waiting next = account.queue.remove();
      account.queuedBytes -= next.message().body().length;
      meter.remove(next.addedNs());
      route.accept(next.message());
    }
  }
}
