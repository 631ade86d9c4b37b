package io.rulemaker.node.execution;

import io.rulemaker.agents.ActionIdentityVariables;
import io.rulemaker.agents.AgentExecutor;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.LocalExecutor;
import io.rulemaker.agents.StartedResourceStore;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.RunningAgents;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.port.Executor;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.fencing.DeviceActions;
import io.rulemaker.fencing.DeviceExecutor;
import io.rulemaker.fencing.DeviceFencer;
import io.rulemaker.fencing.DeviceTargets;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.fencing.FencingConfiguration;
import io.rulemaker.fencing.LocalFencer;
import io.rulemaker.fencing.sbd.SbdPrecondition;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.executor.ConnectionAgent;
import io.rulemaker.node.safety.SbdGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the actions dispatched to this node: agent operations and fencing. Rejects actions from
 * a deposed leader.
 */
public final class LocalWorker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalWorker.class);

  private static final Path AGENT_STATE = Path.of("/run/resource-agents");

  /** The delay between SIGTERM and SIGKILL for an agent that exceeded its timeout, in ms. */
  private static final long KILL_GRACE_MS = 5_000;

  private static final int THREADS = 2;

  private final ProcessRunner processes;
  private final LocalExecutor executor;
  private final LocalFencer fencer;

  /**
   * Creates the worker.
   *
   * @param started records how resources were started
   * @param environment variables added to the environment of every agent
   * @param agentLogs the directory for agent output
   * @param connections the built-in agent for connections to executors
   * @param fencing supplies the fencing configuration; called for each request
   * @param state supplies the cluster state; called for each action of an SBD device
   * @param reports receives results; may be called on any thread
   */
  public LocalWorker(
      StartedResourceStore started,
      RunningAgents running,
      Map<String, String> environment,
      Path agentLogs,
      ConnectionAgent connections,
      Supplier<FencingConfiguration> fencing,
      SbdGuard sbd,
      Supplier<CompletableFuture<SbdPrecondition.ClusterState>> state,
      TaskTimer timers,
      Clock clock,
      Consumer<Event> reports) {

    this.processes = new ProcessRunner(KILL_GRACE_MS, THREADS, running);
    createStateDirectory();
    FenceAgents fenceAgents = new FenceAgents(Path.of("/usr/sbin"), processes);
    DeviceActions actions =
        new DeviceActions(fenceAgents, clock, new SbdPrecondition(processes, state));
    Executor devices = new DeviceExecutor(fenceAgents, actions);
    Executor agents =
        new AgentLog(
            new AgentExecutor(
                AgentSettings.standard().withEnvironment(environment), processes, timers),
            agentLogs,
            java.time.Clock.systemDefaultZone());
    Executor guarded = sbd.guardedExecutor(agents);
    Executor all =
        (request, whenDone) -> {
          Executor one = request.agent().standard().equals("stonith") ? devices : guarded;
          (ConnectionAgent.isFor(request.agent()) ? connections : one).perform(request, whenDone);
        };
    this.executor =
        new LocalExecutor(all, started, ActionIdentityVariables::marked, timers, reports::accept);
    DeviceFencer deviceFencer =
        new DeviceFencer(
            fencing,
            actions,
            new DeviceTargets(actions, clock),
            timers,
            () -> ThreadLocalRandom.current().nextDouble());
    this.fencer = new LocalFencer(deviceFencer, timers, reports::accept);
  }

  /** Creates the state directory that the distributions' resource agents require. */
  private static void createStateDirectory() {
    try {
      Files.createDirectories(AGENT_STATE);
    } catch (IOException e) {
      LOG.warn("Cannot create the agent state directory [{}]: {}", AGENT_STATE, e.toString());
    }
  }

  /** Probes the resources that a previous run of the service started. */
  public void probeStartedResources(String instance) {
    executor.probeStartedResources(instance);
  }

  /** Returns whether this node runs no resource that another node could start. */
  public boolean isIdle() {
    return executor.isIdle();
  }

  /** Runs the agent operation that an action requests. */
  public void perform(Effect.PerformOperation operation) {
    executor.perform(operation);
  }

  /** Fences a node. */
  public void fence(MemberOutput.Fence action) {
    fencer.fence(action.action(), action.proposed());
  }

  /** Stops waiting for the watchdog of a node that has rejoined. */
  public void cancelWatchdogWait(String node) {
    fencer.cancelWatchdogWait(node);
  }

  /** Discards queued actions from earlier epochs. */
  public void obey(long epoch) {
    executor.advanceTerm(epoch);
  }

  /** Rejects all further operations and cancels recurring ones. */
  public void refuse(String why) {
    executor.refuse(why);
    executor.cancelAll();
  }

  @Override
  public void close() {
    processes.close();
  }
}
