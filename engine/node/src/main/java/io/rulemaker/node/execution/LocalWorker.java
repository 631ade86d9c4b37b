package io.rulemaker.node.execution;

import com.google.common.collect.Iterables;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.agents.AgentDispatcher;
import io.rulemaker.agents.AgentEnvironment;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.OperationRunner;
import io.rulemaker.agents.OverdueMonitors;
import io.rulemaker.agents.StartedResourceStore;
import io.rulemaker.agents.TimeLimitedRunner;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.RunningAgents;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.fencing.DeviceActions;
import io.rulemaker.fencing.DeviceFencer;
import io.rulemaker.fencing.DeviceRunner;
import io.rulemaker.fencing.DeviceTargets;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.fencing.LocalFencer;
import io.rulemaker.fencing.sbd.SbdPrecondition;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.diagnostics.EventLogger;
import io.rulemaker.node.runtime.AttributePublisher;
import io.rulemaker.node.runtime.CurrentConfiguration;
import io.rulemaker.node.runtime.MemberLoop;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.node.safety.SbdGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the agent operations and fencing actions that are dispatched to this node. */
public final class LocalWorker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalWorker.class);

  private static final Path AGENT_STATE = Path.of("/run/resource-agents");

  /** The delay between SIGTERM and SIGKILL for an agent that exceeded its timeout, in ms. */
  private static final long KILL_GRACE_MS = 5_000;

  /**
   * How long after its timeout an operation's result may arrive. This covers killing the agent and
   * reading its metadata, and is less than the default {@code cluster-delay}.
   */
  private static final long RESULT_GRACE_MS = 50_000;

  /** The same for fence devices, whose own timeouts can exceed that of the operation. */
  private static final long DEVICE_RESULT_GRACE_MS = TimeUnit.HOURS.toMillis(1);

  private static final int MAX_LISTED_MONITORS = 10;
  private static final int THREADS = 2;

  private static final int MAX_QUEUED_OUTPUTS = 200;

  /** Writes the agents' output files, so that a blocked disk does not delay their results. */
  private final ThreadPoolExecutor logWriter =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_QUEUED_OUTPUTS),
          task -> new DaemonThread(task, "agent-log"));

  /** Runs the steps that read agents and secrets, and so block if their file system hangs. */
  private final ElasticPool launchers = new ElasticPool(2, "launcher").discardingAfterShutdown();

  private final MemberLoop loop;
  private final ClusterLink link;
  private final ProcessRunner processes;
  private final OperationRunner runner;
  private final LocalFencer fencer;

  public LocalWorker(
      NodeConfig config,
      MemberLoop loop,
      ClusterLink link,
      CurrentConfiguration current,
      SbdGuard sbd,
      StartedResourceStore started,
      Map<String, String> toolVariables,
      TaskTimer timers,
      Clock clock)
      throws IOException {
    this.loop = loop;
    this.link = link;
    logWriter.prestartCoreThread();
    RunningAgents running = new RunningAgents(config.runtimePath("agents"));
    this.processes = new ProcessRunner(KILL_GRACE_MS, THREADS, running);
    createStateDirectory();
    FenceAgents fenceAgents = new FenceAgents(AgentSettings.FENCE_AGENTS, processes, toolVariables);
    DeviceActions actions =
        new DeviceActions(
            fenceAgents, clock, new SbdPrecondition(processes, () -> clusterState(current)));
    TaskTimer mayBlock = (delayMs, task) -> timers.after(delayMs, () -> launchers.execute(task));
    AgentRunner devices =
        new TimeLimitedRunner(
            new DeviceRunner(fenceAgents, actions, clock, timers),
            launchers,
            timers,
            DEVICE_RESULT_GRACE_MS);

    AgentSettings settings = AgentSettings.standard().withEnvironment(toolVariables);
    AgentRunner agents =
        new TimeLimitedRunner(
            new AgentDispatcher(settings, processes, mayBlock), launchers, timers, RESULT_GRACE_MS);
    AgentRunner logged =
        new AgentLog(agents, config.agentLogs(), java.time.Clock.systemDefaultZone(), logWriter);
    AgentRunner guarded = sbd.guardedRunner(logged);
    AgentRunner all =
        (request, whenDone) -> {
          AgentRunner one = request.agent().standard().equals("stonith") ? devices : guarded;
          one.perform(request, whenDone);
        };
    this.runner =
        new OperationRunner(
            all, started, AgentEnvironment::withActionIdentity, timers, this::report);

    DeviceFencer deviceFencer =
        new DeviceFencer(
            new UsableDevices(current, loop::ask),
            actions,
            new DeviceTargets(actions, clock),
            mayBlock,
            () -> ThreadLocalRandom.current().nextDouble());
    this.fencer = new LocalFencer(deviceFencer, mayBlock, this::report);
  }

  /** Creates the state directory that the distributions' resource agents require. */
  private static void createStateDirectory() {
    try {
      Files.createDirectories(AGENT_STATE);
    } catch (IOException e) {
      LOG.warn(
          "Cannot create '{}'; resource agents that keep their state there will fail: {}",
          AGENT_STATE,
          e.toString());
    }
  }

  /** Keeps the overdue monitors of this node in the cluster status. */
  public void reportOverdueMonitors(NodeTimers timers, AttributePublisher publisher) {
    OverdueMonitors monitors = new OverdueMonitors(runner);
    timers.every(
        OverdueMonitors.CHECK_INTERVAL_MS,
        () -> {
          List<String> overdue = monitors.check();
          String listed = String.join(", ", Iterables.limit(overdue, MAX_LISTED_MONITORS));
          String text = overdue.size() > MAX_LISTED_MONITORS ? listed + " and others" : listed;
          if (publisher.set(overdue.isEmpty() ? null : text) && !overdue.isEmpty()) {
            LOG.warn("Monitors are overdue: {}", text);
          }
        });
    publisher.start(timers);
  }

  /** Returns whether this node runs no resource that could fail over to another node. */
  public boolean isIdle() {
    return runner.isIdle();
  }

  /**
   * Executes a member output that concerns agents or fence devices. Returns false for any other
   * output.
   */
  public boolean handle(MemberOutput output) {
    if (output instanceof MemberOutput.Perform perform) {
      // A probe changes nothing, so even a deposed leader may run it.
      if (!perform.action().request().probes()) {
        whenConfirmed(output, () -> perform(perform.action()));
      } else {
        perform(perform.action());
      }
    } else if (output instanceof MemberOutput.Fence fence) {
      whenConfirmed(output, () -> fence(fence));
    } else if (output instanceof MemberOutput.CancelFencingWait wait) {
      whenConfirmed(output, () -> fencer.cancelWait(wait.node()));
    } else if (output instanceof MemberOutput.WithdrawFencing withdrawal) {
      // The first is for a fencing that has begun, the second for one that awaits confirmation.
      fencer.withdraw(withdrawal.key());
      whenConfirmed(output, () -> fencer.withdraw(withdrawal.key()));
    } else if (output instanceof MemberOutput.QueryPower query) {
      fencer.queryPower(
          query.node(),
          query.timeoutMs(),
          off -> loop.offer(new MemberInput.PowerQueried(query.node(), off)));
    } else if (output instanceof MemberOutput.AdvanceTerm advance) {
      runner.advanceTerm(advance.term());

    } else {
      return false;
    }
    return true;
  }

  /**
   * Runs an action. On the leader, the action is deferred until the bus confirms that this node is
   * still the leader.
   */
  private void whenConfirmed(MemberOutput output, Runnable action) {
    if (loop.leads()) {
      link.confirm(() -> loop.attempt(output, action));
    } else {
      action.run();
    }
  }

  private void perform(Effect.PerformOperation operation) {
    EventLogger.started(operation);
    runner.perform(operation);
  }

  private void fence(MemberOutput.Fence fence) {
    EventLogger.started(fence.action());
    fencer.fence(fence.action(), fence.proposed());
  }

  private void report(Event result) {
    EventLogger.finished(result);
    loop.offer(new MemberInput.LocalEvent(result));
  }

  private CompletableFuture<SbdPrecondition.ClusterState> clusterState(
      CurrentConfiguration current) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    loop.ask(new Command.Query(), reply::complete);
    return reply
        .thenApply(state -> ((Reply.State) state).cib())
        .thenApplyAsync(
            cib -> new SbdPrecondition.ClusterState(cib, Cibs.observe(cib), current.holders()),
            ElasticPool.shared());
  }

  /** Rejects all further operations and cancels recurring ones. */
  public void refuse(String reason) {
    runner.refuse(reason);
    runner.cancelAll();
  }

  @Override
  public void close() {
    processes.close();
    launchers.shutdown();
    logWriter.shutdown();
  }
}
