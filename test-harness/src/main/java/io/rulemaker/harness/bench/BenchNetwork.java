package io.rulemaker.harness.bench;

import io.rulemaker.agents.OperationRunner;
import io.rulemaker.agents.StartedResourceStore;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Planner;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Participant;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.executor.ExecutorNode;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.MemberChannel.Arrival;
import io.rulemaker.transport.WireFormat;
import io.rulemaker.transport.WireFormat.WireException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs cluster participants in this process, with members on one thread and executors on another.
 * Participants exchange messages either in memory or through one channel each.
 */
final class BenchNetwork implements AutoCloseable {
  private static final int MAX_CONCURRENT_OPENS = 4;
  private static final int MAX_RETAINED_NOTES = 20;

  private final WireFormat wire = new WireFormat();
  private final ExecutorService memberThread = Executors.newSingleThreadExecutor();
  private final ExecutorService executorThread = Executors.newSingleThreadExecutor();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, BenchNode> benchNodes = new ConcurrentSkipListMap<>();
  private final AtomicLong messages = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong decisions = new AtomicLong();
  private final AtomicLong writes = new AtomicLong();
  private final LeaderProgress progress = new LeaderProgress();

  private final AtomicLong views = new AtomicLong();
  private final Deque<String> notes = new ArrayDeque<>();
  private final Function<String, MemberChannel> channels;

  /**
   * Creates a network. {@code channels} creates the channel of each participant; if it is null,
   * messages are passed in memory.
   */
  BenchNetwork(Function<String, MemberChannel> channels) {
    this.channels = channels;
  }

  /** Adds a participant, which joins the cluster view at the next {@link #publishView}. */
  void attach(String name, Participant participant) {
    benchNodes.put(name, new BenchNode(name, participant));
  }

  /** Opens the channels of all participants, several at a time. */
  void open() throws InterruptedException, LinkException {
    ExecutorService opening = Executors.newFixedThreadPool(MAX_CONCURRENT_OPENS);
    try {
      List<Future<Object>> all =
          benchNodes.values().stream().map(node -> opening.submit(node::openChannel)).toList();
      for (Future<Object> each : all) {
        each.get();
      }
    } catch (ExecutionException e) {
      throw new LinkException(e.getCause().getMessage(), e.getCause());
    } finally {
      opening.shutdown();
    }
  }

  /**
   * Sends the current membership view to all participants. The view is sorted by name. The names of
   * voting members sort first, which makes them the most senior.
   */
  void publishView() {
    ClusterView view = new ClusterView(views.incrementAndGet(), List.copyOf(benchNodes.keySet()));
    benchNodes.values().forEach(node -> node.see(view));
  }

  /**
   * Removes participants and their resources abruptly, and sends the new view to the remaining
   * participants.
   */
  void removeAbruptly(Collection<String> names) {
    names.forEach(name -> benchNodes.remove(name).removed = true);
    publishView();
  }

  /** Returns the number of running resources. */
  int running() {
    return benchNodes.values().stream().mapToInt(node -> node.running.size()).sum();
  }

  void ask(String name, Command command, Consumer<Reply> answer) {
    BenchNode node = benchNodes.get(name);
    node.thread.execute(
        () -> {
          node.pendingRequests.put(++node.lastRequestId, answer);
          node.step(new MemberInput.ClientRequest(node.lastRequestId, command));
        });
  }

  /** Queries a participant's state. Returns empty if the query is rejected or times out. */
  Optional<Reply.State> state(String name, long timeoutMs) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    ask(name, new Command.Query(), answer::complete);
    Reply reply = answer.completeOnTimeout(null, timeoutMs, TimeUnit.MILLISECONDS).join();
    return reply instanceof Reply.State state ? Optional.of(state) : Optional.empty();
  }

  Map<String, Long> counts() {
    return Map.of(
        "messages",
        messages.get(),
        "bytes",
        bytes.get(),
        "decisions",
        decisions.get(),
        "writes",
        writes.get());
  }

  LeaderProgress progress() {
    return progress;
  }

  private synchronized void retainNote(String note) {
    if (notes.size() == MAX_RETAINED_NOTES) {
      notes.remove();
    }
    notes.add(note);
  }

  /** Returns the most recent notices from participants. */
  synchronized List<String> notes() {
    return List.copyOf(notes);
  }

  @Override
  public void close() {
    for (BenchNode node : benchNodes.values()) {
      node.removed = true;
      if (node.channel != null) {
        node.channel.close();
      }
    }
    memberThread.shutdownNow();
    executorThread.shutdownNow();
    clock.shutdown();
  }

  private void send(String from, String to, byte[] body) {
    BenchNode target = benchNodes.get(to);
    if (target != null && !target.thread.isShutdown()) {
      messages.incrementAndGet();
      bytes.addAndGet(body.length);
      target.thread.execute(() -> target.handleIncoming(from, body));
    }
  }

  /** One participant with its agents and timers. Accessed only from the participant's thread. */
  private final class BenchNode {
    final String name;
    final Participant participant;
    final ExecutorService thread;
    final Set<String> running = ConcurrentHashMap.newKeySet();
    final Map<Long, Consumer<Reply>> pendingRequests = new HashMap<>();
    final OperationRunner runner;
    private final MemberChannel channel;
    private final Planner planner = new Planner(PolicySet.builtIn());
    private boolean leads;
    private final Map<String, ScheduledFuture<?>> timers = new HashMap<>();
    volatile boolean removed;
    long lastRequestId;
    private List<String> seen = List.of();

    BenchNode(String name, Participant participant) {
      this.name = name;
      this.participant = participant;
      this.thread = participant instanceof ExecutorNode ? executorThread : memberThread;
      this.channel = channels == null ? null : channels.apply(name);
      AgentRunner agents = (request, whenDone) -> whenDone.accept(result(request));
      this.runner =
          new OperationRunner(
              agents,
              new StartedResourceStore.InMemory(new HashMap<>()),
              Effect.PerformOperation::request,
              taskTimer(),
              report -> thread.execute(() -> step(new MemberInput.LocalEvent(report))));
    }

    Object openChannel() throws LinkException {
      channel.open(
          arrival -> {
            if (arrival instanceof Arrival.Bytes bytes) {
              messages.incrementAndGet();
              BenchNetwork.this.bytes.addAndGet(bytes.body().length);
              thread.execute(() -> handleIncoming(bytes.sender(), bytes.body()));
            } else if (arrival instanceof Arrival.View view) {
              see(view.view());
            } else if (arrival instanceof Arrival.Outranked outranked) {
              thread.execute(() -> step(new MemberInput.Outranked(outranked.why())));
            }
          });
      return this;
    }

    private TaskTimer taskTimer() {
      return (delayMs, task) -> {
        ScheduledFuture<?> waiting = after(delayMs, task);
        return () -> waiting.cancel(false);
      };
    }

    private ScheduledFuture<?> after(long delayMs, Runnable task) {
      return clock.schedule(
          () -> {
            if (!thread.isShutdown()) {
              thread.execute(task);
            }
          },
          delayMs,
          TimeUnit.MILLISECONDS);
    }

    private OperationResult result(OperationRequest request) {
      boolean runs = running.contains(request.resource());
      switch (request.type()) {
        case START -> running.add(request.resource());
        case STOP -> running.remove(request.resource());
        case MONITOR -> {
          return OperationResult.done(runs ? ExitCode.OK : ExitCode.NOT_RUNNING);
        }
        default -> {} // Other operations do not change the resource state.
      }
      return OperationResult.done(ExitCode.OK);
    }

    void see(ClusterView view) {
      thread.execute(
          () -> {
            seen = view.members();
            step(new MemberInput.ViewChanged(view));
          });
    }

    void handleIncoming(String from, byte[] body) {
      try {
        Message message = wire.read(body).orElseThrow().message();
        step(new MemberInput.MessageReceived(from, message));
      } catch (WireException e) {
        throw new IllegalStateException(e);
      }
    }

    void step(MemberInput input) {
      if (!removed) {
        List<MemberOutput> outputs = participant.step(input, System.currentTimeMillis());
        if (name.equals(ExecutorBench.LEADER)) {
          progress.observe(input, outputs);
        }
        reportLeadership();
        outputs.forEach(this::execute);
      }
    }

    private void reportLeadership() {
      if (channel != null && leads != participant.supersedesOtherLeaders()) {
        leads = participant.supersedesOtherLeaders();
        channel.lead(leads);
      }
    }

    private void execute(MemberOutput output) {
      if (output instanceof MemberOutput.Send send) {
        transmit(send.to(), wire.write(new Envelope(name, 0, send.message())));
      } else if (output instanceof MemberOutput.Broadcast cast) {
        transmit(null, wire.write(new Envelope(name, 0, cast.message())));
      } else if (output instanceof MemberOutput.Store store) {
        writes.incrementAndGet();
        thread.execute(() -> step(new MemberInput.Stored(store.writeId())));
      } else if (output instanceof MemberOutput.Decide decide) {
        thread.execute(() -> decide(decide));
      } else if (output instanceof MemberOutput.AdvanceTerm advance) {
        runner.advanceTerm(advance.term());
      } else if (output instanceof MemberOutput.Perform perform) {
        if (leads && !perform.action().request().probes()) {
          channel.confirm(() -> runner.perform(perform.action()));
        } else {
          runner.perform(perform.action());
        }
      } else if (output instanceof MemberOutput.BuildReply reply) {
        execute(reply.build());
      } else if (output instanceof MemberOutput.ClientResponse answer) {
        pendingRequests.remove(answer.request()).accept(answer.reply());
      } else if (output instanceof MemberOutput.SetTimer timer) {
        setTimer(timer.timer(), timer.delayMs());
      } else if (output instanceof MemberOutput.CancelTimer timer) {
        cancel(timer.timer());
      } else if (output instanceof MemberOutput.Publish publish
          && publish.effect() instanceof Effect.Note note) {
        retainNote(name + ": " + note.text());
      }
    }

    private void decide(MemberOutput.Decide request) {
      decisions.incrementAndGet();
      step(
          new MemberInput.Decided(
              request.requestId(), TransitionPlan.of(planner.decide(request.snapshot()))));
    }

    /** Sends a message to one participant, or to all in the view if {@code to} is null. */
    private void transmit(String to, byte[] body) {
      if (channel != null) {
        channel.send(to, body);
      } else {
        (to == null ? seen : List.of(to)).forEach(each -> send(name, each, body));
      }
    }

    private void setTimer(String timer, long delayMs) {
      cancel(timer);
      AtomicReference<ScheduledFuture<?>> pending = new AtomicReference<>();
      Runnable fire =
          () -> {
            // The timer may have been replaced while this task was queued.
            if (timers.remove(timer, pending.get())) {
              step(new MemberInput.TimerFired(timer));
            }
          };
      pending.set(after(delayMs, fire));
      timers.put(timer, pending.get());
    }

    private void cancel(String timer) {
      Optional.ofNullable(timers.remove(timer)).ifPresent(waiting -> waiting.cancel(false));
    }
  }
}
