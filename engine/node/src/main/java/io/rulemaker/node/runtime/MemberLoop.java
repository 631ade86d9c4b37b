package io.rulemaker.node.runtime;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.thread.FixedPool;
import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.SelfFencing;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.StepHeartbeats;
import io.rulemaker.node.channel.MemberClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Participant} on a single thread: accepts inputs from any thread, processes them
 * one at a time, and dispatches the outputs in order.
 */
public final class MemberLoop implements MemberClient, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MemberLoop.class);

  /** The duration above which a step is logged as slow, because it delays all other inputs. */
  private static final long SLOW_STEP_THRESHOLD_MS = 500;

  private final Participant member;
  private final Clock clock;
  private final TaskTimer timers;
  private final Consumer<MemberOutput> outputs;
  private final Consumer<Boolean> leadership;
  private final Consumer<Throwable> fatalErrorHandler;
  private final BlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();
  private final Map<String, PendingTimer> pendingTimers = new HashMap<>();
  private final Map<Long, Consumer<Reply>> callbacks = new ConcurrentHashMap<>();
  private final ExecutorService replyBuilder =
      new FixedPool(1, task -> ThreadPriority.computeThread(task, "query"));
  private final Thread thread = new DaemonThread(this::run, "member").vital();
  private final StepHeartbeats stepHeartbeats = new StepHeartbeats();
  private final AtomicInteger failures = new AtomicInteger();
  private long lastRequestId;
  private boolean leadershipReported;
  private volatile boolean leads;
  private volatile boolean busy;
  private volatile Reply.Findings findings = Reply.Findings.NONE;
  private Optional<String> loggedLeader = Optional.empty();
  private boolean failed;

  /** A pending timer. Object identity distinguishes it from an earlier timer with the same name. */
  private static final class PendingTimer {
    TaskTimer.Timer timer;
  }

  /**
   * Creates the loop without starting it.
   *
   * @param outputs receives all outputs except timers and replies; must not block
   * @param leadership receives changes of {@link Participant#supersedesOtherLeaders}
   * @param fatalErrorHandler called once if the member fails, after which it is no longer used
   */
  public MemberLoop(
      Participant member,
      Clock clock,
      TaskTimer timers,
      Consumer<MemberOutput> outputs,
      Consumer<Boolean> leadership,
      Consumer<Throwable> fatalErrorHandler) {
    this.member = member;
    this.clock = clock;
    this.timers = timers;
    this.outputs = outputs;
    this.leadership = leadership;
    this.fatalErrorHandler = fatalErrorHandler;
  }

  /** Returns whether the member is the leader, with or without quorum. Thread-safe. */
  public boolean leads() {
    return leads;
  }

  /** Returns whether an input is being processed or is waiting. Thread-safe. */
  public boolean isBusy() {
    return busy || !inbox.isEmpty();
  }

  /** Returns the causes that the leader has published. Thread-safe. */
  public RecentCauses causes() {
    return RecentCauses.of(findings.causes());
  }

  public void start() {
    thread.start();
  }

  public void offer(MemberInput input) {
    inbox.add(() -> step(input));
  }

  /** Queues a command. The callback runs on the loop thread, or on the one that answers queries. */
  @Override
  public void ask(Command command, Consumer<Reply> response) {
    inbox.add(
        () -> {
          long request = ++lastRequestId;
          callbacks.put(request, response);
          step(new MemberInput.ClientRequest(request, command));
        });
  }

  /**
   * Returns the cluster's watchdog requirements for this node. Must be called on the loop thread.
   */
  public SelfFencing selfFencing() {
    return member.selfFencing(clock.nowMs());
  }

  /** Returns whether this node's partition has quorum. Must be called on the loop thread. */
  public boolean isQuorate() {
    return member.isQuorate();
  }

  /** Runs a task on the loop thread after all inputs that are already queued. */
  public void later(Runnable task) {
    inbox.add(task);
  }

  /** Like {@link #later(Runnable)}, but passes the task how long it has waited, in ms. */
  public void later(LongConsumer task) {
    long arrivedMs = clock.nowMs();
    inbox.add(() -> task.accept(clock.nowMs() - arrivedMs));
  }

  private void run() {
    try {
      while (true) {
        Runnable task = inbox.take();
        busy = true;
        attempt("a task on the member thread", task);
        busy = false;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the service is shutting down
    } finally {
      replyBuilder.shutdown();
    }
  }

  /**
   * Runs the handler of an output, on any thread. If the handler fails, the error is logged, the
   * member is notified if it expects a result, and the service keeps running.
   */
  public void attempt(MemberOutput output, Runnable action) {
    String id = attempt(output.getClass().getSimpleName(), action);
    MemberInput failure = id == null ? null : output.failureInput(describeFailure(id));
    if (failure != null) {
      offer(failure);
    }
  }

  /** Runs a task. Returns the ID under which its failure was logged, or null if it succeeded. */
  private String attempt(String what, Runnable action) {
    try {
      action.run();
      return null;
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      String id = "service-" + failures.incrementAndGet();
      LOG.error("Internal error (ID {}) while handling {}; Rulemaker keeps running", id, what, e);
      return id;
    }
  }

  private void notifyLeadershipChange(boolean leads) {
    attempt("a leadership change", () -> leadership.accept(leads));
  }

  private List<MemberOutput> advance(MemberInput input, long nowMs) {
    try {
      return member.step(input, nowMs);
    } catch (RuntimeException | Error e) {
      failed = true;
      fatalErrorHandler.accept(e);
      return List.of();
    }
  }

  /** Passes an input to the member synchronously. Must be called on the loop thread. */
  public void step(MemberInput input) {
    if (failed) {
      return;
    }
    long startedNanos = System.nanoTime();
    long nowMs = clock.nowMs();
    stepHeartbeats.recordStepStart(nowMs, member.selfFencingMode(nowMs));
    List<MemberOutput> results = advance(input, nowMs);
    leads = member.leads();
    findings = member.findings();
    logLeaderChange();
    // The outputs must be sent while the bus considers this node the leader. Therefore report
    // gained leadership before sending them, and lost leadership afterwards. The exception is a
    // leadership that the bus itself has revoked.
    if (member.supersedesOtherLeaders() && !leadershipReported) {
      leadershipReported = true;
      notifyLeadershipChange(true);
    }
    boolean ended = leadershipReported && !member.supersedesOtherLeaders();
    boolean outranked = input instanceof MemberInput.Outranked;
    if (ended && outranked) {
      notifyLeadershipChange(false);
    }
    results.forEach(this::handleOutput);
    if (ended && !outranked) {
      notifyLeadershipChange(false);
    }
    leadershipReported = member.supersedesOtherLeaders();
    stepHeartbeats.ended();
    long tookMs = (System.nanoTime() - startedNanos) / 1_000_000;
    if (tookMs > SLOW_STEP_THRESHOLD_MS) {
      LOG.warn(
          "Slow event loop: an input of type {} took {} ms and delayed other cluster events",
          input.getClass().getSimpleName(),
          tookMs);
    }
  }

  private void logLeaderChange() {
    Optional<String> leader = member.currentLeader();
    if (!leader.equals(loggedLeader)) {
      loggedLeader = leader;
      LOG.info("Current leader: {}", leader.orElse("(none)"));
    }
  }

  /**
   * Sends a heartbeat if this member is the leader and the current step is slow. Called on any
   * thread, several times per lease period.
   */
  public void heartbeatDuringStep() {
    synchronized (stepHeartbeats) {
      Message heartbeat = stepHeartbeats.due(clock.nowMs());
      if (heartbeat != null) {
        outputs.accept(new MemberOutput.Broadcast(heartbeat));
      }
    }
  }

  private void handleOutput(MemberOutput output) {
    if (output instanceof MemberOutput.Send || output instanceof MemberOutput.Broadcast) {
      // The lock keeps a heartbeat from another thread from being sent out of order. Otherwise a
      // new follower could receive an outdated heartbeat that does not list it, assume that it had
      // been removed, and discard its actions.
      synchronized (stepHeartbeats) {
        stepHeartbeats.saw(output);
        attempt(output, () -> outputs.accept(output));
      }
      return;
    }
    stepHeartbeats.saw(output);
    if (output instanceof MemberOutput.SetTimer request) {
      setTimer(request);
    } else if (output instanceof MemberOutput.CancelTimer cancellation) {
      cancel(pendingTimers.remove(cancellation.timer()));
    } else if (output instanceof MemberOutput.BuildReply request) {
      replyBuilder.execute(() -> buildReply(request));
    } else if (output instanceof MemberOutput.ClientResponse response) {
      Consumer<Reply> replyCallback = callbacks.remove(response.request());
      if (replyCallback != null) {
        attempt(output, () -> replyCallback.accept(response.reply()));
      }
    } else {
      attempt(output, () -> outputs.accept(output));
    }
  }

  private void buildReply(MemberOutput.BuildReply request) {
    String id = attempt("a query", () -> handleOutput(request.build()));
    if (id != null) {
      handleOutput(
          request.delivery().apply(new Reply.Refused(Reply.Kind.INVALID, describeFailure(id))));
    }
  }

  private static String describeFailure(String id) {
    return "internal error '" + id + "'; search this node's log for that id";
  }

  private void setTimer(MemberOutput.SetTimer request) {
    PendingTimer pending = new PendingTimer();
    cancel(pendingTimers.put(request.timer(), pending));
    pending.timer =
        timers.after(request.delayMs(), () -> inbox.add(() -> fire(request.timer(), pending)));
  }

  private static void cancel(PendingTimer pending) {
    if (pending != null) {
      pending.timer.cancel();
    }
  }

  /** Delivers a queued timer event, unless the timer has since been replaced or cancelled. */
  private void fire(String name, PendingTimer pending) {
    if (pendingTimers.remove(name, pending)) {
      step(new MemberInput.TimerFired(name));
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
